import APIModels
import HTTP
import HTTPService
import Routing
import Wire

// What the router refuses, in the API's words.
extension APICall {
    /// A refusal of the router in the API's words.
    func problem(_ refusal: Refusal, of command: Command? = nil) -> Problem {
        switch refusal {
        case .notFound: return .notFound
        case .forbidden: return .forbidden
        case .alreadyExists:
            return Problem(
                409, "already_exists", "Taken already", detail: "This name or code is in use.",
                hint: "Choose another one.")
        case .ownedBy(let owner):
            var problem = Problem(
                server.state.agent(owner) == nil ? 409 : 403, "owned", "Somebody else has it",
                detail: "\(server.state.named(owner).name) has this session.",
                hint: "Ask them to transfer it, or a manager to assign it.")
            problem.owner = server.state.named(owner)
            return problem
        case .versionConflict(let owner, let version):
            return conflict(owner: owner, version: version)
        case .wrongState:
            return Problem(
                409, "wrong_state", "Not possible now",
                detail: "The session is not in the state that this needs.",
                hint: "Reload the session.")
        case .notHead(let first):
            return Problem(
                409, "not_head", "Not the first in the queue",
                detail: "Session \(first) has waited longer; this project hands out in order.",
                hint: "Claim the first one.")
        case .refusedBy(let reasons):
            let views = views(reasons, against: command?.receiver)
            var problem = Problem(
                409, "refused", "Can't be given this session",
                detail: views.map { "The agent \($0.text)." }.joined(separator: " "),
                hint: "Complete a session first, or ask a manager to change the limits.")
            problem.reasons = views
            return problem
        case .needsConfirmation(let reasons):
            let views = views(reasons, against: command?.receiver)
            var problem = Problem(
                422, "needs_confirmation", "The agent may not see it soon",
                detail: views.map { "The agent \($0.text)." }.joined(separator: " "),
                hint: "Confirm to transfer nevertheless.")
            problem.reasons = views
            return problem
        case .noCandidate:
            return Problem(
                409, "no_candidate", "Nobody can take it now",
                detail: "No other agent can be given a session at this moment; it stays yours.",
                hint: "Name an agent, or try again later.")
        case .invalid(let field):
            return .invalid("\(field.string)")
        case .needsLevel: return .needsLevel
        }
    }

    private func conflict(owner: AgentID?, version: UInt64) -> Problem {
        let who = owner.map { "\(server.state.named($0).name) has it now." } ?? "Nobody has it now."
        let isByTag = exchange.request.header("If-Match") != nil
        var problem = Problem(
            isByTag ? 412 : 409, "version_conflict", "The session changed meanwhile", detail: who,
            hint: "Look at its new state and decide again.")
        problem.owner = owner.map(server.state.named)
        problem.version = Int64(clamping: version)
        return problem
    }

    /// What speaks against an agent, with its figures as far as this node sees the same reasons; in
    /// general words where it does not any more, or does not yet.
    private func views(
        _ reasons: Reasons, against receiver: (session: SessionID, agent: AgentID)?
    ) -> [API.Reason] {
        guard let receiver else { return reasons.views }
        let members = server.state.blockers(receiver.session, at: server.logTime)
        let seen = members.first { $0.agent == receiver.agent }?.reasonViews ?? []
        return reasons.views.map { general in seen.first { $0.code == general.code } ?? general }
    }
}

extension Command {
    /// Which session it would have given to whom; nil: none by name.
    fileprivate var receiver: (session: SessionID, agent: AgentID)? {
        switch self {
        case .claim(let id, let by, _), .takeOver(let id, let by, _), .reopen(let id, let by, _):
            (id, by)
        case .transfer(let id, _, let to?, _, _, _): (id, to)
        default: answered.map { ($0.session, $0.by) }
        }
    }
}
