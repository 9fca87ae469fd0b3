import Routing

/// One assignment of a session to an agent. It holds nothing about the customer.
package struct AssignmentRecord: Equatable, Sendable {
    /// The order of records.
    package struct Position: Comparable, Sendable {
        /// In milliseconds since 1970.
        package var at: Int64
        package var session: Int64
        /// The item in the session's history.
        package var ordinal: Int64

        package init(at: Int64, session: Int64, ordinal: Int64) {
            self.at = at
            self.session = session
            self.ordinal = ordinal
        }

        package static func < (a: Position, b: Position) -> Bool {
            (a.at, a.session, a.ordinal) < (b.at, b.session, b.ordinal)
        }
    }

    /// The causes that an assignment can have.
    package static let causes = Decision.Cause.allCases.filter { $0 != .question }

    package var position: Position
    package var project: ProjectID
    package var agent: AgentID
    package var cause: Decision.Cause
    /// Nil if a person chose the agent.
    package var mode: Mode?
    /// The agent who had the session until then.
    package var previous: AgentID?
    /// The person who made the assignment.
    package var actor: AgentID?
    package var isOverride: Bool
    /// Whether the agent was available only on their phone.
    package var isOnPhone = false
}

extension AssignmentRecord {
    /// Nil if the item assigns nothing. At feature level 1, manual assignments have no decision.
    init?(_ item: HistoryItem, ordinal: Int64, of session: SessionID, in project: ProjectID) {
        guard let assignee = item.assignee else { return nil }
        let decision = item.decision
        let chosen = decision?.candidates.first { $0.agent == assignee }
        self.init(
            position: Position(
                at: item.at.milliseconds, session: session.rawValue, ordinal: ordinal),
            project: project, agent: assignee, cause: decision?.cause ?? .transfer,
            mode: decision?.way == .named ? nil : decision?.mode,
            isOverride: decision?.isOverride ?? false,
            isOnPhone: chosen?.reasons.contains(.onPhone) ?? false)
        switch item.what {
        case .claimed(let agent, let wasOverride):
            (cause, actor, isOverride) = (.claim, agent, wasOverride)
        case .reopened(let agent): (cause, actor) = (.reopenByHand, agent)
        case .transferred(let from, _, let by, _), .tookOver(let from, let by):
            (previous, actor) = (from, by)
        case .handedOver(let from, _): (cause, previous) = (.leaving, from)
        case .gaveBack(let from), .requeued(let from), .rerouted(let from, _): previous = from
        case .broadcast: break
        case .snoozed, .woke, .handover, .returnedToBot, .botEnded, .menu, .rating: break
        case .outcome, .translation, .staff, .messagesDeleted: break
        case .inbound, .assigned, .outbound, .revised, .rewritten, .edited, .callback, .alerted,
            .replyTarget,
            .barred, .flooded, .autoCompleted, .completed, .blocked, .unreachable, .noted,
            .remarked, .tagged, .moderated, .bot:
            break
        }
    }
}
