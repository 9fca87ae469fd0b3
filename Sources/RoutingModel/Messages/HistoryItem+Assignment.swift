extension HistoryItem {
    /// Whose the session became by it; nil: nobody's.
    public var assignee: AgentID? {
        switch what {
        case .inbound, .assigned, .gaveBack, .requeued, .rerouted, .handover, .transferredToPool:
            decision?.chosen
        case .claimed(let agent, _), .reopened(let agent), .tookOver(_, let agent),
            .handedOver(_, let agent), .transferred(_, let agent, _, _):
            agent
        case .rating, .outcome, .translation: nil
        case .snoozed, .woke, .returnedToBot, .botEnded: nil
        case .bot, .menu, .broadcast, .staff, .messagesDeleted: nil
        case .outbound, .revised, .rewritten, .edited, .callback, .alerted, .replyTarget, .barred,
            .flooded,
            .autoCompleted, .completed, .blocked, .unreachable, .noted, .remarked, .tagged,
            .moderated:
            nil
        }
    }
}
