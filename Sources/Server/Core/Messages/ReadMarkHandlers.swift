import APIModels
import Base
import Bots
import HTTP
import Routing

/// Read marks in the chats of Business accounts.
struct ReadMarkHandlers: Handlers {
    let context: APIContext
    let marks: ReadMarks

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/sessions/*/read", scope: .sessions, hasBody: false, markRead)
    }

    /// Marks the customer's last message as read, if the account allows it.
    private func markRead(_ call: APICall) throws(Problem) {
        let id = try call.visibleSession()
        guard let session = state.session(id), session.owner == call.caller.agent else {
            throw .forbidden
        }
        call.respondNothing()
        let customer = Chat(project: session.project, user: session.user)
        guard session.state == .assigned, session.last?.from == .customer,
            let message = session.lastKey,
            state.connectedChat(of: customer)?.connection?.rights.contains(.read) == true,
            case .success(let chat) = state.destination(
                of: customer, topic: 0, to: .read, at: logTime),
            let token = secrets.botToken(of: state.project(session.project))
        else { return }
        marks.mark(message, of: id, in: chat, token: token)
    }
}
