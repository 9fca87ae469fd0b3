/// Checks of a command line that need no node.
extension AdminCommand {
    /// The commands that use an option. An option that is not listed is accepted everywhere.
    private static let uses: [String: [String]] = [
        "dry-run": ["import"], "admin": ["agent create"], "code": ["link create"],
        "new-password-file": ["agent create", "password reset"],
        "bot-token-file": ["project create", "project set"],
        "secret-file": ["project create", "project set"], "hand-over": ["project members"],
        "member": ["project create"],
        "remark": ["session transfer"], "kind": ["session send-file"],
        "caption": ["session send-file"], "list": ["session"], "project": ["session"],
        "from": ["link report", "whatif"], "to": ["link report", "whatif", "export"],
    ]

    /// Refuses an unknown subcommand, and options that the command would ignore.
    static func checkSyntax(_ command: String, _ arguments: Arguments) throws(Arguments.Problem) {
        let usage = usages[command] ?? command
        let subcommands = usage.dropFirst(command.count).split(separator: "|").compactMap {
            $0.split(separator: " ").first.map(String.init)
        }.filter { $0.first?.isLowercase == true }
        var name = command
        if !subcommands.isEmpty {
            guard let word = arguments.words.first, subcommands.contains(word) else {
                throw arguments.misuse(usage, subcommands: subcommands)
            }
            name += " \(word)"
        }
        for option in arguments.flags.union(arguments.all.keys).sorted() {
            guard let users = uses[option], !users.contains(name), !users.contains(command) else {
                continue
            }
            throw Arguments.Problem(
                description: "`\(name)` does not take --\(option); the option belongs to "
                    + users.map { "`\($0)`" }.joined(separator: " and "))
        }
    }
}
