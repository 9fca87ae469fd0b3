/// Derives the assignment records of one session from its history, item by item.
package struct AssignmentRecorder: Sendable {
    /// Why a session needs an agent, and whom it was taken from.
    private struct Origin {
        var reason: AssignmentRecord.Reason
        var previous: AgentID?
    }

    private var undos = UndoTracker()
    /// The origin of the present or latest wait in the queue.
    private var waiting = Origin(reason: .new)
    /// The start of that wait, if it began only because the entry had other sessions to assign.
    private var deferred: (cause: Decision.Cause, index: Int64, actor: AgentID?)?

    package init() {}

    /// Takes the next item. Returns nil if it assigns nothing.
    package mutating func take(
        _ item: HistoryItem, ordinal: Int64, of session: SessionID, in project: ProjectID
    ) -> AssignmentRecord? {
        guard undos.take(item) != .withoutAssignment else { return nil }
        let own = Self.origin(of: item)
        guard let agent = item.assignee else {
            if let own { waiting = own }
            guard own != nil || item.decision != nil else { return nil }
            deferred = item.decision.flatMap {
                $0.way == .behindQueue ? ($0.cause, item.index, Self.transferrer(in: item)) : nil
            }
            return nil
        }
        let origin = own ?? waiting
        // At feature level 1, manual assignments have no decision.
        let method = item.decision?.way ?? .named
        let isReturning =
            [.dedicatedAgent, .previousAgent, .lastOwner].contains(method)
            && (origin.reason == .new || origin.reason == .handover)
        var record = AssignmentRecord(
            .init(at: item.at.milliseconds, session: session.rawValue, ordinal: ordinal),
            in: project, to: agent, cause: item.decision?.cause ?? .transfer,
            reason: isReturning ? .returning : origin.reason, method: method)
        record.previous = origin.previous
        if let decision = item.decision {
            (record.mode, record.isOverride) = (
                method == .named ? nil : decision.mode, decision.isOverride
            )
            let chosen = decision.candidates.first { $0.agent == agent }
            record.isOnPhone = chosen?.reasons.contains(.onPhone) ?? false
            record.isLead = decision.share != nil
            record.isInFairShare = decision.mode == .fairShare
        }
        describe(item, in: &record)
        return record
    }

    /// Adds what only the kind of item says.
    private func describe(_ item: HistoryItem, in record: inout AssignmentRecord) {
        if case .claimed(let agent, let isOverride) = item.what {
            (record.cause, record.actor, record.isOverride) = (.claim, agent, isOverride)
        } else if case .reopened(let agent) = item.what {
            (record.cause, record.actor) = (.reopenByHand, agent)
        } else if let actor = Self.transferrer(in: item) {
            record.actor = actor
        } else if case .handedOver = item.what {
            record.cause = .leaving
        } else if case .assigned = item.what, let deferred, deferred.index == item.index {
            // It left the queue in the entry in which it joined it, so it never waited.
            (record.cause, record.actor) = (deferred.cause, deferred.actor)
        }
    }

    private static func transferrer(in item: HistoryItem) -> AgentID? {
        if case .transferred(_, _, let actor, _) = item.what { return actor }
        if case .transferredToPool(_, _, let actor, _) = item.what { return actor }
        return if case .tookOver(_, let actor) = item.what { actor } else { nil }
    }

    /// Nil unless the item makes the session need an agent.
    private static func origin(of item: HistoryItem) -> Origin? {
        switch item.what {
        case .inbound(let message):
            item.decision == nil
                ? nil : Origin(reason: message.opening == .reopened ? .reopen : .new)
        case .handover: Origin(reason: .handover)
        case .reopened: Origin(reason: .reopenByHand)
        case .transferred(let from, _, _, _), .transferredToPool(let from, _, _, _),
            .tookOver(let from, _):
            from.map { Origin(reason: .transfer, previous: $0) }
        case .gaveBack(let from): Origin(reason: .giveBack, previous: from)
        case .requeued(let from), .handedOver(let from, _): Origin(reason: .leaving, previous: from)
        case .rerouted(let from, let limit): Origin(reason: .init(limit), previous: from)
        case .assigned, .claimed, .outbound, .revised, .rewritten, .edited, .bot, .callback,
            .alerted, .replyTarget, .barred, .flooded, .autoCompleted, .completed, .blocked,
            .unreachable, .noted, .remarked, .snoozed, .woke, .tagged, .moderated, .returnedToBot,
            .botEnded, .menu, .rating, .broadcast, .outcome, .translation, .staff, .messagesDeleted:
            nil
        }
    }
}

extension AssignmentRecord.Reason {
    fileprivate init(_ limit: HistoryItem.Neglect) {
        self =
            switch limit {
            case .unanswered: .unanswered
            case .overdue: .overdue
            case .gone: .gone
            case .away, .idle: .away
            case .unopened: .unopened
            }
    }
}
