import Wire

/// The open sessions of one project that change by age alone, whoever their agent is (level 8).
/// It is derived from the rows.
struct AgingSessions: Equatable, Sendable {
    /// How long a customer waits before managers are alerted, unless a reply target says so.
    static let longWaitMilliseconds: Int64 = 3_600_000
    /// How long after its last answer a session counts towards `openLimit`.
    static let busyMilliseconds: Int64 = 600_000

    enum Kind: UInt8, CaseIterable, Sendable {
        /// The customer waits for an answer. The start is a reading of the `TimerClock`.
        case unanswered
        /// The same for an answered session that needs a person, to which no reply target applies.
        case awaitingPerson
        /// The session counts towards `openLimit`. The start is a log time.
        case answered
        /// The reply target is missed, which holds only while the project has one.
        case overdue
    }

    struct Entry: Comparable, Sendable {
        var kind: Kind
        /// For a wait that began below level 8, `.min`.
        var start: Int64
        var session: SessionID

        static func < (a: Entry, b: Entry) -> Bool {
            (a.kind.rawValue, a.start, a.session) < (b.kind.rawValue, b.start, b.session)
        }
    }

    private var entries = ShardedDictionary<SessionID, Entry>()
    private var order = OrderedSet<Entry>()

    subscript(id: SessionID) -> Entry? { entries[id] }

    /// The oldest session of a kind.
    func first(_ kind: Kind) -> Entry? {
        let found = order.firstNotBefore(Entry(kind: kind, start: .min, session: SessionID(0)))
        return found?.kind == kind ? found : nil
    }

    /// Indexes a session that has changed. Returns whether the oldest of any kind is another now.
    @discardableResult mutating func update(_ session: borrowing Session) -> Bool {
        let (old, new) = (entries[session.id], Entry(session))
        guard old != new else { return false }
        let wasFirst = old.map { first($0.kind) == $0 } ?? false
        if let old { order.remove(old) }
        entries[session.id] = new
        guard let new else { return wasFirst }
        order.insert(new)
        return wasFirst || first(new.kind) == new
    }
}

extension AgingSessions.Entry {
    init?(_ session: borrowing Session) {
        let id = session.id
        if session.targetTimer != nil, session.isOverdue {
            self.init(kind: .overdue, start: 0, session: id)
        } else if session.waitsForTeam, !session.isAlerted {
            self.init(
                kind: session.isAnswered ? .awaitingPerson : .unanswered,
                start: session.timer.waitStart ?? .min, session: id)
        } else if !session.timer.isQuiet, let since = session.busySince {
            self.init(kind: .answered, start: since.milliseconds, session: id)
        } else {
            return nil
        }
    }
}

extension Session {
    /// Since when an assigned session has needed nothing from its agent.
    fileprivate var busySince: LogTime? { state == .assigned ? restingPlace?.since : nil }
}

extension RoutingState {
    /// Whether `age` would change nothing.
    func isAgeCurrent(of session: borrowing Session) -> Bool {
        guard level.has(.agingSessions) else { return true }
        guard session.waitsForTeam else {
            return session.timer.isQuiet == isQuiet(session)
                && (session.state != .bot || session.timer.waitStart == nil)
        }
        return session.timer.waitStart != nil && !session.timer.isQuiet
            && (session.isAlerted || !session.timer.isLongWait)
    }

    /// Notes in a session that is about to be stored since when it waits, and whether it is quiet.
    func age(_ session: inout Session, in slot: Int) {
        guard level.has(.agingSessions) else { return }
        if session.waitsForTeam {
            session.timer.waitStart = session.timer.waitStart ?? timerReading(in: slot)
            if session.timer.isLongWait { session.isAlerted = true }
        } else if session.state == .bot {
            session.timer.forgetWait()
        }
        session.timer.isQuiet = isQuiet(session)
    }

    private func isQuiet(_ session: borrowing Session) -> Bool {
        guard session.isAnswered, let since = session.busySince else { return false }
        return since.adding(milliseconds: AgingSessions.busyMilliseconds) <= now.time
    }

    mutating func indexAge(of session: borrowing Session, in slot: Int) {
        if rooms[slot].aging.update(session) { scheduleAging(in: slot) }
        guard let owner = session.owner, let desk = deskSlots[owner] else { return }
        if desks[desk].setQuiet(session.timer.isQuiet, session.id, of: session.project) {
            noteDrain(ofDesk: desk)
        }
    }

    mutating func scheduleAging(in slot: Int) {
        guard level.has(.agingSessions) else { return }
        expiries.set(.aging(rooms[slot].project.id), nextAged(in: slot)?.time)
    }

    /// Acts on the session whose time has come first. Storing it does all but the alert.
    mutating func endAging(in project: ProjectID) {
        let entry = nextAged(in: roomSlots[project]!)!.entry
        var session = sessions[entry.session]!
        if entry.kind == .unanswered || entry.kind == .awaitingPerson, entry.start != .min {
            session.timer.isLongWait = true
            alertManagers(of: &session, waitingFor: session.owner ?? .automatic)
        }
        store(session)
    }

    private func nextAged(in slot: Int) -> (entry: AgingSessions.Entry, time: LogTime)? {
        var next: (entry: AgingSessions.Entry, time: LogTime)?
        for kind in AgingSessions.Kind.allCases {
            guard let entry = rooms[slot].aging.first(kind), let time = due(entry, in: slot),
                next.map({ time < $0.time }) ?? true
            else { continue }
            next = (entry, time)
        }
        return next
    }

    private func due(_ entry: AgingSessions.Entry, in slot: Int) -> LogTime? {
        let target = rooms[slot].project.settings.replyTargetMilliseconds
        let atOnce = LogTime(milliseconds: 0)
        switch entry.kind {
        case .unanswered where target != nil: return nil
        case .unanswered, .awaitingPerson:
            guard entry.start != .min else { return atOnce }
            let limit = target ?? AgingSessions.longWaitMilliseconds
            return rooms[slot].timers.clock.time.moment(of: entry.start + limit)
        case .answered: return LogTime(milliseconds: entry.start + AgingSessions.busyMilliseconds)
        case .overdue: return target == nil ? atOnce : nil
        }
    }
}
