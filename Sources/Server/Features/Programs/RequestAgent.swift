import Bots
import HTTP
import NodeRuntime
import Replica
import Routing
import Wire

/// `requestAgent`, Roundhouse's own Bot API method: the program hands a chat to a person.
extension BotAPIHandler {
    /// Responds with `true` once a person has the chat or it is queued, also if that was so before.
    func requestAgent(
        _ arguments: BotArguments, in project: ProjectID, respond: @escaping (HTTPResponse) -> Void
    ) {
        guard !arguments.isMalformed else { return respond(.botMalformed) }
        guard let user = arguments.customer else {
            return respond(.botError(400, "Bad Request: chat_id must be the ID of a private chat"))
        }
        let request: HandoverRequest
        do {
            request = try handoverRequest(arguments, in: project)
        } catch {
            return respond(Self.response(to: error.refusal))
        }
        if let problem = node.refusalOfChanges { return respond(.botUnavailable(problem.sentence)) }
        let chat = Chat(project: project, user: user)
        history.flush(chat)
        polls.reportFetched(of: project)
        node.submit(.bot(.handOver(chat, request))) { answer in
            switch answer {
            case .applied(_, .refused(.wrongState)) where !self.state.hasProgram(project):
                respond(.programIsOff)
            case .applied(_, .refused(let refusal)): respond(Self.response(to: refusal))
            case .applied: respond(.botResult(json: Array("true".utf8)))
            case .refused, .unknown, .readable:
                respond(.botUnavailable("the cluster has not confirmed the handover; try again"))
            }
        }
    }

    private struct InvalidHandover: Error { let refusal: Refusal }

    private func handoverRequest(
        _ arguments: BotArguments, in project: ProjectID
    ) throws(InvalidHandover) -> HandoverRequest {
        var request = HandoverRequest(
            .program, language: Text((arguments["language"] ?? "").string.lowercased()),
            note: Text((arguments["note"] ?? "").string))
        if let name = arguments["pool"], !name.isEmpty {
            let pools = state.pools(of: project)
            let pool =
                pools.first { $0.settings.name == name }
                ?? pools.first { $0.id.rawValue == arguments.int("pool") }
            guard let pool else { throw InvalidHandover(refusal: .invalid("pool")) }
            request.pool = pool.id
        }
        if let text = arguments["head_start"], !text.isEmpty {
            guard let seconds = arguments.int("head_start").flatMap(UInt32.init(exactly:)) else {
                throw InvalidHandover(refusal: .invalid("headStart"))
            }
            request.headStartSeconds = seconds
        }
        if let text = arguments["tags"], !text.isEmpty {
            guard let values = arguments.json("tags")?.elements,
                values.allSatisfy({ $0.text != nil })
            else { throw InvalidHandover(refusal: .invalid("tags")) }
            request.tags = values.compactMap(\.text)
        }
        if let refusal = state.refusal(of: request, in: project) {
            throw InvalidHandover(refusal: refusal)
        }
        return request
    }

    private static func response(to refusal: Refusal) -> HTTPResponse {
        let reason =
            switch refusal {
            case .invalid("pool"): "pool must be the name or ID of one of the project's pools"
            case .invalid("tags"): "tags must be a JSON array of the project's session tags"
            case .invalid("language"): "language must be a language tag, such as en or pt-br"
            case .invalid("note"): "note can have at most \(PrivateNote.maxBytes) bytes"
            case .invalid("headStart"): "head_start must be 0 to \(HeadStart.maxSeconds) seconds"
            case .notFound: "chat not found"
            case .forbidden: "the project has blocked this customer"
            case .wrongState: "the customer has blocked the bot"
            // No other refusal depends on the call.
            default: "the project takes no conversations now"
            }
        return .botError(400, "Bad Request: \(reason)")
    }
}
