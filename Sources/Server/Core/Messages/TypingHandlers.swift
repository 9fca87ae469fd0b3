import APIModels
import Base
import Bots
import HTTP
import Routing

/// Typing indicators. Loop's thread only.
final class TypingHandlers: Handlers {
    let context: APIContext
    private let indicator: TypingIndicator
    private var pace = TypingPace()

    init(context: APIContext, indicator: TypingIndicator) {
        (self.context, self.indicator) = (context, indicator)
    }

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/sessions/*/typing", scope: .sessions, hasBody: false, tellTyping)
    }

    /// Lets the customer see that the session's agent is typing; what fails here is not said.
    private func tellTyping(_ call: APICall) throws(Problem) {
        let id = try call.visibleSession()
        guard let session = state.session(id), session.owner == call.caller.agent else {
            throw .forbidden
        }
        call.respondNothing()
        guard session.state == .assigned, !session.isOutOfReach,
            case .success(let chat) = state.destination(
                of: Chat(project: session.project, user: session.user), topic: session.topic,
                to: .write, at: logTime),
            let token = secrets.botToken(of: state.project(session.project)),
            pace.mayTell(id, now: loop.now)
        else { return }
        indicator.show(in: chat, token: token)
    }
}
