import APIModels
import Replica
import Routing

// What the router refuses, in the API's words.
extension APICall {
    /// A refusal of the router in the API's words.
    func problem(_ refusal: Refusal, of command: Command? = nil) -> Problem {
        switch refusal {
        case .notFound: return .notFound
        case .forbidden: return .forbidden
        case .alreadyExists:
            return Problem(
                409, "already_exists", "Already exists", detail: "This name or code is in use.",
                hint: "Choose another one.")
        case .ownedBy(let owner):
            var problem = Problem(
                state.agent(owner) == nil ? 409 : 403, "owned", "Assigned to another agent",
                detail: "This session is assigned to \(state.named(owner).name).",
                hint: "Ask that agent to transfer the session, or ask a manager to reassign it.")
            problem.owner = state.named(owner)
            return problem
        case .versionConflict(let owner, let version):
            return conflict(owner: owner, version: version)
        case .wrongState:
            return Problem(
                409, "wrong_state", "Invalid session state",
                detail: "This action is not allowed in the session's current state.",
                hint: "Reload the session.")
        case .notHead(let first):
            return Problem(
                409, "not_head", "Not first in the queue",
                detail: "Session \(first) has waited longer, and this project requires claims in "
                    + "queue order.",
                hint: "Claim the first session in the queue.")
        case .refusedBy(let reasons):
            let views = views(reasons, against: command?.receiver)
            var problem = Problem(
                409, "refused", "Agent not eligible",
                detail: views.map { "The agent \($0.text)." }.joined(separator: " "),
                hint: reasons.contains(.backlogShare)
                    ? "Claim a newer session, or wait until the backlog is released."
                    : "Complete a session first, or ask a manager to change the limits.")
            problem.reasons = views
            return problem
        case .needsConfirmation(let reasons):
            let views = views(reasons, against: command?.receiver)
            var problem = Problem(
                422, "needs_confirmation", "Confirmation required",
                detail: views.map { "The agent \($0.text)." }.joined(separator: " "),
                hint: "Confirm to transfer the session anyway.")
            problem.reasons = views
            return problem
        case .noCandidate: return state.noCandidate(for: command?.transferred, at: logTime)
        case .invalid where refusal == .sentBeforeRestore:
            return Problem(
                409, "sent_before_restore", "Possibly sent before a restore",
                detail: "A restore undid the request with this idempotency key, but the customer "
                    + "may have received its message. Nothing was sent now.",
                hint: "To send the message anyway, use a new key.")
        case .invalid where refusal == .notAnswered:
            return Problem(
                409, "not_answered", "Customer not answered yet",
                detail: "A session cannot be snoozed before its customer has had an answer.",
                hint: "Tell the customer when they will hear from you, then snooze the session.")
        case .invalid(let reason): return InvalidRefusal.problem(reason)
        case .needsLevel: return .needsLevel
        case .evicted: return .overloaded
        case .customerWrote:
            return Problem(
                409, "customer_wrote", "New message from the customer",
                detail: "The customer wrote or edited a message after the log index in the field "
                    + "seen, or that field is missing and the session is unanswered. Nothing was "
                    + "changed.",
                hint: "Read the session's history, then try again with its index as seen.")
        case .cancelled:
            return Problem(
                409, "cancelled", "Request cancelled",
                detail: "The request with this idempotency key was cancelled. Nothing was changed.",
                hint: "To make the change after all, use a new key.")
        }
    }

    private func conflict(owner: AgentID?, version: UInt64) -> Problem {
        let who =
            owner.map {
                "The session has changed and is now assigned to \(state.named($0).name)."
            } ?? "The session has changed and now has no agent."
        let isByTag = exchange.request.header("If-Match") != nil
        var problem = Problem(
            isByTag ? 412 : 409, "version_conflict", "Version conflict", detail: who,
            hint: "Reload the session and try again.")
        problem.owner = owner.map(state.named)
        problem.version = Int64(clamping: version)
        return problem
    }

    /// What speaks against an agent, with its figures as far as this node sees the same reasons; in
    /// general words where it does not any more, or does not yet.
    private func views(
        _ reasons: Reasons, against receiver: (session: SessionID, agent: AgentID)?
    ) -> [API.Reason] {
        guard let receiver else { return reasons.views }
        let members = state.blockers(receiver.session, at: logTime)
        let seen = members.first { $0.agent == receiver.agent }?.reasonViews ?? []
        return reasons.views.map { general in seen.first { $0.code == general.code } ?? general }
    }
}

extension Command {
    /// The session of a transfer.
    fileprivate var transferred: SessionID? {
        if case .transfer(let id, _, _, _, _, _) = self { id } else { nil }
    }

    /// Which session it would have given to whom; nil: none by name.
    fileprivate var receiver: (session: SessionID, agent: AgentID)? {
        if let transfer = of(TransferCommand.self),
            case .dedicatedAgent(let agent, _) = transfer.target
        {
            return (transfer.session, agent)
        }
        return switch self {
        case .claim(let id, let by, _), .takeOver(let id, let by, _), .reopen(let id, let by, _):
            (id, by)
        case .transfer(let id, _, let to?, _, _, _): (id, to)
        default: answered.map { ($0.session, $0.by) }
        }
    }
}
