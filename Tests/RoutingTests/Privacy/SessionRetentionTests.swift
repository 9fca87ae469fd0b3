import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Deleting completed sessions at the end of their retention period.
@Suite struct SessionRetentionTests {
    private static let period: Int64 = 10_000

    /// A project that keeps sessions for `period` and never reopens one.
    private struct Team {
        var world: World
        let ana: AgentID
        let project: ProjectID

        init(_ start: World = .newest) {
            var world = start
            let ana = world.agent("ana")
            project = world.project([ana]) { $0.reopenMilliseconds = 0 }
            world.limit(ana)
            world.show(ana)
            (self.world, self.ana) = (world, ana)
            if start.state.level >= .third { retain() }
        }

        mutating func retain() {
            world.change(project) { $0.sessionRetentionMilliseconds = period }
        }

        mutating func complete(_ id: SessionID) {
            let version = world.version(id)
            world.done(.complete(id, by: ana, version: version))
        }

        mutating func completed(user: Int64, start: Start? = nil) -> SessionID {
            let id = world.write(project, user: user, start: start)
            complete(id)
            return id
        }

        mutating func wait(_ milliseconds: Int64 = period + 1) {
            world.time = world.time.adding(milliseconds: milliseconds)
        }

        mutating func expire(_ ids: SessionID...) throws -> Int64 {
            let count = world.done(.retention(.expireSessions(ids, at: world.time)))
            try world.checkRestart()
            return count
        }
    }

    @Test func `A session is deleted with all its rows when its period is over`() throws {
        var team = Team()
        var book = DeskBook()
        book.tags = ["vip"]
        team.world.done(.setDeskBook(team.project, by: nil, book))
        let id = team.world.write(team.project, user: 1)
        team.world.done(.addNote(id, by: team.ana, text: "note"))
        team.world.done(.setTags(id, by: team.ana, add: ["vip"], remove: []))
        team.complete(id)
        team.wait(Self.period)
        #expect(try team.expire(id) == 0)
        let future = team.world.time.adding(milliseconds: 1)
        #expect(team.world.done(.retention(.expireSessions([id], at: future))) == 0)
        team.wait(1)
        #expect(try team.expire(id, id) == 1)
        #expect(team.world.state.latestSession(project: team.project, user: TelegramID(1)) == nil)
        try team.world.purgeAll()
        let tables: [RowTable] = [.session, .history, .note, .tags, .tombstone]
        #expect(!team.world.rows.keys.contains { tables.map(\.rawValue).contains($0.table) })
    }

    @Test func `Open sessions and undelivered replies are kept`() throws {
        var team = Team()
        let open = team.world.write(team.project, user: 1)
        let replied = team.world.write(team.project, user: 2)
        let reply = OutboxID(team.world.done(.reply(replied, by: team.ana, text: "bye")))
        team.complete(replied)
        team.wait()
        #expect(try team.expire(open, replied) == 0)
        team.world.done(.startSending([reply], epoch: 0))
        #expect(try team.expire(replied) == 0)
        team.world.done(.finishSending(reply, epoch: 0, .sent(messageID: 4)))
        #expect(try team.expire(open, replied) == 1)
    }

    @Test(arguments: [false, true])
    func `A customer's sessions are deleted oldest first`(openedAtFirstLevel: Bool) throws {
        var team = Team(openedAtFirstLevel ? World() : .newest)
        let older = team.completed(user: 1)
        let newer = team.completed(user: 1)
        team.world.done(.raiseLevel(to: .newest))
        team.retain()
        team.wait()
        #expect(try team.expire(newer) == 0)
        team.world.state = try team.world.rebuilt()
        #expect(try team.expire(newer) == 0)
        #expect(try team.expire(older, newer) == 2)
    }

    @Test func `A token passes to the next session that has it`() throws {
        var team = Team()
        let link = team.world.link(team.project, "ad")
        let start = team.world.click(link)
        let key = ClickKey(epoch: 3, sequence: team.world.clicks)
        let older = team.completed(user: 1, start: start)
        let newer = team.completed(user: 1, start: start)
        team.wait()
        #expect(try team.expire(older) == 1)
        #expect(team.world.state.session(startedBy: key) == newer)
        #expect(try team.expire(newer) == 1)
        #expect(team.world.state.session(startedBy: key) == nil)
        #expect(team.world.state.link(link)?.starts == 1)
    }

    @Test func `The work of one entry is bounded`() throws {
        var team = Team()
        let long = team.world.write(team.project, user: 1)
        for _ in 0..<RetentionLimits.items { team.world.write(team.project, user: 1) }
        team.complete(long)
        for user in 2...RetentionLimits.sessions + 5 { _ = team.completed(user: Int64(user)) }
        team.wait()
        let time = team.world.time
        let first = team.world.state.expiredSessions(in: team.project, at: time)
        let rest = team.world.state.expiredSessions(in: team.project, at: time, after: first.next)
        #expect(first.sessions.count == RetentionLimits.sessions)
        #expect(rest.sessions.count == 5 && rest.next == nil)
        let all = Command.retention(.expireSessions(first.sessions + rest.sessions, at: time))
        #expect(team.world.apply(all) == .refused(.invalid("sessions")))
        #expect(try team.expire(long) == 1)
        #expect(
            team.world.done(.retention(.purgeHistories([HistoryPurge(long, from: 0, items: [])])))
                == 0)
        let tail = Command.retention(.purgeHistories([HistoryPurge(long, from: 10, items: [])]))
        #expect(team.world.done(tail) > 0)
        #expect(team.world.done(tail) == 0)
        #expect(team.world.history(long).count == 10)
        try team.world.checkRestart()
    }

    @Test func `Retention needs the third level`() {
        var team = Team(World())
        team.world.done(.raiseLevel(to: .second))
        var settings = team.world.state.project(team.project)!.settings
        settings.sessionRetentionMilliseconds = Self.period
        let outcome = team.world.apply(.updateProject(team.project, by: nil, settings))
        #expect(outcome == .refused(.needsLevel(.third)))
    }

    @Test(arguments: seeds(1...20))
    func `Whenever sessions are deleted, the rows rebuild the state`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 70_000 + seed, hasBots: seed > 12)
        if seed % 6 == 2 { random.faults.translation = 400 }
        if seed % 8 == 2 { random.faults.menus = 700 }
        for _ in 0..<150 { try random.step() }
        random.commit(.raiseLevel(to: .newest))
        for round in 0..<8 {
            for project in random.projects {
                random.world.change(project) { $0.sessionRetentionMilliseconds = 1 }
                if random.chance.happens(permille: 500) {
                    random.commit(random.world.foldCommand(in: project))
                    continue
                }
                let time = random.world.time
                let ids = random.world.state.expiredSessions(in: project, at: time).sessions
                random.commit(
                    .retention(.expireSessions(ids.shuffled(using: &random.chance), at: time)))
            }
            try random.world.checkRestart()
            if round.isMultiple(of: 2) { try random.world.purgeAll() }
            for _ in 0..<40 { try random.step() }
        }
    }
}

extension World {
    func checkRestart() throws {
        state.checkInvariants()
        #expect(try rebuilt() == state)
    }

    /// Does what the leader does with tombstones.
    fileprivate mutating func purgeAll() throws {
        for (session, _) in state.tombstones {
            done(
                .retention(
                    .purgeHistories([HistoryPurge(session, from: 0, items: history(session))])))
            #expect(history(session).isEmpty)
        }
        #expect(state.tombstones.isEmpty)
        try checkRestart()
    }
}
