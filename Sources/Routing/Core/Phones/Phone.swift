import Wire

/// An agent's availability on their phone, and the sessions that they must open (level 4).
struct Phone: Equatable, Sendable {
    /// The availability in one project.
    struct Period: Equatable, Sendable {
        var project: ProjectID
        var until: LogTime
    }
    /// A session that was assigned while the agent had no visible page.
    struct Unopened: Equatable, Sendable {
        var session: SessionID
        /// When it is routed again; nil if the project sets no deadline. From level 7 on it is
        /// always nil, because the session has a timer.
        var due: LogTime?
    }
    /// Level 5: a session that was assigned to a visible page, which has not yet confirmed it.
    struct Unseen: Equatable, Sendable {
        var session: SessionID
        var entry: PageEntry
    }

    /// The most unseen sessions. Further ones get no deadline if the page is lost.
    static let maxUnseen = 100

    /// The availability ends after this many missed sessions in a row.
    static let maxMisses: UInt8 = 2

    /// When the agent chose the availability; each project's maximum counts from then.
    var since = LogTime(milliseconds: 0)
    /// The end that the agent chose.
    var until = LogTime(milliseconds: 0)
    /// In order of project creation. Empty once the availability has ended.
    var periods: [Period] = []
    /// In order of assignment. They keep their deadlines when the availability ends.
    var unopened: [Unopened] = []
    /// Sessions that were routed again since the agent last opened one.
    var misses: UInt8 = 0
    /// When missed sessions ended the availability.
    var stoppedAt: LogTime?
    /// In order of assignment. They become unopened when no page can show them any more.
    var unseen: [Unseen] = []

    /// The number of unopened and unseen sessions.
    var sessionCount: Int { unopened.count + unseen.count }

    /// Whether the agent must open a session before getting another. Misses count, so that an
    /// unattended phone delays at most `maxMisses` customers.
    var isFull: Bool { unopened.count + Int(misses) >= Self.maxMisses }

    /// When the next period or deadline ends.
    var nextChange: LogTime? { (periods.map(\.until) + unopened.compactMap(\.due)).min() }

    /// Whether the row can be deleted.
    var isEmpty: Bool { periods.isEmpty && sessionCount == 0 && stoppedAt == nil }

    /// Whether a session is unopened or unseen.
    func awaits(_ id: SessionID) -> Bool {
        unopened.contains { $0.session == id } || unseen.contains { $0.session == id }
    }

    /// The agent need not open a session any more.
    mutating func forget(_ id: SessionID) {
        unopened.removeAll { $0.session == id }
        unseen.removeAll { $0.session == id }
    }

    /// The end of the availability in a project.
    func until(in project: ProjectID) -> LogTime? {
        periods.first { $0.project == project }?.until
    }
}

extension Phone: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(until)
        writer.put(periods)
        writer.put(unopened)
        writer.put(misses)
        writer.put(stoppedAt)
        if !unseen.isEmpty { writer.put(unseen) }
    }
    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            since: try reader.take(), until: try reader.take(), periods: try reader.take(),
            unopened: try reader.take(), misses: try reader.take(), stoppedAt: try reader.take())
        if reader.remaining > 0 { unseen = try reader.take() }
    }
}

extension Phone.Unseen: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(entry)
    }
    init(from reader: inout ByteReader) throws(WireError) {
        self.init(session: try reader.take(), entry: try reader.take())
    }
}

extension Phone.Period: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(project)
        writer.put(until)
    }
    init(from reader: inout ByteReader) throws(WireError) {
        self.init(project: try reader.take(), until: try reader.take())
    }
}

extension Phone.Unopened: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(due)
    }
    init(from reader: inout ByteReader) throws(WireError) {
        self.init(session: try reader.take(), due: try reader.take())
    }
}

extension RoutingState {
    /// Stores an agent's phone state, writes its row and schedules its next change.
    mutating func keep(_ phone: Phone, of agent: AgentID) {
        let kept = phone.isEmpty ? nil : phone
        guard kept != phones[agent] else { return }
        let added = phone.sessionCount - (phones[agent]?.sessionCount ?? 0)
        unopenedCount += added
        phones[agent] = kept
        expiries.set(.phone(agent), kept?.nextChange)
        draft.applied.write(.phone, agent.rawValue, as: kept?.encodedAlone())
        // An assignment frees nobody, and a running drain must not be given more projects.
        if added <= 0 { noteDrain(ofDesk: deskSlots[agent]!) }
    }

    /// Loads a row of `RowTable.phone`.
    mutating func loadPhone(_ row: LoadedRow) throws(WireError) {
        let (agent, phone) = (AgentID(row.major), try Phone(alone: row.value))
        _ = try slot(ofOwner: agent)
        unopenedCount += phone.sessionCount
        phones[agent] = phone
        expiries.set(.phone(agent), phone.nextChange)
    }

    /// Traps if a phone disagrees with its agent, sessions or timers. For tests.
    func checkPhones() {
        precondition(unopenedCount == phones.values.reduce(0) { $0 + $1.sessionCount })
        for (agent, phone) in phones {
            let desk = desks[deskSlots[agent]!]
            precondition(level.has(.phoneAvailability) && !phone.isEmpty)
            precondition(expiries[.phone(agent)] == phone.nextChange)
            precondition(level.has(.unseenAssignments) || phone.unopened.count <= Phone.maxMisses)
            precondition(
                phone.unseen.isEmpty || (level.has(.unseenAssignments) && !desk.connections.isEmpty)
            )
            precondition(phone.unseen.count <= Phone.maxUnseen)
            precondition(phone.unseen.allSatisfy { sessions[$0.session]?.owner == agent })
            precondition(phone.unopened.allSatisfy { sessions[$0.session]?.owner == agent })
            for each in phone.unopened where level.has(.unifiedReassignment) {
                precondition(each.due == nil && sessions[each.session]!.timer.openStart != nil)
            }
            for period in phone.periods where now.time < period.until {
                precondition(canNotify(agent) && !desk.account.isAway)
                let slot = roomSlots[period.project]!
                precondition(longestPhonePeriod(of: agent, in: slot) != nil)
                precondition(rooms[slot].gone?.dues.contains { $0.agent == agent } != true)
            }
        }
    }
}
