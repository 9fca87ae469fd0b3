import Assignment

extension RoutingState {
    /// Traps when something that must hold does not. For tests: it looks at everything.
    public func checkInvariants() {
        precondition(draft.isQuiet && draft.sessions.isEmpty && draft.messages.isEmpty)
        for feature in Features.all { feature.checkInvariants(of: self) }
        checkStoredFiles()
        checkLifecycles()
        checkRetention()
        checkMentions()
        checkStaff()
        checkPhones()
        checkEviction()
        checkUndelivered()
        checkConnectedChats()
        var waiting = 0
        var owned = 0
        var completed = 0
        var ofBots = 0
        var dated: [QueuePlace] = []
        defer { checkChangeOrder(of: dated) }
        for id in sessions.sortedKeys {
            let session = sessions[id]!
            if let time = session.changedAt { dated.append(QueuePlace(since: time, session: id)) }
            precondition(
                !session.hasEnded || (session.suggestion == nil && !session.awaitsColleague))
            let slot = roomSlots[session.project]!
            check(session, in: slot)
            checkSnooze(of: session)
            checkBot(of: session)
            precondition(rooms[slot].sessions.contains(id) == !session.isOfBot)
            precondition(
                rooms[slot].completed.contains(id)
                    == (session.state == .completed && !session.isBotOnly))
            if let owner = session.lastOwner {
                let listed = desks[deskSlots[owner]!].completed[session.project]?.contains(id)
                precondition((listed ?? false) == (session.state == .completed))
            }
            switch session.state {
            case .unassigned: waiting += 1
            case .assigned: owned += 1
            case .completed where !session.isBotOnly: completed += 1
            case .completed, .bot: ofBots += 1
            }
        }
        precondition(waiting == rooms.reduce(0) { $0 + $1.queue.count })
        precondition(completed == rooms.reduce(0) { $0 + $1.completed.count })
        precondition(sessions.count == rooms.reduce(ofBots) { $0 + $1.sessions.count })
        precondition(botSessions.values.allSatisfy { $0.open.count == $0.byActivity.count })
        precondition(
            ofBots == botSessions.values.reduce(0) { $0 + $1.open.count + $1.completed.count })
        precondition(owned == desks.reduce(0) { $0 + $1.open.count })
        for room in rooms { check(room) }
        for slot in rooms.indices { checkTimers(in: slot) }
        for desk in desks { check(desk) }
        precondition(signIns.count == desks.reduce(0) { $0 + $1.signIns.count })
        precondition(tokens.values.allSatisfy { deskSlots[$0.agent] != nil })
        precondition(level.has(.twoFactor) || twoFactors == TwoFactors())
        for (agent, factor) in twoFactors.ofAccount {
            precondition(deskSlots[agent] != nil && factor.isWithinLimits)
            precondition((factor.failures == 0) == (factor.lastFailure == nil))
        }
        precondition(connections.count == desks.reduce(0) { $0 + $1.connections.count })
        precondition(leaving == leaving.sorted())
    }

    /// Nothing in memory refers to a deleted session.
    private func checkRetention() {
        func exists(_ id: SessionID) -> Bool { sessions.row(of: id) != nil }
        precondition(retention.tombstones.allSatisfy { id, items in !exists(id) && items > 0 })
        precondition(level.has(.retentionTotals) || retention.ledgers.isEmpty)
        precondition(retention.ledgers.allSatisfy { id, _ in roomSlots[id] != nil })
        precondition(latest.allSatisfy { _, id in exists(id) })
        precondition(started.allSatisfy { _, id in exists(id) })
        precondition(records.tags.allSatisfy { id, _ in exists(id) })
        precondition(retention.predecessors.allSatisfy { id, _ in exists(id) })
        precondition(
            retention.laterStarts.allSatisfy { key, ids in
                started[key] != nil && !ids.isEmpty && ids.ascending().allSatisfy(exists)
            })
        precondition(outgoing.allSatisfy { exists($0.session) || !$0.isInHistory })
        precondition(outgoing.allSatisfy { exists($0.session) || isEvicted($0.session) })
        for desk in desks {
            precondition(desk.completed.values.allSatisfy { $0.ascending().allSatisfy(exists) })
        }
    }

    private func check(_ session: Session, in slot: Int) {
        let chat = Chat(project: session.project, user: session.user)
        precondition((session.owner != nil) == (session.state == .assigned))
        precondition((session.completedAt != nil) == (session.state == .completed))
        precondition(session.exclusions.isEmpty || session.state == .unassigned)
        precondition(
            session.state == .completed || latest[chat] == session.id,
            "two open sessions of one customer")
        precondition(session.historyCount > 0 || session.isHolder)
        precondition(!session.isErased || session.state == .completed)
        precondition(session.isUntold == untold.contains(session.id))
        precondition(!session.isUntold || session.state != .completed)
        precondition(rooms[slot].timers.isCurrent(for: session))
        precondition(rooms[slot].aging[session.id] == AgingSessions.Entry(session))
        precondition(!session.isReminder || !(session.hasEnded || session.isSnoozed))
        precondition(records.covered[session.id] == nil || session.state == .completed)
        precondition(session.timer.isEmpty || level.has(.unifiedReassignment))
        precondition(
            !session.hasEnded || (session.timer.start == 0 && session.timer.missedBy.isEmpty))
        precondition(!session.timer.needsPresentAgent || session.state == .unassigned)
        precondition(session.timer.openStart == nil || opening(of: session).isAwaited)
        if !level.has(.unifiedReassignment), let reading = session.replyDue {
            precondition(!session.isAnswered)
            let watches = desks[deskSlots[session.owner!]!].watches
            let watch = watches.first { $0.project == session.project }!
            precondition(watch.dues.contains(.init(reading: reading, session: session.id)))
        }
        precondition(rooms[slot].alerted.contains(session.id) == session.needsManager)
        precondition(rooms[slot].unanswered[session.id] == UnansweredSessions.Entry(session))
        precondition(session.isAnswered || (session.answer?.messages ?? 0) == 0)
        if case .running = session.targetTimer { precondition(session.targetStart != nil) }
        if let deadline = replyDeadline(of: session) {
            precondition(expiries[.replyTarget(session.project)]! <= deadline)
        }
        precondition(
            (session.queuedAt == nil && !session.isReturning) || session.state == .unassigned)
        precondition(!session.isReplyPaused || (session.owner != nil && session.replyDue == nil))
        if let place = session.restingPlace {
            precondition(rooms[slot].resting.contains(place))
        }
        if let owner = session.owner {
            precondition(session.lastOwner == owner)
            precondition(
                rooms[slot].mayReply(owner)
                    || leaving.contains { $0.agent == owner && $0.project == session.project },
                "an owner who may not answer")
        }
        precondition(
            expiries[.exclusion(session.id)] == session.exclusions.first?.until)
    }

    private func check(_ room: ProjectRoom) {
        var fresh = room
        fresh.seat(desks: desks, slots: deskSlots)
        precondition(fresh == room, "stale rule reasons")
        if let cursor = room.rotation.lastAgent {
            precondition(room.project.members.contains { $0.agent == cursor })
        }
        let unanswered = room.unanswered
        precondition(unanswered.count == unanswered.byOwner.values.reduce(0) { $0 + $1.count })
        precondition(
            unanswered.count == unanswered.assigned.count + (unanswered.byOwner[nil]?.count ?? 0))
        for place in room.resting.ascending() {
            precondition(sessions[place.session]!.restingPlace == place)
        }
        if let gone = room.gone {
            precondition(!gone.dues.isEmpty && gone.dues == gone.dues.sorted())
            for due in gone.dues { precondition(!desks[deskSlots[due.agent]!].isOnline) }
            precondition(expiries[.gone(room.project.id)] == gone.next)
        }
        for tier in room.rotation.cursors {
            precondition(room.project.members.contains { $0.agent == tier.agent })
            precondition(tier.pool == nil || room.team.poolIndex(tier.pool!) != nil)
        }
        precondition(room.rotation.cursors.map(\.key) == room.rotation.cursors.map(\.key).sorted())
        for waiting in room.queue.classes {
            for place in waiting.places.ascending() {
                let session = sessions[place.session]!
                precondition(session.state == .unassigned && session.queuePlace == place)
                precondition(session.queueKind == waiting.kind && !session.isOutOfReach)
            }
        }
    }

    private func check(_ desk: AgentDesk) {
        for open in desk.open.ascending() {
            precondition(sessions[open.session]!.owner == desk.account.id)
        }
        precondition(desk.openCounts.reduce(0) { $0 + $1.count } == desk.open.count)
        precondition(desk.openCounts.reduce(0) { $0 + $1.snoozed } == desk.snoozed.count)
        precondition(desk.openCounts.reduce(0) { $0 + $1.quiet } == desk.quiet.count)
        precondition(
            desk.quiet.ascending()
                == desk.open.ascending().filter { sessions[$0.session]!.timer.isQuiet })
        precondition(desk.signIns.isEmpty || desk.account.isActive)
        precondition(desk.rooms == desk.rooms.sorted())
        precondition(desk.connections == desk.connections.sorted())
        for watch in desk.watches {
            precondition(!watch.dues.isEmpty)
            for due in watch.dues.ascending() {
                precondition(sessions[due.session]!.replyDue == due.reading)
                precondition(sessions[due.session]!.owner == desk.account.id)
            }
        }
        precondition(
            (desk.account.onlineSince != nil) == (desk.isOnline && level.has(.onlineTime)),
            "online time that does not run, or runs too early")
        for key in desk.connections {
            precondition(connections[key]!.agent == desk.account.id)
            precondition(expiries[.connection(key)] == connections[key]!.expires)
        }
    }

    /// The law of the queue: once nothing is due, no session waits while it has a candidate.
    /// Gives the sessions that break it. A state that was loaded and has applied nothing yet knows
    /// no time to judge by.
    package func overlooked() -> [SessionID] {
        guard !isBacklogged, now.index > 0 else { return [] }
        var found: [SessionID] = []
        for slot in rooms.indices where rooms[slot].needsAgents && hasTaker(slot) {
            for place in rooms[slot].timers.late.ascending()
            where heldUntil(slot, at: now.time) == nil {
                let way = question(place.session, at: now.time)!.way
                if way != .none, way != .offline { found.append(place.session) }
            }
            for place in rooms[slot].queue.ascending() {
                let decision = question(place.session, at: now.time)!
                if decision.chosen != nil { found.append(place.session) }
            }
        }
        return found
    }

    /// Whether some member of a project could be given anything that waits. A session's pool and
    /// its exclusions add reasons to these and take none away, so without a taker there is no
    /// decision for anybody, and none need be made.
    private func hasTaker(_ slot: Int) -> Bool {
        guard !rooms[slot].project.settings.claimOnly else { return false }
        guard rooms[slot].project.lifecycle == .active else { return false }
        var barring = Reasons.all
        if case .after = rooms[slot].project.assignOffline {
            barring = [.rules, .load, .neverSignedIn]
        }
        return rooms[slot].team.members.contains { place in
            let reasons = assess(place, in: slot, at: now.time).reasons.subtracting(.notInScope)
            return reasons.isDisjoint(with: barring) || reasons.isFreeOnPhone
        }
    }
}
