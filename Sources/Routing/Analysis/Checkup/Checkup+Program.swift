import Wire

extension Checkup {
    /// An update that a bot program has not confirmed after this long is delayed.
    static let programDelayMilliseconds: Int64 = 60_000
    /// Dropped updates are reported for this long.
    static let programLossMilliseconds: Int64 = 86_400_000

    /// The condition of a project's bot program.
    public enum ProgramFinding: Hashable, Sendable {
        /// It takes its updates, and this many are in the backlog.
        case connected(pending: Int)
        /// It has never asked for updates. It is overdue after `unreachableSeconds`.
        case neverConnected(isOverdue: Bool)
        /// It has stopped taking updates, but not for `unreachableSeconds` yet. `reason` is its
        /// webhook's last error.
        case disconnected(since: LogTime, reason: Text?)
        /// Its customers are handed over.
        case unreachable(since: LogTime, reason: Text?)
        /// This many updates are in the backlog, and the oldest is delayed.
        case backlog(updates: Int, since: LogTime)
        /// This many updates were ever dropped, the last one recently.
        case dropped(updates: Int64, at: LogTime)

        var verdict: Verdict {
            switch self {
            case .connected: .ok
            case .neverConnected(let isOverdue): isOverdue ? .problem : .warning
            case .disconnected, .backlog, .dropped: .warning
            case .unreachable: .problem
            }
        }
    }
}

extension RoutingState {
    func programFindings(in slot: Int, at time: LogTime) -> [Checkup.ProgramFinding] {
        guard let status = programStatus(of: rooms[slot].project.id, at: time) else { return [] }
        var findings = [status.connectionFinding]
        if let oldest = status.oldestAt,
            oldest.adding(milliseconds: Checkup.programDelayMilliseconds) <= time
        {
            findings.append(.backlog(updates: status.updates, since: oldest))
        }
        if let last = status.lastDroppedAt,
            time < last.adding(milliseconds: Checkup.programLossMilliseconds)
        {
            findings.append(.dropped(updates: status.dropped, at: last))
        }
        return findings
    }
}

extension ProgramStatus {
    fileprivate var connectionFinding: Checkup.ProgramFinding {
        guard let lastSeenAt else { return .neverConnected(isOverdue: isUnreachable) }
        if isUnreachable { return .unreachable(since: lastSeenAt, reason: lastError) }
        return isConnected
            ? .connected(pending: updates) : .disconnected(since: lastSeenAt, reason: lastError)
    }
}
