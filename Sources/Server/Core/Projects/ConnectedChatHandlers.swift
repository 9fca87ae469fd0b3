import APIModels
import Base
import HTTP
import Routing
import Wire

/// A project's Business accounts and client groups, for its managers.
struct ConnectedChatHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/chats"
        routes.api(.get, path, scope: .read, list)
        routes.api(.get, path + "/*", scope: .read) { call throws(Problem) in
            respond(try managedChat(call).id, call)
        }
        routes.api(.post, path + "/*/approve", scope: .manage) { call throws(Problem) in
            let chat = try managedChat(call)
            let hasBody = !call.exchange.request.body.isEmpty
            decide(.approve(hasBody ? try options(of: chat, call) : chat.options), chat, call)
        }
        routes.api(.patch, path + "/*", scope: .manage) { call throws(Problem) in
            let chat = try managedChat(call)
            decide(.configure(try options(of: chat, call)), chat, call)
        }
        routes.api(.post, path + "/*/decline", scope: .manage, hasBody: false) {
            call throws(Problem) in
            decide(.decline, try managedChat(call), call)
        }
        routes.api(.delete, path + "/*", scope: .manage) { call throws(Problem) in
            call.perform(
                .chat(.decide(try managedChat(call).id, by: call.caller.agent, .forget)),
                refused: { $0 == .wrongState ? .chatInUse : nil })
        }
    }

    private func list(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let kind = try call.choice("kind", of: [ChatKind.business, .group], \.word)
        let status = try call.choice("status", of: ConnectedChat.Status.allCases, \.word)
        let (limit, cursor) = (try call.pageLimit, try call.idCursor ?? .max)
        let query = Array((call.parameter("q") ?? "").unpadded.lowercased().utf8)
        var unread = state.connectedChatIDs(kind, status, in: project).filter {
            $0.rawValue < cursor
        }
        var found: [ConnectedChat] = []
        call.inSlices {
            guard found.count <= limit, let id = unread.popLast() else { return false }
            if let chat = state.connectedChat(id), chat.matches(query) { found.append(chat) }
            return true
        } completion: {
            call.respond(
                API.ConnectedChatPage(
                    Array(found.prefix(limit)), hasMore: found.count > limit, of: project,
                    in: state, index: "\(appliedIndex)"))
        }
    }

    private func options(of chat: ConnectedChat, _ call: APICall) throws(Problem) -> ChatOptions {
        try call.body(API.ChatOptionsBody.self).options(replacing: chat.options)
    }

    private func decide(_ decision: ChatDecision, _ chat: ConnectedChat, _ call: APICall) {
        call.submit(
            .chat(.decide(chat.id, by: call.caller.agent, decision)),
            refused: { $0 == .invalid(ChatCommand.tooMany) ? .tooManyChats : nil },
            done: { _ in respond(chat.id, call) })
    }

    private func respond(_ id: ConnectedChatID, _ call: APICall) {
        guard let chat = state.connectedChat(id) else { return call.respond(Problem.notFound) }
        call.respond(API.ConnectedChatView(chat, in: state))
    }
}

extension Handlers {
    /// The account or group in the path, if the caller manages its project.
    func managedChat(_ call: APICall) throws(Problem) -> ConnectedChat {
        let project = try call.managedProject().id
        guard let chat = state.connectedChat(try call.id(1, as: ConnectedChatID.self)),
            chat.project == project
        else { throw .notFound }
        return chat
    }
}

extension ConnectedChat {
    /// Whether the title, the username or the Telegram ID contains a text in lower case.
    fileprivate func matches(_ query: [UInt8]) -> Bool {
        query.isEmpty
            || [title.string, username.isEmpty ? "" : "@\(username)", "\(telegramID)"].contains {
                Array($0.lowercased().utf8).firstRange(of: query) != nil
            }
    }
}

extension Problem {
    fileprivate static let chatInUse = Problem(
        409, "chat_in_use", "Chat is in use",
        detail: "The account or group is approved, or has stored conversations.",
        hint: "Decline it instead. It can be removed once its conversations are deleted.")

    fileprivate static let tooManyChats = Problem(
        409, "too_many_chats", "Too many chats",
        detail: "A project can have at most \(ConnectedChat.Limits.decided) approved and declined "
            + "accounts and groups.",
        hint: "Remove declined ones that you no longer need.")
}
