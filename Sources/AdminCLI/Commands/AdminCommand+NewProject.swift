import Base
import HTTP
import Wire

/// `project create`.
extension AdminCommand {
    /// Creates a project with the members of `--member`.
    func createProject(_ body: JSONValue) throws {
        // An unknown login must fail before the project exists.
        let members = try members(arguments.all["member"] ?? [], before: [])
        var project = try client.send(.post, "/api/v1/projects", body)
        let id = project["id"]?.string ?? ""
        if let typed = body["botUsername"]?.string, let bot = project["botUsername"]?.string,
            BotName.extract(from: typed).lowercased() != bot.lowercased()
        {
            Terminal.complain("the token belongs to \(bot), so the project uses that username")
        }
        if !members.isEmpty {
            do {
                try client.send(.put, "/api/v1/projects/\(id)/members", .array(members))
            } catch var failure as AdminFailure {
                failure.description +=
                    "; project \(id) was created, so set its members with `roundhouse project "
                    + "members \(id) LOGIN...`"
                throw failure
            }
            project = try client.get("/api/v1/projects/\(id)")
        }
        output.done("project \(id) created", project)
    }
}
