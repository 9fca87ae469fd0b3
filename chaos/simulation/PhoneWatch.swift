import Raft
import Replica
import Routing
import Wire

/// What happened on phones in a run, so that tests can tell that it exercised them.
public struct PhoneCounts: Equatable, Sendable {
    /// Sessions that were assigned to an agent on their phone.
    public var assigned = 0
    /// Those that the agent opened.
    public var opened = 0
    /// Those that were routed again because the agent did not.
    public var missed = 0
    /// Sessions that got their deadline because the page to which they were assigned was lost.
    public var lost = 0
}

/// Checks after every committed command that a phone gets a session only within the chosen period
/// and after all consoles, and loses it only at its deadline and only if it was not opened. A
/// session that no page confirmed gets a deadline when the last page is gone, and the
/// agent's devices are notified when the period ends.
///
/// It applies the log to a state of its own.
struct PhoneWatch {
    /// The time to open a session that the workload sets. Settings saved from a stale view can
    /// bring the longer default back.
    static let openMilliseconds: Int64 = 200
    /// The most unconfirmed sessions of one agent that are promised a deadline.
    private static let maxUnconfirmed = 100

    private struct Tenure {
        let agent: AgentID
        /// When it was assigned, or when its page was lost.
        var since: LogTime
        var isOpened = false
        /// Whether the router counted on a visible page.
        var isAtConsole = false
    }

    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    /// When log time was set back.
    private var restartedAt = LogTime(milliseconds: 0)
    /// The end of the period that each agent last chose.
    private var chosenEnds: [AgentID: LogTime] = [:]
    /// The last assignment of each session.
    private var tenures: [SessionID: Tenure] = [:]
    /// The index of each assignment to a visible page of an agent with a period, until the page
    /// may have confirmed it.
    private var unconfirmed: [SessionID: LogIndex] = [:]
    /// The deadline of each unopened session that has been checked against its project's setting.
    private var checkedDeadlines: [SessionID: LogTime] = [:]
    private(set) var counts = PhoneCounts()

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        let before = state.routing
        let (command, outcome): (Command, Outcome)
        let items: [NewItem]
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
            items = try applied.newItems(at: entry.index)
        } catch {
            throw Violation("entry \(entry.index) is unreadable: \(error)")
        }
        var phone: PhoneCommand?
        if case .done = outcome { phone = command.asPhone }
        // Deadlines fire before the command, when the earlier period still holds.
        let earlierEnds = chosenEnds
        if case .setAvailable(let agent, let seconds)? = phone {
            chosenEnds[agent] = time.adding(milliseconds: Int64(seconds) * 1000)
        }
        for new in items {
            guard let decision = new.item.decision else { continue }
            try check(new.item, of: new.session, earlierEnds)
            noteConsole(of: new.session, decision, before, command, at: entry.index)
        }
        try checkUnconfirmed(after: command, at: entry.index)
        if case .opened(let id, let agent)? = phone, tenures[id]?.agent == agent,
            tenures[id]?.since ?? time < time
        {
            tenures[id]!.isOpened = true
            counts.opened += 1
        }
        if command == .resetTime { (restartedAt, tenures, checkedDeadlines) = (time, [:], [:]) }
        for agent in chosenEnds.keys.sorted() {
            try checkUnopened(of: agent, at: entry.index)
            try checkEnd(of: agent, before, at: entry.index)
        }
    }

    private mutating func noteConsole(
        of id: SessionID, _ decision: Decision, _ before: RoutingState, _ command: Command,
        at index: LogIndex
    ) {
        unconfirmed[id] = nil
        let after = state.routing
        guard let agent = decision.chosen, decision.way != .named,
            before.hasVisiblePage(agent) || after.hasVisiblePage(agent)
        else { return }
        tenures[id]!.isAtConsole = true
        // The period may have ended and begun again within this entry.
        if case .setAvailable? = command.asPhone { return }
        guard let project = after.session(id)?.project,
            before.phoneUntil(of: agent, in: project, at: time) != nil,
            after.phoneUntil(of: agent, in: project, at: time) != nil,
            after.openSessions(of: agent).count < Self.maxUnconfirmed
        else { return }
        unconfirmed[id] = index
    }

    private mutating func checkUnconfirmed(
        after command: Command, at index: LogIndex
    ) throws(Violation) {
        for id in unconfirmed.keys.sorted() {
            let assignedAt = unconfirmed.removeValue(forKey: id)!
            guard let agent = tenures[id]?.agent, let session = state.routing.session(id),
                session.owner == agent
            else { continue }
            if state.routing.opening(of: session).isAwaited {
                tenures[id]!.since = time
                if assignedAt < index { counts.lost += 1 }
            } else if command.actor != agent, !command.mayConfirm(assignedAt, by: agent) {
                guard state.routing.hasVisiblePage(agent) else {
                    throw Violation("at \(index) session \(id) has neither a page nor a deadline")
                }
                unconfirmed[id] = assignedAt
            }
        }
    }

    private func checkEnd(of agent: AgentID, _ before: RoutingState, at index: LogIndex)
        throws(Violation)
    {
        // At this time, a period counts until the entry that ends it.
        let (after, past) = (state.routing, LogTime(milliseconds: 0))
        guard before.phoneUntil(of: agent, at: past) != nil,
            after.phoneUntil(of: agent, at: past) == nil,
            !before.hasVisiblePage(agent), !after.hasVisiblePage(agent)
        else { return }
        for device in before.pushDevices(of: agent) where after.pushDevice(device.id) != nil {
            let waiting = after.pushQueue(of: device.id).notices
            guard waiting.count < PushQueue.Limits.notices else { continue }
            guard waiting.contains(where: { $0.kind.isPhoneEnd && $0.at == time }) else {
                throw Violation("at \(index) device \(device.id) misses the end of a period")
            }
        }
    }

    private mutating func check(
        _ item: HistoryItem, of session: SessionID, _ earlierEnds: [AgentID: LogTime]
    ) throws(Violation) {
        let decision = item.decision!
        if case .rerouted(let agent, .unopened) = item.what, let tenure = tenures[session] {
            let due = max(tenure.since, restartedAt).adding(milliseconds: Self.openMilliseconds)
            guard !tenure.isOpened, due <= time, decision.chosen != agent else {
                throw Violation("at \(item.index) session \(session) is wrongly taken as unopened")
            }
            counts.missed += 1
        }
        tenures[session] = decision.chosen.map { Tenure(agent: $0, since: time) }
        guard let agent = decision.chosen, decision.way != .named,
            decision.candidates.contains(where: {
                $0.agent == agent && $0.reasons.contains(.onPhone)
            })
        else { return }
        counts.assigned += 1
        guard [earlierEnds[agent], chosenEnds[agent]].contains(where: { time < $0 ?? time }) else {
            throw Violation("at \(item.index) \(agent) gets a session after their phone's period")
        }
        if let free = decision.candidates.first(where: \.reasons.isEmpty) {
            throw Violation("at \(item.index) a phone comes before \(free.agent) at a console")
        }
    }

    private mutating func checkUnopened(of agent: AgentID, at index: LogIndex) throws(Violation) {
        let routing = state.routing
        let ids = routing.openSessions(of: agent).filter {
            routing.opening(of: routing.session($0)!).isAwaited
        }
        // A lost page can leave any number. Setting log time back clears `tenures`.
        let count = ids.count { tenures[$0]?.isAtConsole == false }
        guard count <= 2 else {
            throw Violation("at \(index) \(agent) has \(count) unopened sessions")
        }
        for session in ids.compactMap(routing.session) {
            let allowed = routing.project(session.project)?.settings.phoneOpenMilliseconds ?? 0
            // The timer pauses while nobody could take the session over.
            let held = routing.availability(of: agent, in: session.project, at: time)?.heldUntil
            let mayPause = held != nil || routing.phoneUntil(of: agent, at: time) == nil
            if mayPause, routing.opening(of: session).due == nil {
                continue
            }
            guard let due = routing.opening(of: session).due,
                due == checkedDeadlines[session.id] || due <= time.adding(milliseconds: allowed)
            else { throw Violation("at \(index) \(agent) has too long to open a session") }
            checkedDeadlines[session.id] = due
        }
    }
}
