import Wire

/// The open sessions of one project whose customers wait for an answer. Derived from the rows.
struct UnansweredSessions: Equatable, Sendable {
    /// What the index knows about a session.
    struct Entry: Equatable, Sendable {
        var place: QueuePlace
        var owner: AgentID?
        /// The business clock's reading at which the reply target began; nil unless it runs.
        var targetStart: Int64?
    }
    /// A session whose reply target runs.
    struct Running: Comparable, Sendable {
        var start: Int64
        var session: SessionID
        static func < (a: Running, b: Running) -> Bool {
            (a.start, a.session) < (b.start, b.session)
        }
    }

    private var entries = ShardedDictionary<SessionID, Entry>()
    /// Those that have an agent, longest wait first.
    private(set) var assigned = OrderedSet<QueuePlace>()
    /// The same by agent, with those in the queue under nil. No set is empty.
    private(set) var byOwner: [AgentID?: OrderedSet<QueuePlace>] = [:]
    /// In the order in which their targets run out.
    private(set) var running = OrderedSet<Running>()

    /// How many there are.
    var count: Int { entries.count }

    /// A session's entry.
    subscript(id: SessionID) -> Entry? { entries[id] }

    /// Adds, updates or removes a session; returns whether anything changed.
    @discardableResult mutating func update(_ session: Session) -> Bool {
        let (old, new) = (entries[session.id], Entry(session))
        guard old != new else { return false }
        if let old {
            if old.owner != nil { assigned.remove(old.place) }
            byOwner[old.owner]!.remove(old.place)
            if byOwner[old.owner]!.isEmpty { byOwner[old.owner] = nil }
            if let start = old.targetStart {
                running.remove(.init(start: start, session: session.id))
            }
        }
        entries[session.id] = new
        if let new {
            if new.owner != nil { assigned.insert(new.place) }
            byOwner[new.owner, default: OrderedSet()].insert(new.place)
            if let start = new.targetStart {
                running.insert(.init(start: start, session: session.id))
            }
        }
        return true
    }
}

extension UnansweredSessions.Entry {
    /// The entry of a session; nil if its customer is not waiting.
    init?(_ session: borrowing Session) {
        guard let since = session.unansweredSince else { return nil }
        self.init(
            place: QueuePlace(since: since, session: session.id), owner: session.owner,
            targetStart: session.targetStart)
    }
}

/// A number of unanswered customers and the start of their longest wait.
public struct UnansweredLoad: Equatable, Sendable {
    /// How many customers wait for an answer.
    public let count: Int
    /// The oldest unanswered message; nil if there is none.
    public let since: LogTime?
}

extension RoutingState {
    /// The unanswered customers of a project, in the queue or assigned.
    public func unanswered(in project: ProjectID) -> UnansweredLoad {
        guard let slot = roomSlots[project] else { return UnansweredLoad(count: 0, since: nil) }
        let all = rooms[slot].unanswered
        let oldest = [all.assigned.first, all.byOwner[nil]?.first].compactMap { $0?.since }
        return UnansweredLoad(count: all.count, since: oldest.min())
    }

    /// The unanswered customers of one agent in a project.
    public func unanswered(of agent: AgentID, in project: ProjectID) -> UnansweredLoad {
        let own = roomSlots[project].flatMap { rooms[$0].unanswered.byOwner[agent] }
        return UnansweredLoad(count: own?.count ?? 0, since: own?.first?.since)
    }

    /// The unanswered sessions of one agent or of all agents, longest wait first.
    public func unansweredSessions(
        of agent: AgentID?, in project: ProjectID, limit: Int
    ) -> [SessionID] {
        guard let slot = roomSlots[project] else { return [] }
        let all = rooms[slot].unanswered
        let places = agent == nil ? all.assigned : all.byOwner[agent]
        return places?.ascending(limit: limit).map(\.session) ?? []
    }

    /// A customer who had no unanswered message begins to wait.
    func beginWait(_ session: inout Session) {
        guard level.has(.replyTarget) else { return }
        session.laterWaitStart = session.place == now.time ? nil : now.time
        session.targetTimer = nil
        if session.isAnswered {
            session.timer.awaitsFirstReply = false
            session.timer.forgetWait()
            session.wasAnswered = level.has(.answerFirst)
        }
        restartTimer(of: &session)
    }

    /// A customer edited a message. An answer to the old words does not answer the new ones, so the
    /// customer waits again. A completed session stays completed.
    mutating func noteEdit(of session: inout Session, in slot: Int) {
        session.editedAt = now.time
        if let agent = session.decidingAgent { notify(agent, of: .edited, in: session) }
        awaitNewAnswer(&session, in: slot)
    }

    /// Whether an edit in a completed session only notifies its last agent, as below level 8.
    func editNotifiesLastAgent(of session: Session) -> Bool {
        !level.has(.editsReopen) && session.lastOwner.map { canSee($0, session) } ?? false
    }

    /// The customer has asked for something without sending a message, and waits again.
    mutating func awaitNewAnswer(_ session: inout Session, in slot: Int) {
        session.answer = nil
        guard session.isAnswered else { return }
        if session.state != .unassigned { session.place = now.time }
        beginWait(&session)
        markUnanswered(&session, unread: 1, in: slot)
    }

    /// An answered session needs an answer again, although the customer sent no new message.
    mutating func markUnanswered(_ session: inout Session, unread: UInt32, in slot: Int) {
        wake(session, in: slot)
        session.isAnswered = false
        session.unread = unread
        restartTimer(of: &session)
        if session.state == .assigned { wrote(&session, in: slot) }
    }
}
