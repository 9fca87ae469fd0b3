import HTTP
import Wire

/// Importing, exporting and erasing customers.
extension AdminCommand {
    func customer(_ words: [String]) throws {
        switch (words.first ?? "", words.count) {
        case ("show", 3): output.show(try customerData(at: customerPath(words)))
        case ("import", 3):
            let work = try CustomerImport(words[2], into: projectID(words[1]), self)
            try arguments.flags.contains("dry-run") ? work.preview() : work.run()
        case ("erase", 3):
            let erasure = try client.send(.delete, customerPath(words), nil)
            output.done("erasure \(erasure["id"]?.string ?? "") started", erasure)
        case ("erasures", 2):
            output.list(
                try client.items("/api/v1/projects/\(projectID(words[1]))/erasures", limit: limit),
                [
                    .init("ID", "id"), .init("CUSTOMER", "customer"), .init("BY", "by.name"),
                    .init("REQUESTED", "askedAt"), .init("SESSIONS", "sessions"),
                    .init("FINISHED", "finishedAt"), .init("ALL NODES", "done"),
                ])
        default: throw AdminCommand.wrong("customer")
        }
    }

    /// Everything that is kept of a customer, answer after answer.
    private func customerData(at path: String) throws -> JSONValue {
        var answers = [try client.get(path + query())]
        while let cursor = answers.last?["next"]?.string {
            answers.append(try client.get(path + query(["cursor=\(cursor)"])))
        }
        return AdminCommand.joined(answers)
    }

    /// Answers about a customer as one. The next goes on with the session with which one ended.
    static func joined(_ answers: [JSONValue]) -> JSONValue {
        var sessions: [JSONValue] = []
        for session in answers.flatMap({ $0["sessions"]?.elements ?? [] }) {
            if let last = sessions.last, last["id"] == session["id"] {
                let items = (last["items"]?.elements ?? []) + (session["items"]?.elements ?? [])
                sessions[sessions.count - 1] = last.setting("items", to: .array(items))
            } else {
                sessions.append(session)
            }
        }
        return (answers.last ?? .null).setting("sessions", to: .array(sessions))
    }

    /// Where a customer of a project is.
    private func customerPath(_ words: [String]) throws -> String {
        guard let user = AdminCommand.typedID(words[2]) else {
            throw Arguments.Problem(
                description: "\(words[2]) is not a Telegram user ID; use digits only")
        }
        return "/api/v1/projects/\(try projectID(words[1]))/customers/\(user)"
    }
}
