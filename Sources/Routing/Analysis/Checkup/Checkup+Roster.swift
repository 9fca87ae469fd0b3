import Assignment

// The checks of who may be given what comes in: roster, scope, seats.
extension RoutingState {
    func roster(in slot: Int) -> [Checkup.RosterFinding] {
        let room = rooms[slot]
        var findings: [Checkup.RosterFinding] = []
        let members = room.team.members.filter(\.mayReply).count
        if members == 0 { findings.append(.empty) }
        for pool in room.team.pools where !pool.isManned {
            findings.append(.emptyPool(pool.id, links: linkCount(of: pool.id)))
        }
        return findings.isEmpty
            ? [.manned(members: members, pools: room.team.pools.count)] : findings
    }

    func scope(in slot: Int) -> [Checkup.RosterFinding] {
        let room = rooms[slot]
        var findings: [Checkup.RosterFinding] = []
        let able = room.team.members.filter { $0.rules.isEmpty }
        if able.isEmpty {
            findings.append(.nobodyInScope)
        } else {
            findings.append(.inScope(able.count))
            for pool in room.team.pools where pool.isManned {
                let bit = room.team.poolMask(pool.id)
                if able.contains(where: { $0.pools & bit != 0 }) { continue }
                findings.append(.poolOutOfScope(pool.id, links: linkCount(of: pool.id)))
            }
            let agents = Set(able.map(\.agent))
            let tags = able.reduce(0) { $0 | $1.tags }
            for link in linkList
            where link.lifecycle == .active && link.settings.project == room.project.id
                && link.settings.isEnabled
            {
                findings += wishes(of: link, agents: agents, tags: tags, in: room)
            }
        }
        for place in room.team.members where place.rules == .notInScope {
            findings.append(.leftOut(place.agent, waiting: room.queue.count))
        }
        return findings
    }

    /// What a link wants of its agents that nobody has.
    private func wishes(
        of link: Link, agents: Set<AgentID>, tags: UInt64, in room: ProjectRoom
    ) -> [Checkup.RosterFinding] {
        var findings: [Checkup.RosterFinding] = []
        let language = link.settings.language
        if !language.isEmpty, room.team.hasLanguages,
            tags & room.team.languageMasks(language).related == 0
        {
            findings.append(.unspoken(link.id, language: language))
        }
        let prefer = link.settings.prefer
        if !prefer.isEmpty {
            let wanted = room.team.tagMask(prefer.tags)
            let isThere = tags & wanted != 0 || prefer.agents.contains(where: agents.contains)
            if !isThere { findings.append(.preferredNobody(link.id)) }
        }
        return findings
    }

    func seats(in slot: Int) -> [Checkup.RosterFinding] {
        let room = rooms[slot]
        guard let seats = room.project.settings.seats.map(Int.init) else {
            return [.seatsUnlimited]
        }
        let able = room.team.members.filter(\.mayReply)
        let over = able.filter { $0.rules.contains(.overSeat) }
        return [.seats(taken: able.count - over.count, of: seats)]
            + over.map { .overSeat($0.agent, seats: seats) }
    }

    private func linkCount(of pool: PoolID) -> Int {
        linkList.count {
            $0.settings.pool == pool && $0.settings.isEnabled && $0.lifecycle == .active
        }
    }
}
