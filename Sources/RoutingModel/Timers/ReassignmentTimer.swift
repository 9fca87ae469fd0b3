import Wire

/// What a session stores for the rule that moves a customer who has waited too long for one agent
/// (level 7). Times are readings of the project's timer clock, in milliseconds.
package struct ReassignmentTimer: Hashable, Sendable {
    /// The most agents in `missedBy`. A further one replaces the first.
    package static let maxMisses = 128

    /// When the present agent's time began.
    package var start: Int64 = 0
    /// The log time of `start`, if the clock stood then.
    package var pausedStart: LogTime?
    /// When the time to open the session on a phone began; nil unless it is unopened.
    package var openStart: Int64?
    /// When the absent agent was warned that the session will move.
    package var warnedAt: Int64?
    /// The agents whose time ran out during the present wait, in order.
    @UsuallyEmpty package var missedBy: [AgentID] = []
    /// The limit that has run out, while the session stays for lack of an eligible colleague.
    package var expired: HistoryItem.Neglect?
    /// Whether the router chose the session's last agent during its latest wait, while the
    /// first-reply timer was on. It outlasts their answer, and their completing or unassigning it,
    /// so that they cannot escape the timer by taking that back.
    package var awaitsFirstReply = false
    /// Whether a person chose an agent who was absent, and the customer has not written since.
    package var isOnHold = false
    /// Whether a limit ran out after the last permitted move.
    package var isOutOfMoves = false
    /// Whether a timer put the session into the queue, from which no absent agent may get it.
    package var needsPresentAgent = false
    /// When the latest wait for anybody began. It outlasts an answer, a completion and a change of
    /// agent, because those can be taken back. During a snooze it is relative to the snooze's
    /// start. This and the following fields exist from level 8 on.
    package var waitStart: Int64?
    /// Whether that wait has been so long that managers see it whenever it goes on.
    package var isLongWait = false
    /// Whether a snooze has ended, and the session's agent has not opened it since.
    package var isReminder = false
    /// Whether the answer is so old that the session counts towards no `openLimit`.
    package var isQuiet = false

    package init() {}

    /// Whether there is nothing to store.
    package var isEmpty: Bool { start == 0 && flags.isEmpty }

    /// The session leaves its agent. Its wait goes on.
    package mutating func stop() {
        (start, pausedStart, openStart, warnedAt, expired) = (0, nil, nil, nil, nil)
        (isOnHold, isOutOfMoves) = (false, false)
    }

    /// The customer has an answer. That neither opens the session nor takes it out of the queue.
    package mutating func endWait() {
        let opening = openStart
        stop()
        (openStart, isQuiet) = (opening, false)
        if !$missedBy.isEmpty { missedBy = [] }
    }

    /// Whatever the customer waits for next is a new wait.
    package mutating func forgetWait() { (waitStart, isLongWait) = (nil, false) }

    /// An agent's time has run out.
    package mutating func noteMiss(by agent: AgentID) {
        missedBy.removeAll { $0 == agent }
        if missedBy.count == Self.maxMisses { missedBy.removeFirst() }
        missedBy.append(agent)
    }

    /// Moves every time that lies after a reading, or its log time, back to it.
    package mutating func cap(at reading: Int64, _ time: LogTime) {
        pausedStart = pausedStart.map { min($0, time) }
        start = min(start, reading)
        openStart = openStart.map { min($0, reading) }
        warnedAt = warnedAt.map { min($0, reading) }
        waitStart = waitStart.map { min($0, reading) }
    }
}

extension ReassignmentTimer: Coded {
    private struct Flags: OptionSet {
        let rawValue: UInt64
        static let openStart = Flags(rawValue: 1)
        static let warnedAt = Flags(rawValue: 2)
        static let missedBy = Flags(rawValue: 4)
        static let expired = Flags(rawValue: 8)
        static let awaitsFirstReply = Flags(rawValue: 16)
        static let onHold = Flags(rawValue: 32)
        static let outOfMoves = Flags(rawValue: 64)
        static let needsPresentAgent = Flags(rawValue: 128)
        static let pausedStart = Flags(rawValue: 256)
        static let waitStart = Flags(rawValue: 512)
        static let reminder = Flags(rawValue: 1024)
        static let quiet = Flags(rawValue: 2048)
        static let longWait = Flags(rawValue: 4096)
    }

    private var flags: Flags {
        var flags: Flags = []
        if openStart != nil { flags.insert(.openStart) }
        if warnedAt != nil { flags.insert(.warnedAt) }
        if !$missedBy.isEmpty { flags.insert(.missedBy) }
        if expired != nil { flags.insert(.expired) }
        if awaitsFirstReply { flags.insert(.awaitsFirstReply) }
        if isOnHold { flags.insert(.onHold) }
        if isOutOfMoves { flags.insert(.outOfMoves) }
        if needsPresentAgent { flags.insert(.needsPresentAgent) }
        if pausedStart != nil { flags.insert(.pausedStart) }
        if waitStart != nil { flags.insert(.waitStart) }
        if isReminder { flags.insert(.reminder) }
        if isQuiet { flags.insert(.quiet) }
        if isLongWait { flags.insert(.longWait) }
        return flags
    }

    package func encode(into writer: inout ByteWriter) {
        let flags = flags
        writer.varint(flags.rawValue)
        writer.zigzag(start)
        guard !flags.isEmpty else { return }
        if let openStart { writer.zigzag(openStart) }
        if let warnedAt { writer.zigzag(warnedAt) }
        if !$missedBy.isEmpty { writer.put(missedBy) }
        if let expired { writer.put(expired) }
        if let pausedStart { writer.put(pausedStart) }
        if let waitStart { writer.zigzag(waitStart &- start) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let offset = reader.offset
        let found = Flags(rawValue: try reader.varint())
        start = try reader.zigzag()
        if found.contains(.openStart) { openStart = try reader.zigzag() }
        if found.contains(.warnedAt) { warnedAt = try reader.zigzag() }
        if found.contains(.missedBy) { missedBy = try reader.take() }
        if found.contains(.expired) { expired = try reader.takeCase() as HistoryItem.Neglect }
        if found.contains(.pausedStart) { pausedStart = try LogTime(from: &reader) }
        if found.contains(.waitStart) { waitStart = start &+ (try reader.zigzag()) }
        (isReminder, isQuiet) = (found.contains(.reminder), found.contains(.quiet))
        isLongWait = found.contains(.longWait)
        awaitsFirstReply = found.contains(.awaitsFirstReply)
        isOnHold = found.contains(.onHold)
        isOutOfMoves = found.contains(.outOfMoves)
        needsPresentAgent = found.contains(.needsPresentAgent)
        guard found == flags else { throw WireError(.badValue("timer"), offset: offset) }
    }
}

extension Session {
    /// Whether it needs a person even if it is answered.
    package var awaitsPerson: Bool { awaitsColleague || timer.isReminder }

    /// It is about to need a person. If it needs nobody now, that begins a wait.
    package mutating func willAwaitPerson() {
        if isAnswered, !awaitsPerson { timer.forgetWait() }
    }

    /// It waits for a person until its agent has opened it.
    package mutating func becomeReminder() {
        willAwaitPerson()
        timer.isReminder = true
    }

    /// Whether its customer waits for the team, and the team could answer them.
    package var waitsForTeam: Bool {
        (state == .assigned || state == .unassigned) && (!isAnswered || awaitsPerson) && !isSnoozed
            && !isOutOfReach
    }

    /// Whether its customer waits for its agent, and the agent could answer them.
    package var waitsForAgent: Bool { state == .assigned && waitsForTeam }

    /// Whether a snooze has ended, and the session's agent has not opened it since.
    public var isReminder: Bool { timer.isReminder }

    /// Whether the first-reply timer applies. The other two fields say so in rows of level 6.
    package var awaitsFirstReply: Bool {
        timer.awaitsFirstReply || replyDue != nil || isReplyPaused
    }
}

extension HistoryItem.Neglect {
    /// The cause of the decision that follows. Causes are a released list, so limits share them.
    package var cause: Decision.Cause {
        switch self {
        case .unanswered, .overdue: .unanswered
        case .gone, .away, .idle: .gone
        case .unopened: .unopened
        }
    }
}
