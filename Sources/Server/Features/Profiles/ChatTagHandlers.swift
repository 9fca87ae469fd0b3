import APIModels
import Routing
import Wire

/// The customer tags of a Business account or client group, for the project's managers.
struct ChatTagHandlers: Handlers {
    let context: APIContext

    private struct Tags: Codable { var tags: [String] }

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/chats/*/tags"
        routes.api(.get, path, scope: .read) { call throws(Problem) in
            respond(try managedChat(call), call)
        }
        routes.api(.put, path, scope: .manage, setTags)
    }

    private func setTags(_ call: APICall) throws(Problem) {
        let chat = try managedChat(call)
        let names = try call.body(Tags.self).tags
        guard names.count <= ProfileLimits.tags else {
            throw .invalidField("tags", .count, "must list at most \(ProfileLimits.tags) tags.")
        }
        let schema = state.customerSchema(of: chat.project)
        let numbers = names.compactMap { schema.tag(Text($0))?.number }
        guard numbers.count == names.count else {
            throw .invalidField("tags", .reference, "must name only customer tags of this project.")
        }
        call.submit(.profile(.tagChat(chat.id, by: call.caller.agent, numbers))) { _ in
            respond(chat, call)
        }
    }

    private func respond(_ chat: ConnectedChat, _ call: APICall) {
        call.respond(Tags(tags: state.chatTags(of: chat).map(\.name.string)))
    }
}
