import HTTP
import Wire

/// Business accounts and client groups.
extension AdminCommand {
    func chat(_ words: [String]) throws {
        guard words.count >= 2 else { throw AdminCommand.wrong("chat") }
        let path = "/api/v1/projects/\(try projectID(words[1]))/chats"
        func chatPath() throws -> String {
            "\(path)/\(try id(words[2], in: path, by: ["title", "username"]))"
        }
        func options() throws -> JSONValue { .object(try AdminFields.document(words.dropFirst(3))) }
        switch (words[0], words.count) {
        case ("list", 2):
            output.list(
                try client.items(path, limit: limit),
                [
                    .init("ID", "id"), .init("KIND", "kind"), .init("STATUS", "status"),
                    .init("TITLE", "title"), .init("USERNAME", "username"),
                    .init("TELEGRAM ID", "telegramId"), .init("CONNECTED", "connected"),
                ])
        case ("show", 3): output.show(try client.get(chatPath()))
        case ("approve", 3...):
            let chat = try client.send(.post, chatPath() + "/approve", options())
            output.done("chat \(chat["id"]?.string ?? "") approved", chat)
        case ("set", 4...): output.show(try client.send(.patch, chatPath(), options()))
        case ("decline", 3):
            let chat = try client.send(.post, chatPath() + "/decline", [:])
            output.done("chat \(chat["id"]?.string ?? "") declined", chat)
        case ("remove", 3): output.done("chat removed", try client.send(.delete, chatPath(), [:]))
        default: throw AdminCommand.wrong("chat")
        }
    }
}
