// "Available on my phone": for a limited time, an agent without a visible page is assigned the
// sessions that no colleague at a console can take, and the timers treat them as present.
extension RoutingState {
    /// The end of an agent's availability in a project; nil if there is none at `time`.
    public func phoneUntil(of agent: AgentID, in project: ProjectID, at time: LogTime) -> LogTime? {
        guard !phones.isEmpty, let until = phones[agent]?.until(in: project) else { return nil }
        return time < until ? until : nil
    }

    /// The latest end in any of an agent's projects, or in those that a viewer sees.
    public func phoneUntil(
        of agent: AgentID, seenBy viewer: AgentID? = nil, at time: LogTime
    ) -> LogTime? {
        phones[agent]?.periods.filter { period in
            time < period.until
                && viewer.map { !permissions(of: $0, in: period.project).isEmpty } ?? true
        }.map(\.until).max()
    }

    /// When missed sessions ended an agent's latest availability.
    public func phoneStoppedAt(of agent: AgentID) -> LogTime? { phones[agent]?.stoppedAt }

    /// The longest availability that one of an agent's projects allows, in milliseconds.
    public func longestPhonePeriod(of agent: AgentID) -> Int64? {
        guard let desk = deskSlots[agent] else { return nil }
        return desks[desk].rooms.compactMap { longestPhonePeriod(of: agent, in: $0) }.max()
    }

    func longestPhonePeriod(of agent: AgentID, in slot: Int) -> Int64? {
        guard let longest = rooms[slot].project.settings.phoneAvailabilityMilliseconds,
            rooms[slot].project.settings.pushNotifications,
            rooms[slot].project.lifecycle == .active, rooms[slot].mayReply(agent)
        else { return nil }
        return longest
    }

    /// Whether routing must consider phones in a project. Other projects skip the lookups.
    @inline(__always)
    func usesPhones(_ slot: Int) -> Bool {
        !phones.isEmpty && rooms[slot].project.settings.phoneAvailabilityMilliseconds != nil
    }

    /// Whether an agent is available on their phone in a project, with or without a page.
    func hasPhonePeriod(_ agent: AgentID, in slot: Int) -> Bool {
        usesPhones(slot) && phoneUntil(of: agent, in: rooms[slot].project.id, at: now.time) != nil
    }

    /// Whether only a push would tell the agent of a new session. A hidden page within its grace
    /// keeps them receiving, but may be in their pocket.
    func reliesOnPhone(_ desk: Int, in slot: Int, at time: LogTime) -> Bool {
        phoneUntil(of: desks[desk].account.id, in: rooms[slot].project.id, at: time) != nil
            && !desks[desk].absence(at: time, graceMilliseconds: 0).reasons.isEmpty
    }

    /// Applies `PhoneCommand.setAvailable`. Becoming available also ends the status away.
    mutating func setPhoneAvailability(_ agent: AgentID, _ seconds: UInt32) -> Outcome {
        guard let desk = deskSlots[agent] else { return .refused(.notFound) }
        noteActivity(of: agent)
        guard seconds > 0 else {
            endPhoneAvailability(of: desk)
            return .done(id: agent.rawValue)
        }
        guard let longest = longestPhonePeriod(of: agent) else {
            return .refused(.invalid(PhoneCommand.notAllowed))
        }
        let milliseconds = Int64(seconds) * 1000
        guard milliseconds <= longest else { return .refused(.invalid(PhoneCommand.tooLong)) }
        guard canNotify(agent) else { return .refused(.invalid(PhoneCommand.noDevice)) }
        _ = setAway(agent, false)
        var phone = phones[agent] ?? Phone()
        (phone.since, phone.until) = (now.time, now.time.adding(milliseconds: milliseconds))
        (phone.misses, phone.stoppedAt) = (0, nil)
        updatePeriods(phone, of: desk)
        return .done(id: agent.rawValue)
    }

    /// Ends an agent's availability in all projects.
    mutating func endPhoneAvailability(of desk: Int) {
        guard var phone = phones[desks[desk].account.id] else { return }
        (phone.until, phone.stoppedAt) = (now.time, nil)
        updatePeriods(phone, of: desk, ending: .phoneStopped)
    }

    /// A project's settings, members or lifecycle changed.
    mutating func updatePhones() {
        for agent in phones.keys.sorted() where !phones[agent]!.periods.isEmpty {
            updatePeriods(phones[agent]!, of: deskSlots[agent]!, ending: .phoneDisallowed)
        }
    }

    /// Stores a phone with the periods that the projects allow now, and adjusts the agent's timers.
    /// `ending` is the notification that the agent gets if that ends their last period.
    mutating func updatePeriods(
        _ phone: Phone, of desk: Int, ending: Notice = .phoneExpired
    ) {
        let agent = desks[desk].account.id
        let before = phone.periods
        var phone = phone
        phone.periods = desks[desk].rooms.compactMap { slot in
            guard let longest = longestPhonePeriod(of: agent, in: slot) else { return nil }
            let until = min(phone.until, phone.since.adding(milliseconds: longest))
            return now.time < until ? .init(project: rooms[slot].project.id, until: until) : nil
        }
        // An availability that has ended must not resume when a project's settings change.
        if phone.periods.isEmpty { phone.until = phone.since }
        keep(phone, of: agent)
        guard phone.periods != before else { return }
        draft.applied.events.append(.agentChanged(agent))
        if phone.periods.isEmpty { notify(agent, of: ending, about: nil) }
        notePresence(of: desk)
        for period in phone.periods {
            stay(agent, period.project, ifGone: true)
            returned(agent, in: roomSlots[period.project]!)
        }
        guard !desks[desk].isOnline else { return }
        for period in before where desks[desk].openCount(in: period.project) > 0 {
            went(agent, in: roomSlots[period.project]!)
        }
    }

    /// Log time was set back: periods and deadlines that began later begin now.
    mutating func resetPhoneTimes() {
        for agent in phones.keys.sorted() {
            var phone = phones[agent]!
            let ahead = max(0, phone.since.milliseconds - now.time.milliseconds)
            phone.since = phone.since.adding(milliseconds: -ahead)
            phone.until = phone.until.adding(milliseconds: -ahead)
            phone.stoppedAt = phone.stoppedAt.map { min($0, now.time) }
            for place in phone.unseen.indices {
                phone.unseen[place].entry.at = min(phone.unseen[place].entry.at, now.time)
            }
            updatePeriods(phone, of: deskSlots[agent]!)
        }
        if !level.has(.unifiedReassignment) { restartOpenDeadlines() }
    }

    /// A new leader took office below level 7. Phones renew no lease, so the start of an outage is
    /// known only from `lastLease`, the latest end of a console's lease. Without one, the timers
    /// that phones keep running leave out the time since their newest countdown began.
    mutating func omitPhoneOutage(lastLease: LogTime?) {
        guard !phones.isEmpty else { return }
        restartOpenDeadlines()
        if let lastLease, now.time <= lastLease { return }
        for agent in phones.keys.sorted() where !desks[deskSlots[agent]!].isOnline {
            let desk = deskSlots[agent]!
            let starts = desks[desk].watches.compactMap { watch -> LogTime? in
                let timers = rooms[roomSlots[watch.project]!].project.settings.timers
                guard let newest = watch.dues.descending(limit: 1).first else { return nil }
                return watch.clock.moment(of: newest.reading - (timers.firstReplyMilliseconds ?? 0))
            }
            guard let start = lastLease ?? starts.max() else { continue }
            omitReplyTime(of: desk, since: min(start, now.time))
        }
        guard lastLease == nil else { return }
        for slot in rooms.indices {
            guard let watch = rooms[slot].gone,
                let newest = watch.dues.last(where: { $0.reading != GoneWatch.Due.over }),
                let patience = rooms[slot].project.settings.timers.goneMilliseconds,
                let start = watch.clock.moment(of: newest.reading - patience)
            else { continue }
            omitGoneTime(in: slot, since: min(start, now.time))
        }
    }
}
