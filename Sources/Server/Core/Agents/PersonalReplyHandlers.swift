import APIModels
import Base
import NodeRuntime
import Routing
import Wire

/// The caller's own canned replies.
struct PersonalReplyHandlers: Handlers {
    let context: APIContext

    private struct Body: Decodable, HasReadOnlyFields {
        static let readOnlyFields: Set<String> = ["id"]

        var name: String
        var text: String
    }

    private struct View: Encodable {
        var id: String
        var name: String
        var text: String

        init(_ reply: PersonalReply) {
            (id, name, text) = ("\(reply.id)", reply.content.name.string, reply.content.text.string)
        }
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/me/canned-replies", scope: .read) { call throws(Problem) in
            try call.requireSignIn()
            call.respond(items: state.personalReplies(of: call.caller.agent), next: nil) {
                View($0)
            }
        }
        routes.api(.post, "/me/canned-replies", scope: .sessions) { call throws(Problem) in
            try save(replacing: nil, call)
        }
        routes.api(.put, "/me/canned-replies/*", scope: .sessions) { call throws(Problem) in
            try save(replacing: try call.id(0, as: PersonalReplyID.self), call)
        }
        routes.api(.delete, "/me/canned-replies/*", scope: .sessions) { call throws(Problem) in
            try call.requireSignIn()
            let id = try call.id(0, as: PersonalReplyID.self)
            call.perform(.preferences(.deleteReply(call.caller.agent, id)))
        }
    }

    private func save(replacing old: PersonalReplyID?, _ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let body = try call.body(Body.self)
        let content = CannedReply(
            name: try API.checked(body.name.unpadded, "name", 1...DeskBook.Limits.name),
            text: try API.checked(body.text, "text", 1...DeskBook.Limits.text))
        for (field, text) in [("name", content.name), ("text", content.text)]
        where text.messageParts.isEmpty {
            throw .invalidField(field, .length, "must not be blank.")
        }
        try TelegramText.checkVisible(content.text, field: "text")
        let agent = call.caller.agent
        call.submit(.preferences(.saveReply(agent, replacing: old, content))) { id in
            let saved = state.personalReplies(of: agent).first { $0.id.rawValue == id }
            guard let saved else { return call.respond(Problem.notFound) }
            call.respond(View(saved), status: old == nil ? 201 : 200)
        }
    }
}
