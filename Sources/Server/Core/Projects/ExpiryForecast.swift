import Routing

/// Decides from stored sessions which of them a retention period deletes, by the rules of
/// `RoutingState.expiredSessions` and `sessionsToDetach`. A session that only waits for its
/// outgoing messages counts as deleted.
struct ExpiryForecast: Sendable {
    private let since: LogTime?
    private let now: LogTime
    /// Each customer's newest session that was opened before the period and stays.
    private var kept: Set<SessionID> = []

    init(_ settings: ProjectSettings, at now: LogTime) {
        since = settings.sessionsKeptSince(at: now)
        self.now = now
    }

    /// Whether this session and all later ones were opened within the period. IDs ascend with time,
    /// except that a clock reset can leave sessions in the future.
    func keepsAll(from session: Session) -> Bool {
        since.map { session.openedAt >= $0 && session.openedAt <= now } ?? true
    }

    /// Takes one project's sessions in the order of their IDs.
    mutating func deletes(_ session: Session) -> Bool {
        guard let since, !keepsAll(from: session) else { return false }
        // A customer's sessions are deleted oldest first.
        let followsKept = session.previous.flatMap { kept.remove($0) } != nil
        if !followsKept, hasExpired(session, since: since) { return true }
        kept.insert(session.id)
        return false
    }

    private func hasExpired(_ session: Session, since: LogTime) -> Bool {
        guard let completedAt = session.completedAt,
            session.conversationRetainedFrom(completedAt) < since
        else { return false }
        guard let changedAt = session.profile.changedAt, changedAt >= since else { return true }
        // A profile that changed much later moves to a holder, and the conversation goes.
        let grace = min(
            RoutingState.maxPostponementMilliseconds, now.milliseconds - since.milliseconds)
        return !session.isEmptyHolder && changedAt.milliseconds > completedAt.milliseconds + grace
    }
}
