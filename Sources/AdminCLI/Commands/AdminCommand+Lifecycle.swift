import HTTP
import Wire

/// The `archive`, `restore` and `delete` subcommands of `project`, `agent` and `link`.
extension AdminCommand {
    /// The lists that take the parameter `status`.
    private static let archivable = ["/api/v1/projects", "/api/v1/agents", "/api/v1/links"]

    /// Runs a subcommand, given as its verb and the name of its object.
    func changeLifecycle(_ words: [String], of kind: String, id: String) throws {
        let path = "/api/v1/\(kind)s/\(id)"
        let isConfirmed = arguments.flags.contains("confirm")
        let result: JSONValue
        if words[0] == "delete" {
            result = try client.send(.delete, path + (isConfirmed ? "?confirm=true" : ""), nil)
        } else {
            var body: [JSONValue.Member] = isConfirmed ? [.init("confirm", true)] : []
            if let successor = arguments.options["hand-over"] {
                body.append(.init("handOver", .text(Text(try agentID(successor)))))
            }
            result = try client.send(.post, "\(path)/\(words[0])", .object(body))
        }
        output.done("\(kind) \(words[1]) \(words[0])d", result)
    }

    /// Prints a list. With `--status`, the table also shows each status.
    func listByStatus(_ path: String, _ columns: [AdminOutput.Column]) throws {
        guard let status = arguments.options["status"] else {
            return output.list(try client.items(path, limit: limit), columns)
        }
        guard ["active", "archived", "deleted", "all"].contains(status) else {
            throw Arguments.Problem(
                description: "--status must be active, archived, deleted or all")
        }
        output.list(
            try client.items("\(path)?status=\(status)", limit: limit),
            columns + [.init("STATUS", "status")])
    }

    /// The items of a list that a name can refer to. A deleted item counts only while no other
    /// item has reused one of its names, and can always be given by ID.
    func candidates(for word: String, in path: String, by fields: [String]) throws -> [JSONValue] {
        guard Self.archivable.contains(path) else { return try client.items(path) }
        let all = try client.items(path + "?status=all")
        let kept = all.filter { !$0.isDeleted }
        let names = Set(kept.flatMap { item in fields.compactMap { item[$0]?.string } })
        return all.filter { item in
            !item.isDeleted || item["id"]?.string == word
                || !fields.contains { names.contains(item[$0]?.string ?? "") }
        }
    }
}

extension JSONValue {
    /// Whether this project, agent or link is deleted, or belongs to a deleted project.
    var isDeleted: Bool {
        self["status"]?.string == "deleted" || self["projectStatus"]?.string == "deleted"
    }
}
