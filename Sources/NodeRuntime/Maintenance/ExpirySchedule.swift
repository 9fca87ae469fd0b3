import Routing

/// Decides which project's sessions the leader examines next for expiry. Projects with a backlog
/// take turns. Times are nanoseconds of the event loop.
struct ExpirySchedule {
    /// One pass over a project's completed sessions.
    struct Pass {
        let project: ProjectID
        /// The retention period in milliseconds. A new period starts a new pass at once.
        let period: Int64
        var dueAt: Int64
        /// The last session that was examined.
        var after: SessionID?
    }

    /// Passes are a hundredth of the retention period apart, within these milliseconds.
    static let pause: ClosedRange<Int64> = 1_000...600_000

    private var passes: [ProjectID: Pass] = [:]

    /// The pass that has been due longest; nil if none is due.
    mutating func next(of projects: [Project], now: Int64) -> Pass? {
        var current: [ProjectID: Pass] = [:]
        for project in projects {
            guard let period = project.settings.sessionRetentionMilliseconds else { continue }
            let known = passes[project.id].flatMap { $0.period == period ? $0 : nil }
            current[project.id] = known ?? Pass(project: project.id, period: period, dueAt: now)
        }
        passes = current
        return passes.values.filter { $0.dueAt <= now }.min { $0.dueAt < $1.dueAt }
    }

    /// Continues a pass after a session, or ends it if `session` is nil.
    mutating func advance(_ pass: Pass, to session: SessionID?, now: Int64) {
        let pause = min(max(pass.period / 100, Self.pause.lowerBound), Self.pause.upperBound)
        passes[pass.project]?.after = session
        passes[pass.project]?.dueAt = session == nil ? now + pause * 1_000_000 : now
    }
}
