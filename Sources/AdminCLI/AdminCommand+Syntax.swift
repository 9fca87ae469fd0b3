/// Checks of a command line that need no node.
extension AdminCommand {
    /// Options that any API command accepts, even if it has no use for them.
    private static let tolerated: Set<String> = [
        "confirm", "fix", "limit", "zone", "token", "password",
    ]

    /// Whether this is the first word of an API command.
    public static func handles(_ command: String) -> Bool {
        CommandSpec.api.contains { $0.path[0] == command }
    }

    /// Refuses an unknown subcommand, and options that the command would ignore.
    static func checkSyntax(_ command: String, _ arguments: Arguments) throws(Arguments.Problem) {
        let path = CommandSpec.path(in: [command] + arguments.words)
        guard let spec = CommandSpec.api.first(where: { $0.path == path }) else {
            throw arguments.misuse
        }
        let accepted = tolerated.union(command == "session" ? ["list", "project"] : [])
        let given = arguments.flags.union(arguments.all.keys).subtracting(accepted)
        for option in given.sorted() where !spec.takes(option) {
            let users = CommandSpec.api.filter { $0.takes(option) }.map { "`\($0.name)`" }
            throw Arguments.Problem(
                description: "`\(spec.name)` does not take --\(option); the option belongs to "
                    + users.joined(separator: " and "))
        }
    }
}
