import Bots
import HTTP
import NodeRuntime
import Replica
import Routing
import Wire

/// `takeBackChat`, Roundhouse's own Bot API method: the program takes back a chat that still waits
/// for an agent.
extension BotAPIHandler {
    /// How often a take-back is tried while the session keeps changing.
    private static let takeBackAttempts = 3

    /// Responds with `true` once the program has the chat, also if that was so before.
    func takeBackChat(
        _ arguments: BotArguments, in project: ProjectID, respond: @escaping (HTTPResponse) -> Void
    ) {
        guard !arguments.isMalformed else { return respond(.botMalformed) }
        guard let user = arguments.customer else {
            return respond(.botError(400, "Bad Request: chat_id must be the ID of a private chat"))
        }
        if let problem = node.refusalOfChanges { return respond(.botUnavailable(problem.sentence)) }
        node.confirmRead { [self] answer in
            guard case .readable = answer else { return respond(.clusterUnavailable) }
            let chat = Chat(project: project, user: user)
            takeBack(chat, attempts: Self.takeBackAttempts, respond: respond)
        }
    }

    private func takeBack(_ chat: Chat, attempts: Int, respond: @escaping (HTTPResponse) -> Void) {
        func refuse(_ reason: String) { respond(.botError(400, "Bad Request: \(reason)")) }
        guard state.hasProgram(chat.project) else { return respond(.programIsOff) }
        guard let id = state.latestSession(project: chat.project, user: chat.user) else {
            return refuse("chat not found")
        }
        guard state.isWithPerson(chat), let session = state.session(id) else {
            return respond(.botResult(json: Array("true".utf8)))
        }
        switch state.objection(toTakingBack: session) {
        case .withAgent: return refuse("an agent has this conversation")
        case .unseenRequest: return refuse("the customer has a request that only an agent can see")
        case nil: break
        }
        let unconfirmed = HTTPResponse.botUnavailable(
            "the cluster has not confirmed the take-back; try again")
        guard attempts > 0 else { return respond(unconfirmed) }
        node.submit(.program(.takeBack(chat, version: session.version))) { [self] answer in
            switch answer {
            // The state now shows what has changed.
            case .applied(_, .refused): takeBack(chat, attempts: attempts - 1, respond: respond)
            case .applied: respond(.botResult(json: Array("true".utf8)))
            case .refused, .unknown, .readable: respond(unconfirmed)
            }
        }
    }
}
