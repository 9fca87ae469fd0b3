import Base

/// The output of `roundhouse help` and `--help`.
public enum HelpText {
    private static let width = 80
    /// Longer terms get a line of their own.
    private static let maxTermWidth = 28
    static let tagline = "routes Telegram conversations to support agents"

    /// The help that a command line asks for with `--help` or `-h`; nil if it asks for none.
    public static func requested(by words: [String]) -> String? {
        let scanned = CommandSpec.scan(words)
        guard scanned.hasHelp, scanned.words.isEmpty || !CommandSpec.path(in: words).isEmpty else {
            return nil
        }
        return text(for: scanned.words)
    }

    /// The help of the command that these words begin with, or else the overview.
    public static func text(for words: [String]) -> String {
        let path = CommandSpec.path(in: words)
        guard !path.isEmpty else { return overview }
        let family = CommandSpec.commands(under: path)
        let own = family.first { $0.path == path }
        let others = family.filter { $0.path != path }
        let options =
            own?.options
            ?? family[0].options.filter { option in
                family.allSatisfy { $0.options.contains(option) }
            }
        let synopsis = own?.synopsis ?? path.joined(separator: " ") + " COMMAND"
        var parts = ["Usage: roundhouse \(synopsis)\(options.isEmpty ? "" : " [OPTIONS]")\n"]
        if let own { parts.append(wrap(own.description, indent: 0) + "\n") }
        if !others.isEmpty {
            parts.append(table("Commands", others.map { ($0.synopsis, $0.summary) }))
        }
        let arguments = own?.arguments ?? []
        if !arguments.isEmpty { parts.append(table("Arguments", arguments)) }
        parts.append(
            table(
                "Options", options.map { ($0.syntax, $0.summary) } + [("--help", "Show this help")])
        )
        parts.append("Example:\n  roundhouse \((own ?? family[0]).example)\n")
        return parts.joined(separator: "\n")
    }

    private static var overview: String {
        let lists = CommandSpec.groups.map { group in
            var rows: [(String, String)] = []
            for command in group.commands where !rows.contains(where: { $0.0 == command.path[0] }) {
                let name = command.path[0]
                rows.append((name, CommandSpec.families[name] ?? command.summary))
            }
            return table(group.title, rows)
        }
        return
            ([
                "roundhouse \(Roundhouse.version): \(tagline)\n",
                "Usage: roundhouse COMMAND [ARGUMENTS] [OPTIONS]\n",
            ] + lists + [
                "Example:\n  roundhouse serve\n",
                "Run `roundhouse COMMAND --help` for a command's options and an example.\n",
            ]).joined(separator: "\n")
    }

    private static func table(_ title: String, _ rows: [(String, String)]) -> String {
        let column = 4 + (rows.map(\.0.count).filter { $0 <= maxTermWidth }.max() ?? 0)
        return rows.reduce("\(title):\n") { text, row in
            let term = "  " + row.0
            let gap = term.count + 2 > column ? "\n" + spaces(column) : spaces(column - term.count)
            return text + term + gap + wrap(row.1, indent: column) + "\n"
        }
    }

    /// Breaks a text that starts at column `indent`.
    private static func wrap(_ text: String, indent: Int) -> String {
        var lines: [String] = []
        for word in text.split(separator: " ") {
            if let last = lines.last, indent + last.count + 1 + word.count <= width {
                lines[lines.count - 1] += " " + word
            } else {
                lines.append(String(word))
            }
        }
        return lines.joined(separator: "\n" + spaces(indent))
    }

    private static func spaces(_ count: Int) -> String { String(repeating: " ", count: count) }
}

extension CommandSpec {
    /// The summary and the details as sentences.
    var description: String { "\(summary)." + (details.map { " \($0)" } ?? "") }

    /// The explanations of the placeholders that this command uses.
    var arguments: [(String, String)] {
        let used = synopsis.split { !$0.isUppercase }.map(String.init) + options.compactMap(\.value)
        return CommandSpec.placeholders.filter { used.contains($0.0) }
    }
}
