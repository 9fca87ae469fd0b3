import Base
import Foundation

/// The output of `roundhouse man`: the man page in roff.
public enum ManPage {
    private static let exitCodes = [
        ("0", "Success"), ("64", "Invalid command line"), ("65", "Invalid field or document"),
        ("66", "Object not found, or input file unreadable"),
        ("69", "Node unreachable, or listen address unavailable"),
        ("70", "Internal error, or the node's state diverged"), ("73", "Output file not writable"),
        ("74", "Storage failed, or a file is corrupt, already exists or is another cluster's"),
        ("75", "Conflict, no quorum, unknown outcome or dry run of a node command"),
        ("76", "Invalid API response, or release too old for the cluster"),
        ("77", "Permission denied, or node removed from the cluster"),
        ("78", "Invalid configuration or wrong cluster key"),
    ]

    /// The whole page.
    public static var text: String {
        var lines = [
            ".TH ROUNDHOUSE 1 \(Roundhouse.date) \"Roundhouse \(Roundhouse.version)\"",
            ".nh", ".ad l", ".SH NAME", "roundhouse \\- \(HelpText.tagline)",
            ".SH SYNOPSIS", ".B roundhouse", "COMMAND [ARGUMENTS] [OPTIONS]", ".SH DESCRIPTION",
            "Roundhouse assigns each conversation of a Telegram bot to one agent.",
            "This program runs the nodes of a cluster and administers them.",
        ]
        lines += list(CommandSpec.placeholders)
        for (title, commands) in CommandSpec.groups {
            let shared = commands[0].options.filter { option in
                commands.allSatisfy { $0.options.contains(option) }
            }
            lines.append(".SH \(title.uppercased())")
            if !shared.isEmpty { lines += ["All of these commands accept:"] + list(shared) }
            for command in commands {
                lines += [".SS \(escaped(command.synopsis))", escaped(command.description)]
                lines += list(command.options.filter { !shared.contains($0) })
                lines += [".PP", "Example: \\fBroundhouse \(escaped(command.example))\\fR"]
            }
        }
        lines += [".SH ENVIRONMENT", escaped(CommandSpec.environment)]
        lines += [".SH EXIT STATUS"] + list(exitCodes)
        lines += [".SH SEE ALSO", "The manual is installed in /usr/share/doc/roundhouse."]
        return lines.joined(separator: "\n") + "\n"
    }

    private static func list(_ options: [CommandSpec.Option]) -> [String] {
        list(options.map { ($0.syntax, $0.summary) })
    }

    private static func list(_ rows: [(String, String)]) -> [String] {
        rows.flatMap { [".TP", "\\fB\(escaped($0.0))\\fR", escaped($0.1)] }
    }

    /// Roff would typeset these characters as hyphens and curly quotes, which shells reject.
    private static func escaped(_ text: String) -> String {
        [("\\", "\\e"), ("-", "\\-"), ("'", "\\(aq"), ("\"", "\\(dq"), ("`", "\\(ga")]
            .reduce(text) { $0.replacingOccurrences(of: $1.0, with: $1.1) }
    }
}
