import Base
import Glibc

/// The words of one command line: options with a value, flags, and the rest in order.
public struct Arguments {
    /// Values of options such as `--config FILE` or `--config=FILE`, in order.
    public private(set) var all: [String: [String]] = [:]
    /// The last value of each option.
    public var options: [String: String] { all.compactMapValues(\.last) }
    /// Flags such as `--json`.
    public private(set) var flags: Set<String> = []
    /// Words that are neither, in order.
    public private(set) var words: [String] = []

    /// What is wrong with a command line, for people.
    public struct Problem: Error, CustomStringConvertible {
        /// What is wrong and what would be right.
        public var description: String
        /// The exit code, of sysexits.h: that of a wrong command line, unless a file is what is
        /// wrong.
        public var code: Int32
        /// A problem in these words.
        public init(description: String, code: Int32 = EX_USAGE) {
            self.description = description
            self.code = code
        }
    }

    private let command: String

    /// Reads the words after a command, which decides the known options.
    public init(_ words: some Sequence<String>, of command: String) throws(Problem) {
        self.command = command
        let isAPI = AdminCommand.handles(command)
        let options = (isAPI ? CommandSpec.api : CommandSpec.commands(under: [command])).flatMap(
            \.options)
        let knownFlags = Set(options.filter { $0.value == nil }.map(\.name))
        // `AdminSettings` explains why it refuses these two.
        let known = Set(options.map(\.name) + (isAPI ? ["token", "password"] : []))
        var iterator = words.makeIterator()
        var literal = false
        while let word = iterator.next() {
            if literal || !word.hasPrefix("--") || word == "-" {
                self.words.append(word)
                continue
            }
            if word == "--" {
                literal = true
                continue
            }
            let body = word.dropFirst(2)
            let parts = body.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let name = String(parts[0])
            if knownFlags.contains(name) {
                guard parts.count == 1 else {
                    throw Problem(description: "--\(name) does not take a value")
                }
                flags.insert(name)
            } else if known.contains(name) {
                guard let value = parts.count == 2 ? String(parts[1]) : iterator.next() else {
                    throw Problem(description: "--\(name) needs a value")
                }
                all[name, default: []].append(value)
            } else {
                let valid = known.union(knownFlags).map { "--\($0)" }
                let suggestion = Spelling.suggestion(for: name, among: valid)
                throw Problem(description: "unknown option --\(name)\(suggestion)")
            }
        }
    }

    /// The problem for words that do not fit a usage. It names a misspelled subcommand.
    public var misuse: Problem {
        let path = CommandSpec.path(in: [command] + words)
        let (usage, subcommands) = (CommandSpec.usage(of: path), CommandSpec.subcommands(of: path))
        guard let word = words.first, !subcommands.isEmpty else {
            return Problem(description: usage)
        }
        let suggestion = Spelling.suggestion(for: word, among: subcommands)
        return Problem(
            description: "unknown command \(word)\(suggestion.isEmpty ? ";" : suggestion) \(usage)")
    }
}
