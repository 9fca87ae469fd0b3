import Wire

/// Whether one wait was answered within the project's reply target. A wait that resumes can have
/// several results, of which the last counts.
public struct ReplyTargetResult: Hashable, Sendable {
    /// The start of the wait.
    public var since: LogTime
    /// Whether the answer came in time.
    public var isMet: Bool
    /// The agent who answered, or who had the session at the miss; nil in the queue.
    public var agent: AgentID?

    /// A result of these parts.
    public init(since: LogTime, isMet: Bool, agent: AgentID?) {
        self.since = since
        self.isMet = isMet
        self.agent = agent
    }
}

extension ReplyTargetResult: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(isMet)
        writer.put(agent)
    }
    init(from reader: inout ByteReader) throws(WireError) {
        self.init(since: try reader.take(), isMet: try reader.take(), agent: try reader.take())
    }
}

/// How much of the reply target a wait has used, in milliseconds of the project's `BusinessClock`.
enum TargetTimer: Hashable, Sendable {
    /// It has run since this reading.
    case running(start: Int64)
    /// It stands, and goes on if the wait resumes.
    case paused(elapsed: Int64)
    /// It ran out, which the entry at this log index recorded.
    case missed(index: Int64)

    var isMissed: Bool { if case .missed = self { true } else { false } }
}

extension TargetTimer: Coded {
    func encode(into writer: inout ByteWriter) {
        switch self {
        case .running(let start):
            writer.u8(0)
            writer.put(start)
        case .paused(let elapsed):
            writer.u8(1)
            writer.put(elapsed)
        case .missed(let index):
            writer.u8(2)
            writer.put(index)
        }
    }
    init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 0: self = .running(start: try reader.take())
        case 1: self = .paused(elapsed: try reader.take())
        case 2: self = .missed(index: try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }
}

extension Session {
    /// Whether the customer still waits after the reply target ran out.
    public var isOverdue: Bool { overdueIndex != nil }

    /// The log index at which the reply target ran out, while the customer still waits.
    public var overdueIndex: Int64? {
        guard case .missed(let index) = targetTimer, unansweredSince != nil else { return nil }
        return index
    }

    /// Whether managers have it in their list of alerts.
    var needsManager: Bool { isAlerted && state != .completed || isOverdue }

    /// The reading from which the reply target counts; nil if it does not run. A wait that began
    /// without a target has `.min`, and counts from `BusinessClock.targetFrom`.
    var targetStart: Int64? {
        guard unansweredSince != nil, !isOutOfReach else { return nil }
        return switch targetTimer {
        case .running(let start): start
        case .paused, nil: .min
        case .missed: nil
        }
    }
}

// The reply target moves no session. It records results and alerts managers. Timers store only
// their start, so a change of the target or the hours applies to every wait without visiting any.
extension RoutingState {
    /// When a session's reply target runs out; nil if none runs.
    public func replyDeadline(of session: Session) -> LogTime? {
        guard let slot = roomSlots[session.project], let start = session.targetStart else {
            return nil
        }
        return rooms[slot].deadline(ofTargetFrom: start)
    }

    /// Changes whenever a project's `replyDeadline`s may have moved.
    public func replyTargetRevision(of project: ProjectID) -> String? {
        guard let slot = roomSlots[project],
            let target = rooms[slot].project.settings.replyTargetMilliseconds
        else { return nil }
        return "\(target)-\(rooms[slot].clock.at.milliseconds)"
    }

    /// Starts or pauses the timer of a session that is about to be stored.
    func runTargetTimer(of session: inout Session, in slot: Int) {
        guard session.targetTimer?.isMissed != true else { return }
        guard rooms[slot].project.settings.replyTargetMilliseconds != nil else {
            return session.targetTimer = nil
        }
        let reading = rooms[slot].businessTime(at: now.time)
        guard let elapsed = elapsedTarget(of: session, in: slot) else {
            if session.targetStart != nil { session.targetTimer = .running(start: reading) }
            return
        }
        session.targetTimer =
            session.targetStart == nil
            ? .paused(elapsed: elapsed) : .running(start: reading - elapsed)
    }

    /// The business time that a wait has used; nil if its timer has not started or has run out.
    private func elapsedTarget(of session: Session, in slot: Int) -> Int64? {
        let start: Int64?
        switch session.targetTimer {
        case .running(let reading): start = reading
        case nil: start = rooms[slot].unanswered[session.id]?.targetStart
        case .paused(let elapsed): return elapsed
        case .missed: return nil
        }
        let reading = rooms[slot].businessTime(at: now.time)
        return start.map { max(0, reading - max($0, rooms[slot].clock.targetFrom)) }
    }

    /// Records whether an answer is in time, unless the miss is already recorded.
    mutating func judgeAnswer(_ session: inout Session, by agent: AgentID) {
        let slot = roomSlots[session.project]!
        guard let target = rooms[slot].project.settings.replyTargetMilliseconds,
            session.targetTimer?.isMissed != true
        else { return }
        // One entry handles a limited number of deadlines, so this one may have passed unnoticed.
        guard elapsedTarget(of: session, in: slot) ?? 0 < target else { return miss(&session) }
        let result = ReplyTargetResult(since: session.waitStart, isMet: true, agent: agent)
        record(.replyTarget(result), in: &session)
    }

    /// Sets the deadline of the first target to run out in a project.
    mutating func scheduleTarget(_ slot: Int) {
        let first = rooms[slot].unanswered.running.first
        expiries.set(
            .replyTarget(rooms[slot].project.id),
            first.flatMap { rooms[slot].deadline(ofTargetFrom: $0.start) })
    }

    /// The first target of a project has run out.
    mutating func endTarget(_ project: ProjectID) {
        guard let first = rooms[roomSlots[project]!].unanswered.running.first else { return }
        var session = sessions[first.session]!
        miss(&session)
        store(session)
    }

    private mutating func miss(_ session: inout Session) {
        session.targetTimer = .missed(index: now.index)
        let result = ReplyTargetResult(since: session.waitStart, isMet: false, agent: session.owner)
        record(.replyTarget(result), in: &session)
        tellHooks(overdue: session)
        notifyManagers(overdue: session)
    }
}

extension ProjectRoom {
    /// When a target that began at a reading runs out; nil if the project has no target.
    fileprivate func deadline(ofTargetFrom start: Int64) -> LogTime? {
        project.settings.replyTargetMilliseconds.flatMap {
            moment(ofBusinessTime: max(start, clock.targetFrom) + $0)
        }
    }
}
