import Assignment

// An operator set log time back, after a wrong clock had moved it ahead. Times that decide what
// happens next may now lie in the future; they are moved to the present, so their timers restart.
// Records of the past (histories, audit lines, completed sessions) keep the dates they were given.
extension RoutingState {
    /// Applies `Command.resetTime`; the entry's time is the new log time.
    mutating func resetTime() -> Outcome {
        resetTimerClocks()
        resetSessions()
        restartChangeTimes()
        resetConnections()
        resetFileTimes()
        announceTimeReset(.early)
        resetPhoneTimes()
        resetCustomerTimes()
        removeRequestsFromFuture()
        removeLeaderChangesFromFuture()
        for desk in desks.indices { resetAgent(desk) }
        for slot in rooms.indices { resetProject(slot) }
        for (epoch, interval) in seenClicks.cap(at: now.time) {
            draft.applied.write(
                .seenClicks, Int64(bitPattern: epoch), interval.first, as: interval.encoded())
        }
        for var message in outgoing.delayed(beyond: now.time) {
            message.notBefore = nil
            outgoing.put(message)
            draft.messages.append(message.id)
        }
        announceTimeReset(.late)
        for place in erasures.list.indices
        where erasures.list[place].finishedAt ?? now.time > now.time {
            erasures.list[place].finishedAt = now.time
            writeErasure(place)
        }
        return .done(id: now.time.milliseconds)
    }

    private func capped(_ time: LogTime?) -> LogTime? { time.map { min($0, now.time) } }

    private mutating func resetSessions() {
        let waiting = rooms.flatMap { $0.queue.ascending().map(\.session) }
        let assigned = desks.flatMap { $0.open.ascending().map(\.session) }
        let latestExclusion = now.time.adding(milliseconds: Session.Exclusion.milliseconds)
        for id in waiting + assigned {
            let before = sessions[id]!
            var session = before
            session.place = min(before.place, now.time)
            session.assignedAt = capped(before.assignedAt)
            session.queuedAt = capped(before.queuedAt)
            session.restsFrom = capped(before.restsFrom)
            session.laterWaitStart = capped(before.laterWaitStart)
            session.editedAt = capped(before.editedAt)
            if let answer = before.answer { session.answer?.at = min(answer.at, now.time) }
            if case .running(let start) = before.targetTimer {
                let reading = rooms[roomSlots[session.project]!].businessTime(at: now.time)
                session.targetTimer = .running(start: min(start, reading))
            }
            session.snooze = before.snooze?.restarted(at: now.time)
            session.wokeAt = capped(before.wokeAt)
            session.lead.transferredAt = capped(before.lead.transferredAt)
            session.timer.cap(at: timerReading(in: roomSlots[session.project]!), now.time)
            if let last = before.last { session.last?.at = min(last.at, now.time) }
            session.exclusions = before.exclusions.map {
                Session.Exclusion(agent: $0.agent, until: min($0.until, latestExclusion))
            }
            guard session != before else { continue }
            let slot = roomSlots[session.project]!
            wake(before, in: slot)
            rest(session, in: slot)
            if let snooze = session.snooze { expiries.set(.snooze(id), snooze.until) }
            if session.state == .unassigned {
                rooms[slot].queue.remove(before)
                rooms[slot].queue.insert(session)
                expiries.set(.exclusion(id), session.exclusions.first?.until)
            }
            sessions.put(session)
            rooms[slot].unanswered.update(session)
            indexTimers(of: session, in: slot)
            // Not `store`, whose search for duplicates would take quadratic time.
            draft.sessions.append(id)
        }
    }

    private mutating func resetConnections() {
        let latest = now.time.adding(milliseconds: Connection.leaseMilliseconds)
        for key in connections.keys.sorted() {
            var connection = connections[key]!
            connection.expires = min(connection.expires, latest)
            connection.hiddenSince = capped(connection.hiddenSince)
            connection.behindSince = capped(connection.behindSince)
            connections[key] = connection
            expiries.set(.connection(key), connection.expires)
            draft.connections.note(key)
        }
    }

    private mutating func resetAgent(_ desk: Int) {
        var account = desks[desk].account
        account.lastSignIn = capped(account.lastSignIn)
        account.offlineSince = capped(account.offlineSince)
        account.onlineSince = capped(account.onlineSince)
        desks[desk].account = account
        draft.desks.note(desk)
        for hash in desks[desk].signIns {
            let signIn = signIns[hash]!
            let ahead = max(0, signIn.at.milliseconds - now.time.milliseconds)
            keep(
                SignIn(
                    id: signIn.id, agent: signIn.agent, tokenHash: signIn.tokenHash,
                    at: min(signIn.at, now.time), lastUsed: min(signIn.lastUsed, now.time),
                    idleMilliseconds: signIn.idleMilliseconds,
                    endsAt: signIn.endsAt.adding(milliseconds: -ahead), client: signIn.client))
        }
        if desks[desk].load.forget(after: now.time) { draft.loads.note(desk) }
        for place in desks[desk].watches.indices {
            desks[desk].watches[place].clock.cap(at: now.time)
            draft.watches.note(
                .init(agent: account.id, project: desks[desk].watches[place].project))
            scheduleReply(desk, place)
        }
        var activity = desks[desk].activity
        (activity.at, activity.ignoringSince) = (
            min(activity.at, now.time), capped(activity.ignoringSince)
        )
        keep(activity, of: desk)
        scheduleWindow(desk)
        changePresence(of: desk) { _ in }
    }

    private mutating func resetProject(_ slot: Int) {
        if rooms[slot].gone != nil {
            rooms[slot].gone?.clock.cap(at: now.time)
            expiries.set(.gone(rooms[slot].project.id), rooms[slot].gone?.next)
            draft.gone.note(slot)
        }
        for interval in rooms[slot].seen.cap(at: now.time) {
            draft.applied.write(
                .seenUpdates, rooms[slot].project.id.rawValue, interval.first,
                as: interval.encoded())
        }
        // The business hours were resolved for the wrong dates. The leader resolves them again.
        if rooms[slot].clock.at > now.time { storeBusinessTime(slot) }
        forgetHours(slot, wasHeld: true)
        if rooms[slot].project.settings.hours != nil { recordHours(slot) }
        scheduleTarget(slot)
        resetBotSessions(slot)
        resetFairShare(in: slot)
        scheduleRestrictions(in: slot)
        schedulePatience(slot)
        noteDrain(slot)
    }
}
