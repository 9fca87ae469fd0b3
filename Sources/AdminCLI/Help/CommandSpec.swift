/// The description of one command. The parser, `--help`, the man page and shell completion all
/// read it, so they cannot disagree.
public struct CommandSpec: Sendable {
    /// An option, or a flag if it has no value.
    struct Option: Sendable, Equatable {
        /// The name without dashes.
        let name: String
        /// The placeholder of the value, such as `FILE`.
        let value: String?
        let summary: String

        /// `syntax` is `--name` or `--name VALUE`.
        init(_ syntax: String, _ summary: String) {
            let parts = syntax.dropFirst(2).split(separator: " ").map(String.init)
            (name, value, self.summary) = (parts[0], parts.dropFirst().first, summary)
        }

        var syntax: String { "--\(name)" + (value.map { " \($0)" } ?? "") }
    }

    /// The command with its arguments and required options: `members add ID ADDRESS`.
    let synopsis: String
    /// The command and subcommand: `["members", "add"]`.
    let path: [String]
    /// One line for lists, without a full stop.
    let summary: String
    /// Further sentences for the command's own help.
    let details: String?
    var options: [Option]
    /// The words after `roundhouse` in a typical call.
    let example: String

    init(
        _ synopsis: String, _ summary: String, details: String? = nil, _ options: [Option] = [],
        example: String
    ) {
        (self.synopsis, self.summary, self.details) = (synopsis, summary, details)
        (self.options, self.example) = (options, example)
        path = synopsis.split(separator: " ").prefix { $0.first?.isLowercase == true }
            .map(String.init)
    }

    var name: String { path.joined(separator: " ") }

    func takes(_ option: String) -> Bool { options.contains { $0.name == option } }

    /// One line with the forms of a command: `usage: roundhouse members list | add ID ADDRESS`.
    static func usage(of path: [String]) -> String {
        let forms = commands(under: path).enumerated().map { place, command in
            place == 0 ? command.synopsis : String(command.synopsis.dropFirst(path[0].count + 1))
        }
        return "usage: roundhouse " + forms.joined(separator: " | ")
    }

    /// The commands by topic.
    static let groups: [(title: String, commands: [CommandSpec])] = [
        ("Node commands", node), ("Cluster commands", cluster), ("API commands", api),
        ("Other commands", other),
    ]
    static let all = groups.flatMap(\.commands)

    /// The command with this path and its subcommands.
    static func commands(under path: [String]) -> [CommandSpec] {
        all.filter { $0.path.starts(with: path) }
    }

    /// The words that can follow `path`, in the order of the help.
    public static func subcommands(of path: [String]) -> [String] {
        commands(under: path).compactMap { $0.path.dropFirst(path.count).first }
            .reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    /// The longest start of these positional words that names a command or a family of commands.
    public static func path(in words: [String]) -> [String] {
        var path: [String] = []
        for word in words {
            guard subcommands(of: path).contains(word) else { break }
            path.append(word)
        }
        return path
    }

    /// The positional words of a command line that may be incomplete or wrong, whether it has
    /// `--help`, and whether it ends where an option's value is expected.
    static func scan(_ words: [String]) -> (words: [String], hasHelp: Bool, needsValue: Bool) {
        let options = commands(under: Array(words.prefix(1))).flatMap(\.options)
        var (positional, hasHelp, needsValue) = ([String](), false, false)
        for word in words.prefix(while: { $0 != "--" }) {
            if needsValue {
                needsValue = false
            } else if word == "--help" || (word == "-h" && positional == path(in: positional)) {
                hasHelp = true
            } else if word.hasPrefix("--") {
                needsValue = options.contains { "--\($0.name)" == word && $0.value != nil }
            } else {
                positional.append(word)
            }
        }
        return (positional, hasHelp, needsValue)
    }
}
