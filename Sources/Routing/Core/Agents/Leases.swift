import Wire

// Connection, visibility and declared availability: three facts, kept apart.
extension RoutingState {
    /// A node tells which console connections it holds, and what their pages show.
    mutating func renew(_ leases: [Lease], node: UInt64, incarnation: UInt64) -> Outcome {
        for lease in leases {
            let key = Connection.Key(incarnation: incarnation, number: lease.connection)
            if let known = connections[key], known.agent != lease.agent { drop(key) }
            guard let desk = deskSlots[lease.agent], desks[desk].account.isActive else { continue }
            let known = connections[key]
            confirmShown(by: lease, after: known)
            if lease.isVisible, known?.hiddenSince != nil {
                noteActivity(of: lease.agent)
            } else if let ago = lease.touchedMillisecondsAgo {
                noteActivity(of: lease.agent, millisecondsAgo: Int64(ago))
            }
            let since = now.time.adding(milliseconds: -Int64(lease.hiddenMilliseconds))
            let connection = Connection(
                key: key, node: node, agent: lease.agent,
                expires: now.time.adding(milliseconds: Connection.leaseMilliseconds),
                hiddenSince: lease.isVisible ? nil : known?.hiddenSince ?? since,
                mayNotify: lease.mayNotify, shownIndex: lease.shownIndex,
                behindSince: lag(of: lease, after: known, desk))
            connections[key] = connection
            expiries.set(.connection(key), connection.expires)
            draft.connections.note(key)
            if let known, known.hiddenSince == connection.hiddenSince {
                if known.behindSince != connection.behindSince { noteLag(of: desk) }
                continue
            }
            changePresence(of: desk) { state in
                let mine = state.desks[desk].connections
                let place = mine.firstIndex { $0 >= key } ?? mine.count
                if place == mine.count || mine[place] != key {
                    state.desks[desk].connections.insert(key, at: place)
                }
            }
        }
        for lease in leases { followUnconfirmed(of: lease.agent) }
        return .done(id: 0)
    }

    /// A visible page began to lag or shows more again, which matters once it was stale.
    private mutating func noteLag(of desk: Int) {
        guard desks[desk].pages.staleSince(at: now.time) == nil else {
            return changePresence(of: desk) { _ in }
        }
        notePages(of: desk)
        scheduleGrace(desk)
    }

    /// Console connections closed in good order.
    mutating func close(_ numbers: [UInt64], incarnation: UInt64) -> Outcome {
        for number in numbers {
            let key = Connection.Key(incarnation: incarnation, number: number)
            confirmShown(byClosing: key)
            drop(key)
        }
        return .done(id: 0)
    }

    /// Applies `PhoneCommand.connectionLost`.
    mutating func loseConnection(_ key: Connection.Key) -> Outcome {
        drop(key)
        return .done(id: 0)
    }

    /// The agent says whether they take new sessions.
    mutating func setAway(_ id: AgentID, _ isAway: Bool) -> Outcome {
        guard let desk = deskSlots[id] else { return .refused(.notFound) }
        noteActivity(of: id)
        guard desks[desk].account.isAway != isAway else { return .done(id: id.rawValue) }
        desks[desk].account.isAway = isAway
        if isAway { endPhoneAvailability(of: desk) }
        draft.desks.note(desk)
        notePresence(of: desk)
        noteDrain(ofDesk: desk)
        return .done(id: id.rawValue)
    }

    /// A new leader heard of no renewal yet: every living lease gets one full length from now.
    mutating func extendLeases() {
        if level.has(.outageExclusion) { omitOutage() }
        let expires = now.time.adding(milliseconds: Connection.leaseMilliseconds)
        for key in connections.keys.sorted() where connections[key]!.expires < expires {
            connections[key]!.expires = expires
            expiries.set(.connection(key), expires)
            draft.connections.note(key)
        }
    }

    /// Where leases have ended by now there was no majority to renew them, nor to say that they
    /// ended. Nobody is taken to have gone; but neither is it known that anybody was there since,
    /// and no clock that asks for it counts the time.
    private mutating func omitOutage() {
        var last: LogTime?
        for desk in desks.indices where desks[desk].isOnline {
            let end = desks[desk].connections.map { connections[$0]!.expires }.max()!
            last = last.map { max($0, end) } ?? end
            guard end < now.time else { continue }
            omitOnlineTime(of: desk, since: end)
            omitReplyTime(of: desk, since: end)
        }
        guard !level.has(.unifiedReassignment) else { return omitTimerOutage(lastLease: last) }
        omitPhoneOutage(lastLease: last)
        guard let last, last < now.time else { return }
        for slot in rooms.indices { omitGoneTime(in: slot, since: last) }
    }

    /// A connection is gone: closed, or not renewed in time.
    mutating func drop(_ key: Connection.Key) {
        guard let connection = connections.removeValue(forKey: key) else { return }
        expiries.set(.connection(key), nil)
        draft.connections.note(key)
        let desk = deskSlots[connection.agent]!
        changePresence(of: desk) { $0.desks[desk].connections.removeAll { $0 == key } }
        if level.has(.consoleExtendsSignIn), desks[desk].connections.isEmpty {
            noteUse(of: consoleSignIns(of: desk, closed: connection))
        }
        followUnconfirmed(of: connection.agent)
    }

    /// Changes what an agent's presence follows from, and draws the consequences.
    mutating func changePresence(of desk: Int, _ change: (inout RoutingState) -> Void) {
        let wasOnline = desks[desk].isOnline
        change(&self)
        notePages(of: desk)
        if wasOnline != desks[desk].isOnline {
            desks[desk].account.offlineSince = wasOnline ? now.time : nil
            countOnlineTime(of: desk)
            draft.desks.note(desk)
        } else {
            draft.applied.events.append(.agentChanged(desks[desk].account.id))
        }
        scheduleGrace(desk)
        notePresence(of: desk)
        if wasOnline != desks[desk].isOnline { watchGone(desk) }
        noteDrain(ofDesk: desk)
    }
}

extension AgentDesk {
    /// Signed in, with a console open somewhere, whatever its page shows.
    var isOnline: Bool { !connections.isEmpty && !signIns.isEmpty }
}
