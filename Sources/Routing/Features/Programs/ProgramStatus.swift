import Wire

/// Whether a project's bot program is connected, and what waits for it.
public struct ProgramStatus: Hashable, Sendable {
    /// How a program gets its updates.
    public enum Mode: String, Sendable {
        case none, polling, webhook
    }

    /// Whether the project's setting is on.
    public var isEnabled: Bool
    /// How the program gets its updates.
    public var mode: Mode
    /// Whether it has polled recently, or has a webhook that fails for no update.
    public var isConnected: Bool
    /// Whether it has been silent or failing for `unreachableSeconds`.
    public var isUnreachable: Bool
    /// When it last asked for updates or accepted one; nil if it never has.
    public var lastSeenAt: LogTime?
    /// Why a delivery to its webhook last failed.
    public var lastError: Text?
    /// When that was.
    public var lastErrorAt: LogTime?
    /// Updates in the backlog.
    public var updates: Int
    /// Those of them that the webhook has failed to accept.
    public var failing: Int
    /// The size of their JSON.
    public var bytes: Int
    /// When the oldest one was queued.
    public var oldestAt: LogTime?
    /// Updates that were ever lost to a bound of the backlog.
    public var dropped: Int64
    /// When the last one was lost.
    public var lastDroppedAt: LogTime?
}

extension Program {
    /// How long a program may take for an update that it has received, in milliseconds.
    public static let workMilliseconds: Int64 = 60_000
    /// A polling program counts as connected for this long after a call, in milliseconds.
    fileprivate static let connectedMilliseconds: Int64 = 30_000
}

extension BotProgramSettings {
    /// `unreachableSeconds` in milliseconds.
    public var unreachableMilliseconds: Int64 { Int64(unreachableSeconds) * 1000 }

    /// How often a node records that a polling program is alive, in milliseconds.
    public var heartbeatMilliseconds: Int64 { min(unreachableMilliseconds / 4, 10_000) }
}

extension RoutingState {
    /// The status of a project's program at a time; nil if there is no such project.
    public func programStatus(of id: ProjectID, at time: LogTime) -> ProgramStatus? {
        guard let project = project(id) else { return nil }
        let (program, settings) = (program(of: id), project.settings.botProgram)
        let isEnabled = settings.enabled && project.lifecycle != .deleted
        let isConnected: Bool
        let isUnreachable: Bool
        if program.webhook == nil {
            let silence = silence(of: project, at: time)
            let sinceSeen = program.lastSeenAt.map { time.milliseconds - $0.milliseconds } ?? .max
            isUnreachable = silence >= settings.unreachableMilliseconds
            isConnected =
                program.isPolling && !isUnreachable && sinceSeen < Program.connectedMilliseconds
        } else if let since = program.failingSince, let last = program.lastErrorAt,
            last >= program.lastSeenAt ?? last
        {
            // Only failures count, so an attempt that is merely slow changes nothing.
            isUnreachable = since.adding(milliseconds: settings.unreachableMilliseconds) <= last
            isConnected = false
        } else {
            (isConnected, isUnreachable) = (program.backlog.failingCount == 0, false)
        }
        return ProgramStatus(
            isEnabled: isEnabled,
            mode: program.webhook != nil ? .webhook : program.isPolling ? .polling : .none,
            isConnected: isEnabled && isConnected, isUnreachable: isEnabled && isUnreachable,
            lastSeenAt: program.lastSeenAt,
            lastError: program.lastErrorAt == nil ? nil : program.lastError,
            lastErrorAt: program.lastErrorAt, updates: program.backlog.count,
            failing: program.webhook == nil ? 0 : program.backlog.failingCount,
            bytes: program.backlog.bytes, oldestAt: program.backlog.first?.at,
            dropped: program.dropped, lastDroppedAt: program.lastDroppedAt)
    }

    /// For how many milliseconds a program has certainly not polled.
    func silence(of project: Project, at time: LogTime) -> Int64 {
        let program = program(of: project.id)
        let enabledAt = program.enabledAt ?? project.createdAt
        let unrecorded = project.settings.botProgram.heartbeatMilliseconds
        let seen = program.lastSeenAt?.adding(milliseconds: unrecorded) ?? enabledAt
        return time.milliseconds - max(enabledAt, seen).milliseconds
    }
}
