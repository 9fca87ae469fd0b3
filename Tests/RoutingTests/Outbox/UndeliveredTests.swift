import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A project in which Ana has a customer's session. Wei is her colleague, and Boss a manager.
private struct Team {
    var world = World()
    let ana, wei, boss: AgentID
    let project: ProjectID
    let session: SessionID

    init(level: FeatureLevel = .newest, _ change: (inout ProjectSettings) -> Void = { _ in }) {
        world.done(.raiseLevel(to: level))
        (ana, wei) = (world.agent("ana"), world.agent("wei"))
        boss = world.agent("boss", isAdmin: true)
        project = world.project([ana, wei]) {
            $0.timers.goneMilliseconds = nil
            change(&$0)
        }
        world.show(ana)
        world.done(.beginEpoch(1))
        session = world.write(project, user: 7)
    }

    var marked: [OutboxID] { world.state.session(session)?.undelivered?.messages ?? [] }
    var outbox: [OutboxMessage] {
        world.state.outbox(of: Chat(project: project, user: TelegramID(7)))
    }

    func list(of agent: AgentID) -> [SessionID] {
        world.state.undeliveredSessions(for: agent, in: [project], limit: 10)
    }

    /// Ana replies, and the call to Telegram begins.
    mutating func reply(_ text: Text = "solved") -> OutboxID {
        let id = OutboxID(world.done(.reply(session, by: ana, text: text)))
        world.done(.startSending([id], epoch: 1))
        return id
    }

    mutating func finish(_ id: OutboxID, _ result: DeliveryResult = .uncertain(reason: "502")) {
        world.done(.startSending([id], epoch: 1))
        world.done(.finishSending(id, epoch: 1, result))
    }

    mutating func complete() {
        world.done(.complete(session, by: ana, version: world.version(session)))
    }

    /// A reply that becomes uncertain after Complete.
    mutating func loseReply() -> OutboxID {
        let id = reply()
        complete()
        finish(id)
        return id
    }

    func check() throws {
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }
}

@Suite struct UndeliveredTests {
    enum Ending: CaseIterable { case complete, byManager, returnToBot, transfer }
    private static let failures: [DeliveryResult] = [
        .uncertain(reason: "502"), .failed(reason: "400", unreachable: nil),
    ]

    @Test(arguments: Ending.allCases, [true, false])
    func `A lost reply marks its session until it is resent`(ending: Ending, failsFirst: Bool)
        throws
    {
        for failure in Self.failures {
            var team = Team()
            let id = team.reply()
            if failsFirst { team.finish(id, failure) }
            let (session, version) = (team.session, team.world.version(team.session))
            switch ending {
            case .complete: team.complete()
            case .byManager: team.world.done(.complete(session, by: team.boss, version: version))
            case .returnToBot:
                team.world.change(team.project) { $0.botProgram.enabled = true }
                team.world.done(.bot(.returnToBot(session, by: team.ana, version: version)))
            case .transfer:
                team.world.done(
                    .transfer(
                        session, by: team.ana, to: team.wei, version: version, remark: "",
                        confirmed: true))
            }
            if !failsFirst { team.finish(id, failure) }
            let (agent, other) = ending == .transfer ? (team.wei, team.ana) : (team.ana, team.wei)
            #expect(team.marked == [id] && team.list(of: other).isEmpty)
            #expect(team.list(of: agent) == [session] && team.list(of: team.boss) == [session])
            let board = team.world.state.endedUndelivered(in: team.project, limit: 5)
            #expect(board.sessions == (ending == .transfer ? [] : [session]))
            try team.check()

            #expect(!team.world.apply(.resend(id, by: other)).isDone)
            #expect(!team.world.apply(.undelivered(.dismiss(id, by: other))).isDone)
            let state = team.world.state.session(session)!.state
            team.world.done(.resend(id, by: agent))
            #expect(team.marked.isEmpty && team.world.due() == [id])
            team.finish(id, failure)
            #expect(team.marked == [id])
            team.world.done(.resend(id, by: team.boss))
            team.finish(id, .sent(messageID: 3))
            #expect(team.list(of: team.boss).isEmpty && team.outbox.isEmpty)
            #expect(team.world.state.session(session)!.state == state)
            try team.check()
        }
    }

    @Test func `Dismissing gives the reply up and leaves its state in the history`() throws {
        var team = Team()
        let id = team.reply()
        team.complete()
        let dismiss = Command.undelivered(.dismiss(id, by: team.ana))
        #expect(team.world.apply(dismiss) == .refused(.wrongState))
        team.finish(id)
        let history = team.world.history(team.session)
        team.world.done(dismiss)
        #expect(team.marked.isEmpty && team.outbox.isEmpty && team.list(of: team.ana).isEmpty)
        #expect(team.world.history(team.session) == history)
        #expect(team.world.apply(.resend(id, by: team.ana)) == .refused(.notFound))
        try team.check()
    }

    @Test func `A new leader marks the session, and a late confirmation clears it`() throws {
        var team = Team()
        let id = team.reply()
        team.complete()
        team.world.done(.beginEpoch(2))
        #expect(team.marked == [id])
        team.world.done(.finishSending(id, epoch: 1, .sent(messageID: 3)))
        #expect(team.marked.isEmpty && team.world.state.session(team.session)!.isAnswered)
        try team.check()
    }

    @Test func `A reply that fails after auto-complete marks the session`() {
        var team = Team { $0.timers.completeMilliseconds = 60_000 }
        let id = team.reply()
        team.world.pass(milliseconds: 61_000)
        #expect(team.world.state.session(team.session)!.state == .completed)
        team.finish(id)
        #expect(team.marked == [id])
    }

    @Test func `One lost part marks a long reply, and an album is decided as a whole`() throws {
        var team = Team()
        let first = team.reply(Text(String(repeating: "word ", count: 1000)))
        team.finish(first)
        team.finish(OutboxID(first.rawValue + 1), .sent(messageID: 3))
        team.complete()
        #expect(team.marked == [first])

        team = Team()
        let file = FileOffer(
            kind: .document, name: "a", mimeType: "a/b", size: 1, holder: 1, incarnation: 1, key: 1)
        var album = OutgoingMessage(team.session, by: team.ana, text: "")
        (album.file, album.moreFiles) = (file, [file])
        team.world.done(.send(album))
        team.complete()
        team.world.done(.forgetFiles(holder: 1, but: nil))
        #expect(team.marked.count == 2)
        team.world.done(.undelivered(.dismiss(team.marked[1], by: team.ana)))
        #expect(team.marked.isEmpty && team.outbox.isEmpty)
        try team.check()
    }

    @Test func `A later reply does not hide the lost one`() throws {
        for isWrittenAfter in [true, false] {
            var team = Team()
            let lost = team.reply()
            if isWrittenAfter { team.finish(lost) }
            let next = team.reply("again")
            if !isWrittenAfter { team.finish(lost) }
            team.finish(next, .sent(messageID: 3))
            team.complete()
            #expect(team.marked == [lost])
            #expect(team.outbox.map(\.id) == team.marked)
            try team.check()
        }
    }

    @Test func `Completing gives up on a customer who is known to have blocked the bot`() {
        let blocked = DeliveryResult.failed(reason: "403", unreachable: .blockedBot)
        var team = Team()
        let known = team.reply()
        team.finish(known, blocked)
        team.complete()
        #expect(team.marked.isEmpty && team.outbox.isEmpty)

        team = Team()
        let late = team.reply()
        team.world.change(team.project) { $0.botProgram.enabled = true }
        let version = team.world.version(team.session)
        team.world.done(.bot(.returnToBot(team.session, by: team.ana, version: version)))
        team.finish(late, blocked)
        #expect(team.marked == [late] && team.list(of: team.ana) == [team.session])
    }

    @Test func `The mark outlasts a new session, and resending does not answer that one`() throws {
        var team = Team()
        let id = team.loseReply()
        team.world.pass(milliseconds: 30 * 86_400_000)
        #expect(team.world.done(.eviction(.evict([team.session]))) == 0)
        let next = team.world.write(team.project, user: 7)
        #expect(next != team.session && team.marked == [id])
        team.world.done(.resend(id, by: team.ana))
        team.finish(id, .sent(messageID: 3))
        #expect(!team.world.state.session(next)!.isAnswered)
        #expect(team.world.done(.eviction(.evict([team.session]))) == 1)
        try team.check()
    }

    enum Removal: CaseIterable { case erasure, erasureOfLater, retention, archiving }

    @Test(arguments: Removal.allCases)
    func `Erasure, retention and archiving remove the mark`(removal: Removal) throws {
        var team = Team { $0.sessionRetentionMilliseconds = 30 * 86_400_000 }
        _ = team.loseReply()
        team.world.pass(milliseconds: 31 * 86_400_000)
        switch removal {
        case .erasure, .erasureOfLater:
            if removal == .erasureOfLater { team.world.write(team.project, user: 7) }
            team.world.done(
                .erasure(.eraseCustomer(TelegramID(7), of: team.project, by: team.boss)))
        case .retention:
            team.world.done(.retention(.expireSessions([team.session], at: team.world.time)))
        case .archiving:
            team.world.done(.lifecycle(.setLifecycle(.project(team.project), by: nil, .archived)))
        }
        #expect(team.marked.isEmpty && team.outbox.isEmpty && team.list(of: team.boss).isEmpty)
        try team.check()
    }

    @Test func `The rating is asked for only once the reply is resent`() throws {
        var team = Team { ($0.ratings.enabled, $0.ratings.delaySeconds) = (true, 15) }
        let id = team.loseReply()
        team.world.pass(milliseconds: 20_000)
        #expect(team.outbox.map(\.id) == [id])
        team.world.done(.resend(id, by: team.ana))
        team.finish(id, .sent(messageID: 3))
        team.world.pass(milliseconds: 20_000)
        #expect(team.outbox.map(\.feature) == [.rating])
        try team.check()
    }

    @Test func `A rating question that waits behind the lost reply is withdrawn`() throws {
        var team = Team { ($0.ratings.enabled, $0.ratings.delaySeconds) = (true, 15) }
        let id = team.reply()
        team.complete()
        team.world.pass(milliseconds: 20_000)
        #expect(team.outbox.count == 2)
        team.finish(id)
        #expect(team.outbox.map(\.id) == [id])
        try team.check()
    }

    @Test func `An agent without a console gets a push while the mark lasts`() {
        var team = Team { $0.pushNotifications = true }
        let device = PushDeviceID(
            team.world.done(
                .push(
                    .register(
                        team.ana, tokenHash: team.world.cookie(team.ana),
                        PushRegistration(browser: 0), replacing: nil))))
        team.world.hide(team.ana)
        let id = team.loseReply()
        func due() -> [Notice] {
            team.world.state.pushQueue(of: device).notices
                .filter { team.world.state.isDue($0, for: team.ana, at: team.world.time) }
                .map(\.kind)
        }
        #expect(due() == [.undelivered])
        team.world.done(.undelivered(.dismiss(id, by: team.ana)))
        #expect(due().isEmpty)
    }

    @Test func `Level 4 marks nothing`() {
        var team = Team(level: .fourth)
        let id = team.loseReply()
        #expect(team.marked.isEmpty && team.outbox.isEmpty)
        #expect(
            team.world.apply(.undelivered(.dismiss(id, by: team.ana)))
                == .refused(.needsLevel(.fifth)))
    }
}
