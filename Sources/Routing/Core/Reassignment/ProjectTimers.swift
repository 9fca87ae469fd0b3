import Assignment
import Wire

/// The reassignment timers of one project. The clock and the attendances have rows of their own,
/// and the rest is an index of the sessions.
///
/// A timer stores only its start. A change of presence or of the settings therefore moves the
/// deadlines of any number of sessions without visiting them.
struct ProjectTimers: Equatable, Sendable {
    /// The next thing that is due among one agent's sessions.
    struct Step {
        var time: LogTime
        var action: TimerPolicy.Action
        var session: SessionID
    }

    /// One timer of one session. Those of the same `group` run out in their order.
    private struct Running: Comparable, Sendable {
        var timer: TimerPolicy.Timer
        var isAlerted: Bool
        var start: Int64
        /// `ReassignmentTimer.pausedStart`, or 0.
        var pausedStart: LogTime
        var session: SessionID

        var group: UInt8 { timer.rawValue * 2 + (isAlerted ? 1 : 0) }

        /// Sorts after every timer of this one's group, and before the next group.
        var groupEnd: Running {
            var end = self
            end.start = .max
            return end
        }

        /// Sorts before every timer of this one's group, and after the previous group.
        var groupStart: Running {
            var first = self
            first.start = .min
            return first
        }

        static func < (a: Running, b: Running) -> Bool {
            if a.group != b.group { return a.group < b.group }
            if a.start != b.start { return a.start < b.start }
            if a.pausedStart != b.pausedStart { return a.pausedStart < b.pausedStart }
            return a.session < b.session
        }
    }

    /// What the index knows about a session. Every waiting customer has an entry, so it holds only
    /// the parts from which `forEachTimer` builds the timers.
    private struct Entry: Equatable, Sendable {
        var agent: AgentID
        var pausedStart: LogTime
        /// The start of the timers for a reply.
        var start: Int64
        var absenceStart: Int64 = 0
        var openStart: Int64 = 0
        /// Nil unless the customer waits or the session is on hold.
        var absence: TimerPolicy.Timer?
        /// For the absence and the timers for a reply.
        var isAlerted = false
        var hasFirstReply = false
        var hasOverdue = false
        var hasOpening = false
        var isOpeningAlerted = false
    }

    /// A session's place and kind in `late`. Few have one, and it would make entries slow to copy.
    private struct Late: Equatable, Sendable {
        var place: QueuePlace
        var kind: WaitingQueue.Kind

        init?(_ session: borrowing Session) {
            guard session.timer.expired != nil, session.waitsForAgent, let agent = session.owner
            else { return nil }
            place = session.queuePlace
            kind = WaitingQueue.Kind(
                excluded: [agent], pool: session.pool, needsPresentAgent: true,
                terms: WaitingQueue.Terms(of: session))
        }
    }

    var clock = TimerClock()
    /// A member without an entry is `Attendance.unseen`.
    var attendances: [AgentID: Attendance] = [:]
    /// The assigned sessions whose time is up, and which move as soon as a colleague is free.
    private(set) var late = WaitingQueue()
    private var lateEntries: [SessionID: Late] = [:]
    private var entries = ShardedDictionary<SessionID, Entry>()
    /// No set is empty.
    private var running: [AgentID: OrderedSet<Running>] = [:]

    func attendance(of agent: AgentID) -> Attendance { attendances[agent] ?? .unseen }

    /// The agents who have timers, in no order.
    var agents: [AgentID] { Array(running.keys) }

    func hasTimers(_ agent: AgentID) -> Bool { running[agent] != nil }

    /// Whether an agent has been warned about one of their sessions.
    func isWarned(_ agent: AgentID) -> Bool {
        let first = Running(
            timer: .warned, isAlerted: false, start: .min, pausedStart: LogTime(milliseconds: 0),
            session: SessionID(0))
        return running[agent]?.firstNotBefore(first)?.timer == .warned
    }

    /// The latest reading at which a timer, an absence or the clock itself began.
    var newestReading: Int64 {
        var newest = max(clock.time.elapsed, clock.absenceStart)
        for each in attendances.values {
            newest = max(newest, each.absentSince ?? 0, each.offlineSince ?? 0)
        }
        for timers in running.values {
            var next = timers.first
            while let end = next?.groupEnd {
                newest = max(newest, timers.descending(before: end, limit: 1)[0].start)
                next = timers.firstNotBefore(end)
            }
        }
        return newest
    }

    /// Indexes a session that has changed. Returns the agents whose timers it had and has, if that
    /// may change their next steps.
    mutating func update(_ session: borrowing Session) -> (old: AgentID?, new: AgentID?) {
        if session.timer.expired != nil || !lateEntries.isEmpty { updateLate(session) }
        let (old, new) = (entries[session.id], Self.entry(of: session))
        guard old != new else { return (nil, nil) }
        let oldAgent = agentIfFirst(old, session.id)
        if let old {
            Self.forEachTimer(of: old, session.id) { running[old.agent]!.remove($0) }
            if running[old.agent]!.isEmpty { running[old.agent] = nil }
        }
        entries[session.id] = new
        if let new {
            Self.forEachTimer(of: new, session.id) {
                running[new.agent, default: OrderedSet()].insert($0)
            }
        }
        return (oldAgent, agentIfFirst(new, session.id))
    }

    private mutating func updateLate(_ session: borrowing Session) {
        let (old, new) = (lateEntries[session.id], Late(session))
        guard old != new else { return }
        if let old { late.remove(old.place, old.kind) }
        lateEntries[session.id] = new
        if let new { late.insert(new.place, new.kind) }
    }

    /// An indexed entry's agent, if one of its timers is the first of its group. The others have no
    /// effect on the agent's next step.
    private func agentIfFirst(_ entry: Entry?, _ id: SessionID) -> AgentID? {
        guard let entry, let timers = running[entry.agent] else { return nil }
        var isFirst = false
        Self.forEachTimer(of: entry, id) {
            isFirst = isFirst || timers.firstNotBefore($0.groupStart) == $0
        }
        return isFirst ? entry.agent : nil
    }

    /// Whether a session that is in `late` stays there, but now waits for other colleagues.
    func isRedirected(_ session: borrowing Session) -> Bool {
        guard let old = lateEntries[session.id], let new = Late(session) else { return false }
        return old.kind != new.kind
    }

    /// Whether the index agrees with a session. For tests.
    func isCurrent(for session: Session) -> Bool {
        entries[session.id] == Self.entry(of: session) && lateEntries[session.id] == Late(session)
    }

    /// The step that is due first among an agent's sessions if nothing changes.
    func nextStep(of agent: AgentID, _ policy: TimerPolicy, _ engagement: Engagement) -> Step? {
        guard let timers = running[agent] else { return nil }
        let attendance = attendance(of: agent)
        var first: Step?
        var next = timers.first
        while let timer = next {
            let countdown = policy.countdown(
                of: timer.timer, from: timer.start, attendance, engagement)
            if let countdown, let step = step(of: timer, countdown),
                first.map({ step.time < $0.time }) ?? true
            {
                first = step
            }
            next = timers.firstNotBefore(timer.groupEnd)
        }
        return first
    }

    private func step(of timer: Running, _ countdown: TimerPolicy.Countdown) -> Step? {
        var action = countdown.action
        var time =
            action == .resume ? LogTime(milliseconds: 0) : clock.time.moment(of: countdown.due)
        // With nobody present nothing can move, but managers must still learn of it in time.
        if time == nil {
            (action, time) = (
                .alert, clock.unstaffedEnd(of: countdown, pausedStart: timer.pausedStart)
            )
        }
        guard let time, action != .alert || !timer.isAlerted else { return nil }
        return Step(time: time, action: action, session: timer.session)
    }

    private static func entry(of session: borrowing Session) -> Entry? {
        let waits = session.waitsForAgent
        guard let agent = session.owner,
            waits || session.timer.openStart != nil || session.timer.isOnHold
        else { return nil }
        var entry = Entry(
            agent: agent, pausedStart: session.timer.pausedStart ?? LogTime(milliseconds: 0),
            start: session.timer.start)
        if let start = session.timer.openStart {
            (entry.hasOpening, entry.openStart) = (true, start)
            entry.isOpeningAlerted = session.isAlerted
        }
        guard waits || session.timer.isOnHold else { return entry }
        // The agent's return ends a hold also while nobody waits, but then no alert is due.
        entry.isAlerted = session.isAlerted || !waits
        entry.absenceStart = session.timer.warnedAt ?? session.timer.start
        entry.absence =
            session.timer.isOnHold ? .onHold : session.timer.warnedAt == nil ? .absence : .warned
        if waits, session.timer.expired == nil, !session.timer.isOutOfMoves {
            entry.hasFirstReply =
                session.awaitsFirstReply && !session.timer.isOnHold
                && !(session.isAnswered && session.isReminder)
            entry.hasOverdue = session.isOverdue
        }
        return entry
    }

    private static func forEachTimer(of entry: Entry, _ id: SessionID, _ body: (Running) -> Void) {
        var timer = Running(
            timer: .unopened, isAlerted: entry.isOpeningAlerted, start: entry.openStart,
            pausedStart: entry.pausedStart, session: id)
        if entry.hasOpening { body(timer) }
        guard let absence = entry.absence else { return }
        (timer.timer, timer.isAlerted, timer.start) = (absence, entry.isAlerted, entry.absenceStart)
        body(timer)
        (timer.timer, timer.start) = (.firstReply, entry.start)
        if entry.hasFirstReply { body(timer) }
        timer.timer = .overdue
        if entry.hasOverdue { body(timer) }
    }
}
