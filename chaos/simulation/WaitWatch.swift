import Raft
import Replica
import Routing
import Wire

/// What the timers did in a run, so that tests can tell that `WaitWatch` had work.
public struct WaitCounts: Sendable {
    /// The sessions that were taken from their agents, by the limit that ran out.
    public var moves: [HistoryItem.Neglect: Int] = [:]
    /// The alerts to managers.
    public var alerts = 0
    /// The assignment records that were compared.
    public var records = 0
    /// The customers of a project with untouched settings who were listed after a whole hour.
    public var longWaits = 0
}

/// Checks after every committed command that a customer who has waited
/// too long for one agent moves to another, and not sooner:
///
/// - Each agent gets the full time, and one who is away or idle is warned first.
/// - An agent becomes idle when they have done nothing for that time, and not sooner.
/// - When the time is up, the session moves if a colleague is free. Otherwise managers are alerted.
/// - It goes to no absent agent, and to one who has missed it only if nobody else is free.
/// - A person's choice of an absent agent holds until the customer writes again, or the reply
///   target moves the session.
///
/// It applies the log to a state of its own, and keeps its own clock of the time for which the team
/// was staffed. The workload has one project.
struct WaitWatch {
    /// One agent's time with a session. All times are readings of `clock`.
    private struct Tenure {
        let agent: AgentID
        let version: UInt64
        let since: Int64
        var needsFirstReply: Bool
        var isOnHold: Bool
        /// When the customer began to wait for this agent; nil while they do not.
        var waitStart: Int64?
        /// Whether the agent was offline then, so that their time may have begun earlier.
        var beganOffline = false
        /// The latest event that may have restarted the agent's time, and its log time.
        var lastStart: (reading: Int64, time: LogTime)
        var warnedAt: Int64?
        /// Whether the session was answered after its last change.
        var wasAnswered = false
        /// Whether a limit for replies may have run out when no move was left.
        var mayBeOutOfMoves = false
    }

    /// What happened since a customer's last answer.
    private struct Wait {
        var missedBy: Set<AgentID> = []
        /// Agents whose time was up when a person moved the session. A miss in that same entry
        /// leaves no trace.
        var mayHaveMissed: Set<AgentID> = []
        var moves: UInt32 = 0
        /// Whether a timer put the session into the queue.
        var isRequeued = false
        /// Whether the session was left unopened after the last answer. That is a miss, although
        /// the customer does not wait yet.
        var isAhead = false
    }

    private struct Absence {
        let since: Int64
        var offlineSince: Int64?
        /// The earliest reading from which the agent may have done nothing.
        var inactiveSince: Int64
        /// The end of idleness, when the agent may have been back for a moment within one entry.
        var lastIdle: Int64?
        var isIdle = false
    }

    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    private var index: Int64 = 0
    private var clock: Int64 = 0
    private var isStaffed = false
    private var staffedSince: Int64 = 0
    /// Since when the project has been open without anybody present.
    private var unstaffedSince: LogTime?
    /// The latest change of leader, settings or log time, after which timers may need longer.
    private var lastDelay: (reading: Int64, time: LogTime) = (0, LogTime(milliseconds: 0))
    /// Timers that began before log time was set back have lost their start.
    private var lastReset: Int64 = -1
    private var settings: ProjectSettings?
    private var absences: [AgentID: Absence] = [:]
    private var tenures: [SessionID: Tenure] = [:]
    private var waits: [SessionID: Wait] = [:]
    private var records = RecordWatch()
    private var activity = ActivityWatch()
    private var promise = PromiseWatch()
    private(set) var leads = LeadWatch()
    private(set) var counts = WaitCounts()

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        index = Int64(entry.index.rawValue)
        var applied = Applied()
        let (epoch, level, earlier) = (state.routing.epoch, state.routing.level, time)
        let (command, outcome): (Command, Outcome)
        let items: [NewItem]
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
            items = try applied.newItems(at: entry.index)
        } catch {
            throw Violation("entry \(entry.index) or one of its rows is unreadable: \(error)")
        }
        if isStaffed { clock += max(0, time.milliseconds - earlier.milliseconds) }
        do throws(Violation) {
            counts.records += try records.follow(items, of: command, in: state.routing)
            try leads.follow(items, applied, in: state.routing)
            guard let project = state.routing.projects.first(where: { !$0.members.isEmpty })
            else { return }
            if command == .resetTime { (lastReset, unstaffedSince) = (clock, nil) }
            if state.routing.epoch != epoch || command == .resetTime || settings != project.settings
                || state.routing.level != level
            {
                lastDelay = (clock, time)
            }
            try activity.checkIdleAgents(
                of: project, [settings ?? project.settings, project.settings], in: state.routing,
                at: time)
            activity.follow(command, outcome, applied, at: time, reading: clock)
            try judge(items, in: project, applied)
            activity.endEntry()
            counts.longWaits += try promise.follow(items, of: project, in: state.routing, at: time)
        } catch {
            throw Violation("at \(entry.index) \(error)")
        }
    }

    private mutating func judge(_ items: [NewItem], in project: Project, _ applied: Applied)
        throws(Violation)
    {
        let (before, earlierSettings) = (absences, settings ?? project.settings)
        let isFirst = settings == nil
        settings = project.settings
        observePresence(in: project)
        for agent in project.members.map(\.agent) where isFirst {
            for id in state.routing.openSessions(of: agent) { observe(id, items, earlierSettings) }
        }
        for new in items {
            try follow(new, among: items, before, [earlierSettings, project.settings])
        }
        for case .sessionChanged(let id) in applied.events {
            observe(id, items, earlierSettings)
        }
        for (id, tenure) in tenures where tenure.isOnHold && absences[tenure.agent] == nil {
            (tenures[id]!.isOnHold, tenures[id]!.lastStart) = (false, (clock, time))
        }
        // An entry does a limited amount of work, and leaves the rest to the next one.
        guard state.routing.nextDeadline.map({ time < $0 }) ?? true else { return }
        for id in tenures.keys.sorted() { try checkWait(of: id, project.settings) }
    }

    // MARK: What an outsider sees

    private mutating func observePresence(in project: Project) {
        var (isPresent, isHeld) = (false, false)
        for agent in project.members.map(\.agent) {
            let availability = state.routing.availability(of: agent, in: project.id, at: time)!
            let presence = state.routing.presence(of: agent, in: project.id, at: time)
            let past = LogTime(milliseconds: 0)
            isHeld = availability.heldUntil != nil
            if presence == .receiving
                || state.routing.phoneUntil(of: agent, in: project.id, at: past) != nil
            {
                absences[agent] = nil
                if availability.candidate.reasons.isDisjoint(with: .rules) { isPresent = true }
                continue
            }
            let inactiveSince =
                state.routing.level >= .eighth ? activity.lastSure(of: agent) : clock
            var absence = absences[agent] ?? Absence(since: clock, inactiveSince: inactiveSince)
            absence.offlineSince = presence == .offline ? absence.offlineSince ?? clock : nil
            if absence.isIdle, presence != .idle { absence.lastIdle = clock }
            absence.isIdle = presence == .idle
            absences[agent] = absence
        }
        if !isStaffed { staffedSince = clock }
        isStaffed = isPresent && !isHeld
        let isOpen = state.routing.openTimes(of: project.id)?.isOpen(at: time) ?? true
        unstaffedSince = !isPresent && isOpen ? unstaffedSince ?? time : nil
    }

    /// Whether the customer wrote, edited a message or asked for a person in this entry. Some of
    /// these leave no item in the history.
    private func hasWritten(_ id: SessionID) -> Bool {
        state.routing.session(id)?.writtenIndex == index
    }

    /// A session has changed.
    private mutating func observe(_ id: SessionID, _ items: [NewItem], _ earlier: ProjectSettings) {
        let session = state.routing.session(id)
        if session?.hasEnded ?? true { waits[id] = nil }
        guard let session, let agent = session.owner else { return tenures[id] = nil }
        let own = items.filter { $0.session == id }.map(\.item)
        let assignment = own.lastIndex { $0.assignee != nil }
        if tenures[id]?.version != session.version {
            let isByHand = assignment.map { own[$0].decision?.way == .named } ?? session.isByHand
            // An answer that fails in this entry may have stood at the assignment.
            let isTimed =
                assignment != nil && session.answer == nil
                && [earlier, settings].allSatisfy { $0?.timers.firstReplyMilliseconds != nil }
            tenures[id] = Tenure(
                agent: agent, version: session.version, since: clock,
                needsFirstReply: isTimed && !isByHand,
                isOnHold: assignment != nil && isByHand && absences[agent] != nil,
                lastStart: (clock, time))
        }
        var tenure = tenures[id]!
        // Within one entry, the assignment may have come last.
        if hasWritten(id) { tenure.isOnHold = assignment != nil && session.timer.isOnHold }
        for item in own[(assignment.map { $0 + 1 } ?? 0)...] {
            guard item.mayRestartWait else { continue }
            (tenure.lastStart, tenure.isOnHold) = (
                (clock, time), tenure.isOnHold && session.timer.isOnHold
            )
        }
        if session.isAnswered { tenure.needsFirstReply = false }
        if session.isAnswered, !session.timer.isOnHold { tenure.isOnHold = false }
        if !session.isAnswered {
            waits[id]?.isAhead = false
        } else if !session.awaitsPerson, waits[id]?.isAhead != true {
            waits[id] = nil
        }
        if session.timer.expired != nil || session.timer.isOutOfMoves {
            waits[id, default: Wait()].missedBy.insert(agent)
        }
        let isWaiting =
            (session.unansweredSince != nil || session.awaitsPerson) && !session.isSnoozed
            && !session.isOutOfReach
        if isWaiting, tenure.waitStart == nil {
            (tenure.waitStart, tenure.lastStart) = (clock, (clock, time))
            tenure.beganOffline = absences[agent]?.offlineSince != nil
        } else if session.isAnswered || tenure.wasAnswered {
            // In a session that awaits a colleague, the time restarts if the customer writes or the
            // answer fails.
            tenure.lastStart = (clock, time)
        }
        tenure.wasAnswered = session.isAnswered
        if session.awaitsPerson, session.unread == 1 { tenure.lastStart = (clock, time) }
        if !isWaiting { tenure.waitStart = nil }
        tenure.warnedAt = session.timer.warnedAt == nil ? nil : tenure.warnedAt ?? clock
        tenures[id] = tenure
    }

    // MARK: No move comes too soon, or goes to the wrong agent

    private mutating func follow(
        _ new: NewItem, among items: [NewItem], _ before: [AgentID: Absence],
        _ settings: [ProjectSettings]
    ) throws(Violation) {
        let (id, item) = (new.session, new.item)
        if case .alerted = item.what { counts.alerts += 1 }
        if item.endsWait { waits[id] = nil }
        if item.resetsMoves { waits[id]?.moves = 0 }
        guard let decision = item.decision else { return }
        var wait = waits[id] ?? Wait()
        defer { waits[id] = wait }
        if let tenure = tenures[id], Self.isReplyTimeUp(after: clock - tenure.since, settings) {
            wait.mayHaveMissed.insert(tenure.agent)
        }
        let hasWoken =
            state.routing.level < .eighth && items.contains { $0.session == id && $0.item.isWaking }
        if case .rerouted(let agent, let reason) = item.what, !(reason == .gone && hasWoken) {
            counts.moves[reason, default: 0] += 1
            (wait.isRequeued, _) = (true, wait.missedBy.insert(agent))
            if reason == .unopened { wait.isAhead = state.routing.session(id)?.isAnswered == true }
            if let tenure = tenures[id], tenure.agent == agent {
                guard !tenure.isOnHold || hasWritten(id) || [.unopened, .overdue].contains(reason)
                else {
                    throw Violation("session \(id) moves although a person chose its absent agent")
                }
                // An idle agent can return in the entry whose timers have found them idle.
                let idle = Absence(since: clock, inactiveSince: activity.lastSure(of: agent))
                let absence = before[agent] ?? absences[agent] ?? (reason == .idle ? idle : nil)
                try checkTime(of: id, tenure, reason, absence, settings)
            }
            if reason.cause == .unanswered { wait.moves += 1 }
            guard
                settings.contains(where: { wait.moves <= $0.timers.firstReplyMoves })
                    || reason.cause != .unanswered
            else { throw Violation("session \(id) moves more often than the project allows") }
        }
        guard let chosen = decision.chosen else { return }
        defer { wait.isRequeued = false }
        guard decision.way != .named else { return }
        if wait.isRequeued, decision.way == .offline {
            throw Violation(
                "session \(id) goes from one absent agent to \(chosen), who is absent too")
        }
        let tried = wait.missedBy.union(wait.mayHaveMissed)
        let untried = decision.candidates.first {
            ($0.reasons.isEmpty || $0.reasons.isFreeOnPhone) && !tried.contains($0.agent)
        }
        if wait.missedBy.contains(chosen), let untried {
            throw Violation("session \(id) returns to \(chosen), although \(untried.agent) is free")
        }
    }

    private static func isReplyTimeUp(after elapsed: Int64, _ settings: [ProjectSettings]) -> Bool {
        settings.contains { each in
            let target = each.reassignOverdue ? each.replyTargetMilliseconds : nil
            return [each.timers.firstReplyMilliseconds, target].contains { $0 ?? .max <= elapsed }
        }
    }

    private func checkTime(
        of id: SessionID, _ tenure: Tenure, _ reason: HistoryItem.Neglect, _ absence: Absence?,
        _ settings: [ProjectSettings]
    ) throws(Violation) {
        var start = tenure.since
        let limits: [Int64]
        switch reason {
        case .unanswered:
            start = tenure.waitStart ?? start
            limits = settings.compactMap(\.timers.firstReplyMilliseconds)
        case .overdue:
            if !tenure.beganOffline { start = tenure.waitStart ?? start }
            limits = settings.filter(\.reassignOverdue).compactMap(\.replyTargetMilliseconds)
        case .unopened: limits = settings.compactMap(\.phoneOpenMilliseconds)
        case .gone, .away, .idle:
            guard let absence, reason == .gone || tenure.warnedAt != nil else {
                throw Violation("session \(id) is taken from an agent who is present or not warned")
            }
            // The time of an idle agent goes on counting when they leave.
            start = max(start, absence.inactiveSince)
            if reason != .gone, !tenure.beganOffline { start = max(start, tenure.waitStart ?? 0) }
            limits = settings.filter { reason == .gone || $0.reassignWhenAway }
                .compactMap(\.timers.goneMilliseconds)
        }
        // A limit that was raised does not restart a timer that had run out, or a warning.
        let isChanged = start <= max(lastReset, lastDelay.reading)
        guard let limit = limits.min(), isChanged || clock - start >= limit else {
            throw Violation("session \(id) moves as \(reason) after only \(clock - start) ms")
        }
    }

    // MARK: No customer waits too long

    private mutating func checkWait(of id: SessionID, _ settings: ProjectSettings) throws(Violation)
    {
        let tenure = tenures[id]!
        guard tenure.waitStart != nil else { return }
        let start = max(tenure.lastStart.reading, lastDelay.reading)
        let problem: String?
        if let unstaffedSince {
            let since = max(unstaffedSince, tenure.lastStart.time, lastDelay.time)
            guard let limit = settings.timers.goneMilliseconds, absences[tenure.agent] != nil,
                since.adding(milliseconds: limit) <= time
            else { return }
            problem = state.routing.session(id)!.isAlerted ? nil : "nobody is there or alerted"
        } else {
            guard isStaffed else { return }
            problem =
                absenceProblem(id, tenure, since: start, settings)
                ?? replyProblem(id, since: start, settings)
        }
        if let problem {
            throw Violation("session \(id) waits for \(tenure.agent), but \(problem)")
        }
    }

    private func absenceProblem(
        _ id: SessionID, _ tenure: Tenure, since start: Int64, _ settings: ProjectSettings
    ) -> String? {
        guard let limit = settings.timers.goneMilliseconds else { return nil }
        guard let absence = absences[tenure.agent] else {
            let past = LogTime(milliseconds: 0)
            let since = max(start, staffedSince, activity.lastPossible(of: tenure.agent))
            let isIdle =
                state.routing.level >= .eighth && clock - max(since, tenure.warnedAt ?? 0) >= limit
                && state.routing.phoneUntil(of: tenure.agent, at: past) == nil
            return isIdle ? "they have done nothing, and still count as present" : nil
        }
        let left = settings.reassignWhenAway ? nil : absence.offlineSince
        let waited = clock - max(start, left ?? absence.lastIdle ?? absence.since)
        let session = { [state] in state.routing.session(id)! }
        if tenure.isOnHold || (absence.offlineSince == nil && !settings.reassignWhenAway) {
            return waited >= limit && !session().isAlerted ? "no manager is alerted" : nil
        }
        if absence.offlineSince != nil, tenure.warnedAt == nil || !settings.reassignWhenAway {
            return waited >= limit ? "they are offline" : nil
        }
        guard let warnedAt = tenure.warnedAt else {
            return waited >= limit / 2 ? "they are away and not warned" : nil
        }
        return clock - max(start, warnedAt) >= limit - limit / 2 ? "they are away" : nil
    }

    private mutating func replyProblem(
        _ id: SessionID, since start: Int64, _ settings: ProjectSettings
    )
        -> String?
    {
        let tenure = tenures[id]!
        if waits[id]?.moves ?? 0 >= settings.timers.firstReplyMoves {
            tenures[id]!.mayBeOutOfMoves = true
        }
        let firstReply =
            tenure.needsFirstReply && !tenure.isOnHold
            ? settings.timers.firstReplyMilliseconds : nil
        let target = settings.reassignOverdue ? settings.replyTargetMilliseconds : nil
        let isLate = [firstReply, target].map { limit in limit.map { clock - start >= $0 } ?? false
        }
        guard isLate.contains(true), let session = state.routing.session(id),
            isLate[0] || session.isOverdue
        else { return nil }
        guard session.isAlerted else { return "they have not replied, and no manager is alerted" }
        let way = state.routing.question(id, at: time)!.way
        let isFree = way != .none && way != .offline && !settings.claimOnly
        return isFree && !tenures[id]!.mayBeOutOfMoves
            ? "they have not replied, and a colleague is free" : nil
    }
}

extension HistoryItem {
    fileprivate var isWaking: Bool { if case .woke = what { true } else { false } }

    /// Whether it can end a wait and begin the next within one entry.
    fileprivate var mayRestartWait: Bool {
        switch what {
        case .woke, .blocked, .unreachable, .outbound, .staff, .messagesDeleted: true
        default: false  // A further message restarts nothing.
        }
    }

    fileprivate var endsWait: Bool {
        switch what {
        case .outbound(let message): message.agent != .automatic && message.noticeSender == nil
        case .staff(let message): message.isAnswer
        case .completed, .autoCompleted, .returnedToBot: true
        default: false  // `observe` sees the other ends.
        }
    }

    /// Whether a person has moved the session.
    fileprivate var resetsMoves: Bool {
        switch what {
        case .gaveBack, .transferred, .transferredToPool: true
        default: decision?.way == .named
        }
    }
}
