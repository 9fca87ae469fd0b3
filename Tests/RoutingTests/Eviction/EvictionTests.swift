import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

extension World {
    /// The stored rows of an evicted session.
    func evicted(_ id: SessionID) -> EvictedSession {
        func row(_ table: RowTable) -> [UInt8]? {
            rows[RowKey(table: table.rawValue, major: id.rawValue, minor: 0)]
        }
        return EvictedSession(id, row: row(.evictedSession)!, tags: row(.evictedTags))
    }

    /// Every session that a leader could evict, however recent.
    var evictable: [SessionID] {
        let never = LogTime(milliseconds: .max)
        return state.projects.flatMap {
            state.evictableSessions(in: $0.id, completedBefore: never, restoredBefore: never)
                .sessions
        }
    }

    /// Carries out a command between two entries, so that indexes stay those of another world.
    fileprivate mutating func insert(_ command: EvictionCommand) {
        state.now.index = index
        _ = command.apply(to: &state)
        state.writeRows()
        for row in state.draft.applied.rows {
            rows[RowKey(table: row.table.rawValue, major: row.major, minor: row.minor)] = row.value
        }
        state.draft.applied.removeAll()
    }

    /// Restores what a command needs, as a node does.
    fileprivate mutating func prepare(_ command: Command) {
        // A batch from a world without eviction has no excerpts.
        if case .queueWithExcerpts(let id, let from, let users, _, _)? = command.of(
            BroadcastCommand.self)
        {
            prepare(.broadcast(.queue(id, from: from, users)))
        }
        while case let ids = state.evictedSessions(neededBy: command), !ids.isEmpty {
            insert(.restore(ids.map(evicted), readAt: index))
        }
    }
}

@Suite struct EvictionTests {
    private struct Desk {
        var world = World.newest
        let ana: AgentID
        let project: ProjectID

        init() {
            ana = world.agent("ana", isAdmin: true)
            project = world.project([ana]) { $0.reopenMilliseconds = 1_000 }
            world.show(ana)
        }

        /// A session that is completed and can no longer reopen.
        mutating func finished(user: Int64, start: Start? = nil) -> SessionID {
            let id = world.write(project, user: user, start: start)
            world.done(.complete(id, by: ana, version: world.version(id)))
            world.pass(milliseconds: 2_000)
            return id
        }
    }

    @Test(arguments: seeds(0..<(isLongRun ? 150 : 60)))
    func `Eviction changes no outcome, row, event or list of a random world`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 700_000 + 2 * seed, hasBots: seed % 5 == 0)
        if seed % 5 == 2 { random.faults.translation = 400 }
        random.archives = seed.isMultiple(of: 3)
        if seed % 10 == 1 { random.faults.menus = 700 }
        if seed % 10 == 3 { try random.serveConnectedChats() }
        for _ in 0..<250 { try random.step() }
        var (plain, evicting, dice) = (World(), World(), Dice(seed: seed))
        for (time, command) in random.log {
            if dice.once(in: 3) { evicting.insert(.evict(evicting.evictable)) }
            evicting.prepare(command)
            (plain.time, evicting.time) = (time, time)
            try #require(plain.apply(command) == evicting.apply(command), "\(command)")
            let rows = evicting.applied.rows.filter { $0.table != .restoration }
            try #require(plain.applied.rows == rows, "\(command)")
            try #require(plain.applied.events == evicting.applied.events, "\(command)")
        }
        evicting.insert(.evict(evicting.evictable))
        evicting.state.checkInvariants()
        #expect(try evicting.rebuilt() == evicting.state)
        expectSameLists(plain.state, evicting.state)
        let all = plain.state.sessions.sortedKeys
        let rows = all.filter(evicting.state.isEvicted).map(evicting.evicted)
        evicting.insert(.restore(rows, readAt: evicting.index))
        evicting.state.restorations = Restorations()
        #expect(evicting.state == plain.state)
    }

    private func expectSameLists(_ plain: RoutingState, _ evicting: RoutingState) {
        let projects = plain.projects.map(\.id)
        let all = plain.sessions.sortedKeys
        for agent in plain.agents.map(\.id) {
            let (a, b) = (
                plain.sessions(seenBy: agent, in: projects),
                evicting.sessions(seenBy: agent, in: projects)
            )
            let ofBots = [plain, evicting].map {
                $0.botSessions(seenBy: agent, in: projects, open: true, completed: true)
            }
            #expect(
                ofBots[0].newest(before: nil, limit: 50) == ofBots[1].newest(before: nil, limit: 50)
            )
            for id in all {
                #expect(ofBots[0].contains(id) == ofBots[1].contains(id))
                #expect(a.newest(before: id, limit: 3) == b.newest(before: id, limit: 3))
                #expect(a.contains(id) == b.contains(id))
                #expect(plain.canSee(agent, id) == evicting.canSee(agent, id))
            }
            for project in projects {
                let counts = [plain, evicting].map { $0.sessionCounts(seenBy: agent, in: project) }
                #expect(
                    counts[0].all == counts[1].all && counts[0].completed == counts[1].completed)
            }
        }
        for session in all.compactMap(plain.session) {
            #expect(plain.sessionBefore(session) == evicting.sessionBefore(session))
        }
    }

    @Test func `A command that needs an evicted session is refused and can be repeated`() {
        var desk = Desk()
        let first = desk.finished(user: 7)
        #expect(desk.world.done(.eviction(.evict([first]))) == 1)
        #expect(desk.world.state.session(first) == nil)
        let update = Command.update(
            InboundUpdate(
                project: desk.project, updateID: 9_000, content: .message(desk.world.message(7))))
        #expect(desk.world.apply(update) == .refused(.evicted))
        desk.world.prepare(update)
        let second = SessionID(desk.world.done(update))
        #expect(desk.world.state.session(second)?.previous == first)
    }

    @Test func `A row from before a later change does not restore a session`() throws {
        var desk = Desk()
        let id = desk.finished(user: 7)
        desk.world.done(.eviction(.evict([id])))
        let old = Command.eviction(.restore([desk.world.evicted(id)], readAt: desk.world.index))
        #expect(desk.world.done(old) == 1)
        desk.world.done(.addRemark(id, by: desk.ana, text: "later"))
        desk.world.done(.eviction(.evict([id])))
        desk.world.state = try desk.world.rebuilt()
        #expect(desk.world.done(old) == 0)
        #expect(desk.world.state.isEvicted(id))
    }

    @Test func `Open, recent and recently restored sessions stay`() {
        var desk = Desk()
        let (old, restored) = (desk.finished(user: 1), desk.finished(user: 2))
        let since = desk.world.time
        desk.world.done(.eviction(.evict([restored])))
        desk.world.done(
            .eviction(.restore([desk.world.evicted(restored)], readAt: desk.world.index)))
        let open = desk.world.write(desk.project, user: 3)
        _ = desk.finished(user: 4)
        let found = desk.world.state.evictableSessions(
            in: desk.project, completedBefore: since, restoredBefore: since)
        #expect(found.sessions == [old] && found.next == nil)
        #expect(desk.world.done(.eviction(.evict([open]))) == 0)
    }

    @Test func `An erasure needs all of its customer's sessions, and stops eviction`() {
        var desk = Desk()
        let ids = (0..<3).map { _ in desk.finished(user: 7) }
        desk.world.done(.eviction(.evict([ids[0], ids[2]])))
        let erase = Command.erasure(.eraseCustomer(TelegramID(7), of: desk.project, by: desk.ana))
        desk.world.prepare(erase)
        let erasure = ErasureID(desk.world.done(erase))
        #expect(desk.world.state.sessions(of: desk.world.state.erasure(erasure)!) == ids)
        #expect(desk.world.done(.eviction(.evict(ids))) == 0)
        for id in ids { desk.world.done(.erasure(.eraseSession(erasure, id, from: 0, []))) }
        desk.world.done(.erasure(.finishErasure(erasure)))
        let (end, never) = (desk.world.index, LogTime(milliseconds: .max))
        let found = [end - 1, end].map {
            desk.world.state.evictableSessions(
                in: desk.project, completedBefore: never, restoredBefore: never, erasedThrough: $0
            ).sessions
        }
        #expect(found == [[], ids])
    }

    @Test func `A restart during an erasure does not tie a new session to the erased ones`() throws
    {
        var desk = Desk()
        let erased = (0..<2).map { _ in desk.finished(user: 7) }
        let erase = Command.erasure(.eraseCustomer(TelegramID(7), of: desk.project, by: desk.ana))
        let erasure = ErasureID(desk.world.done(erase))
        let new = desk.finished(user: 7)
        desk.world.state = try desk.world.rebuilt()
        desk.world.done(.erasure(.eraseSession(erasure, erased[0], from: 0, [])))
        desk.world.done(.erasure(.finishErasure(erasure)))
        #expect(desk.world.done(.eviction(.evict(erased))) == 2)
        let state = desk.world.state
        #expect(state.evictedSessions(neededBy: erase).isEmpty)
        #expect(state.earlierSession(try #require(state.session(new))) == nil)
    }

    @Test func `The journal gets a restored session without its name, and none that expires`() {
        var desk = Desk()
        let id = desk.finished(user: 7)
        desk.world.done(.eviction(.evict([id])))
        var rows = desk.world.evicted(id)
        var replay = Desk()
        replay.world.index = desk.world.index
        replay.world.done(Command.eviction(.restore([rows], readAt: 0)).forJournal)
        #expect(replay.world.state.latestSession(project: desk.project, user: TelegramID(7)) == id)
        #expect(replay.world.state.session(id)?.name == "")
        rows.isExpiring = true
        #expect(Command.eviction(.restore([rows], readAt: 0)).forJournal == .advance)
    }

    @Test func `Sessions that feature level 1 did not link stay in memory`() {
        var world = World()
        let ana = world.agent("ana", isAdmin: true)
        let project = world.project([ana]) { $0.reopenMilliseconds = 0 }
        let ids = [1, 1, 2].map { (user: Int64) in
            let id = world.write(project, user: user)
            world.done(.complete(id, by: ana, version: world.version(id)))
            return id
        }
        #expect(world.apply(.eviction(.evict(ids))) == .refused(.needsLevel(.fourth)))
        world.done(.raiseLevel(to: .newest))
        #expect(world.evictable == [ids[2]])
    }
}
