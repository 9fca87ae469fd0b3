import Assignment
import Wire

// A state is rebuilt from rows alone: first `load` for every row of the tables that are loaded at
// start, ascending in each table, then `finishLoading`. Tables may come in any order.
extension RoutingState {
    /// Takes one stored row. Rows of tables that are not kept in memory are passed over.
    public mutating func load(
        table: RowTable, major: Int64, minor: Int64, value: [UInt8]
    ) throws(WireError) {
        let row = LoadedRow(major: major, minor: minor, value: value)
        switch table.definition.loading {
        case .atOnce(let load): try load(&self, row)
        case .afterOwners(let load): unplaced.append((row, load))
        case .byReplica, .never: break
        }
    }

    mutating func loadScalar(_ key: Int64, _ value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        switch Scalar(rawValue: key) {
        case .epoch: epoch = try reader.varint()
        case .level: level = try reader.take()
        case .outdatedBefore: restorations.outdatedBefore = try reader.take()
        case .changesBegin: sessions.changesBegin = try reader.take()
        case .leaderChanges: leaderChanges = try reader.take()
        case .twoFactorRequired: twoFactors.isRequired = try reader.bool()
        case .drainPending: isDrainPending = try reader.bool()
        case .leaving:
            for _ in 0..<(try reader.count(limit: reader.remaining)) {
                leaving.append(Leaving(agent: try reader.take(), project: try reader.take()))
            }
        case .leavingMore:
            for _ in 0..<(try reader.count(limit: reader.remaining)) {
                leaving.append(
                    Leaving(
                        agent: try reader.take(), project: try reader.take(),
                        way: try reader.takeCase(), to: try reader.take(),
                        after: try reader.take()))
            }
        case nil: throw WireError(.unknownTag(UInt64(bitPattern: key)), offset: 0)
        }
        try reader.expectEnd()
    }

    /// Builds what rows only imply; call once after the last `load`.
    public mutating func finishLoading() throws(WireError) {
        for desk in desks where !desk.account.isDeleted {
            logins[desk.account.login] = desk.account.id
        }
        leaving.sort()
        try placeRows()
        forgetLatestOfErased()
        listSessionsToErase()
        for session in unplacedSessions { try place(session) }
        unplacedSessions = []
        for signIn in signIns.values.sorted(by: { $0.id < $1.id }) {
            guard let desk = deskSlots[signIn.agent] else { throw Self.orphan }
            desks[desk].signIns.append(Text(signIn.tokenHash))
            expiries.set(.signIn(signIn.agent, signIn.id), signIn.expires)
        }
        for key in connections.keys.sorted() {
            guard let desk = deskSlots[connections[key]!.agent] else { throw Self.orphan }
            desks[desk].connections.append(key)
            expiries.set(.connection(key), connections[key]!.expires)
        }
        for slot in rooms.indices {
            for member in rooms[slot].project.members {
                guard let desk = deskSlots[member.agent] else { throw Self.orphan }
                desks[desk].rooms.append(slot)
            }
            rooms[slot].seat(desks: desks, slots: deskSlots)
            schedulePatience(slot)
            scheduleRest(slot)
            scheduleTarget(slot)
            scheduleOpening(slot)
            scheduleRequestExpiry(of: rooms[slot].project.id)
            expiries.set(.gone(rooms[slot].project.id), rooms[slot].gone?.next)
            scheduleRestrictions(in: slot)
            scheduleTimers(in: slot)
            scheduleBacklog(in: slot)
            if isDrainPending { noteDrain(slot) }
        }
        for desk in desks.indices {
            for place in desks[desk].watches.indices { scheduleReply(desk, place) }
            notePages(of: desk)
            scheduleGrace(desk)
            scheduleWindow(desk)
        }
        cleanups = neededCleanups
    }

    /// A row that names something that has no row.
    private static var orphan: WireError {
        WireError(.badValue("row without its owner"), offset: 0)
    }

    /// The slot of the project that a row belongs to.
    func slot(ofOwner project: ProjectID) throws(WireError) -> Int {
        guard let slot = roomSlots[project] else { throw Self.orphan }
        return slot
    }

    /// The slot of the agent that a row belongs to.
    func slot(ofOwner agent: AgentID) throws(WireError) -> Int {
        guard let slot = deskSlots[agent] else { throw Self.orphan }
        return slot
    }

    /// Loads the rows that had to wait for their projects and agents.
    mutating func placeRows() throws(WireError) {
        for (row, load) in unplaced { try load(&self, row) }
        unplaced = []
    }

    /// Notes what a session that was loaded implies; it is placed once everything is loaded.
    mutating func noteLoaded(_ session: Session) {
        if let earlier = latest.updateValue(session.id, forKey: session.chat),
            session.previous == nil
        {
            retention.link(session.id, to: earlier)
        }
        if session.isErased { erasures.sessions.insert(session.id, of: session.chat) }
        didLoad(session)
        undelivered.update(session)
        for touch in session.startingTouches { noteStart(touch.key, in: session.id) }
        unplacedSessions.append(
            UnplacedSession(
                id: session.id, chat: session.chat, lastOwner: session.lastOwner,
                isOpen: session.state != .completed, isOfBot: session.isOfBot))
    }

    /// Puts a session where it belongs: a queue, its agent's desk, the completed ones.
    private mutating func place(_ unplaced: UnplacedSession) throws(WireError) {
        guard let slot = roomSlots[unplaced.chat.project] else { throw Self.orphan }
        if sessions.evicted.latest(of: unplaced.chat) != nil {
            latest.removeValue(forKey: unplaced.chat)
        }
        if !unplaced.isOfBot { rooms[slot].sessions.insert(unplaced.id) }
        // A completed one need not be read again.
        guard unplaced.isOpen, let session = sessions[unplaced.id] else {
            return listCompleted(
                unplaced.id, lastOwner: unplaced.lastOwner, isBotOnly: unplaced.isOfBot, in: slot)
        }
        if session.state == .bot { return listWithBot(session, in: slot) }
        if session.needsManager { rooms[slot].alerted.insert(session.id) }
        rooms[slot].unanswered.update(session)
        _ = rooms[slot].timers.update(session)
        rooms[slot].aging.update(session)
        if session.isUntold { untold.insert(session.id) }
        if let resting = session.restingPlace { rooms[slot].resting.insert(resting) }
        guard session.state == .assigned else {
            rooms[slot].queue.insert(session)
            return expiries.set(.exclusion(session.id), session.exclusions.first?.until)
        }
        guard let owner = session.owner, let desk = deskSlots[owner] else { throw Self.orphan }
        desks[desk].add(session.id, of: session.project)
        desks[desk].setQuiet(session.timer.isQuiet, session.id, of: session.project)
        if let snooze = session.snooze {
            desks[desk].setSnoozed(true, session.id, of: session.project)
            expiries.set(.snooze(session.id), snooze.until)
        }
        guard !level.has(.unifiedReassignment), let reading = session.replyDue else { return }
        let watch = desks[desk].watches.firstIndex { $0.project == session.project }
        guard let watch else { throw Self.orphan }
        desks[desk].watches[watch].dues.insert(.init(reading: reading, session: session.id))
    }
}

/// A session that was loaded and is not in its project yet.
struct UnplacedSession: Sendable {
    var id: SessionID
    var chat: Chat
    var lastOwner: AgentID?
    var isOpen: Bool
    var isOfBot: Bool
}
