import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A project with push notifications. Its agents are signed in, and have a device but no console.
private struct Team {
    var world = World.newest
    let ana, wei, chief: AgentID
    let project: ProjectID
    var devices: [AgentID: PushDeviceID] = [:]

    init(_ change: (inout ProjectSettings) -> Void = { _ in }) {
        (ana, wei) = (world.agent("ana"), world.agent("wei"))
        chief = world.agent("chief", isAdmin: true)
        project = world.project([ana, wei]) {
            ($0.pushNotifications, $0.assignOffline) = (true, .after(milliseconds: 0))
            $0.timers.goneMilliseconds = nil
            change(&$0)
        }
        for (browser, agent) in [ana, wei, chief].enumerated() {
            world.limit(agent)
            world.signIn(agent)
            devices[agent] = PushDeviceID(world.done(register(agent, browser: browser)))
        }
    }

    func register(_ agent: AgentID, browser: Int, replacing: PushDeviceID? = nil) -> Command {
        .push(
            .register(
                agent, tokenHash: world.cookie(agent), PushRegistration(browser: browser),
                replacing: replacing))
    }

    func queue(_ agent: AgentID) -> PushQueue { world.state.pushQueue(of: devices[agent]!) }

    /// The waiting notifications that the leader would send now.
    func due(_ agent: AgentID) -> [Notice] {
        queue(agent).notices.filter { world.state.isDue($0, for: agent, at: world.time) }
            .map(\.kind)
    }

    /// The report of an attempt to send Ana's oldest notification.
    func report(_ result: AttemptResult, status: UInt32?, retryAfter: UInt32 = 0) -> Command {
        let attempt = AttemptReport(
            sequence: queue(ana).notices[0].sequence, failures: queue(ana).retry.failures,
            result: result, status: status, milliseconds: status.map { _ in 5 })
        return .push(.finish([PushReport(devices[ana]!, attempt, retryAfterSeconds: retryAfter)]))
    }

    mutating func transfer(_ session: SessionID, by: AgentID, to: AgentID) {
        world.done(
            .transfer(
                session, by: by, to: to, version: world.version(session), remark: "",
                confirmed: true))
    }

    func check() throws {
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }
}

@Suite struct PushDeviceTests {
    private let day: Int64 = 86_400_000

    @Test func `A device outlives its sign-in, and ends 30 days after its renewal`() throws {
        var team = Team()
        team.world.pass(milliseconds: 20 * day)
        #expect(team.world.apply(team.register(team.ana, browser: 0)) == .refused(.forbidden))
        team.world.signIn(team.ana)
        let renewed = team.world.done(team.register(team.ana, browser: 0))
        #expect(PushDeviceID(renewed) == team.devices[team.ana])
        team.world.pass(milliseconds: 10 * day - 1)
        #expect(team.world.state.pushDevices.count == 3)
        team.world.pass(milliseconds: 1)
        #expect(team.world.state.pushDevices.map(\.agent) == [team.ana])
        try team.check()
        team.world.pass(milliseconds: 20 * day)
        #expect(team.world.state.features.push == PushFeature())
    }

    @Test(arguments: 0..<8)
    func `A device ends when its sign-in is revoked`(way: Int) throws {
        var team = Team()
        let (ana, cookie) = (team.ana, team.world.cookie(team.ana))
        let other = [UInt8](repeating: 9, count: 32)
        team.world.done(
            .signIn(ana, tokenHash: other, idleMilliseconds: day, absoluteMilliseconds: day))
        team.world.write(team.project, user: 1)
        var (password, deactivation) = (AgentChange(), AgentChange())
        (password.passwordHash, deactivation.isActive) = ("y", false)
        let commands: [Command] = [
            .signOut(ana, tokenHash: cookie), .security(.endSignIn(ana, tokenHash: Text(cookie))),
            .security(.endOtherSignIns(ana, tokenHash: Text(other))),
            .forceOffline(ana, by: team.chief), .updateAgent(ana, by: team.chief, password),
            .updateAgent(ana, by: team.chief, deactivation),
            .lifecycle(.setLifecycle(.agent(ana), by: team.chief, .archived)),
            .push(.remove(team.devices[ana]!, by: ana)),
        ]
        team.world.done(commands[way])
        #expect(team.world.state.pushDevices.map(\.agent) == [team.wei, team.chief])
        try team.check()
    }

    @Test func `A device follows its sign-in to another node, and ignores other sign-ins`() {
        var team = Team()
        let (other, moved) = ([UInt8](repeating: 8, count: 32), [UInt8](repeating: 9, count: 32))
        team.world.done(
            .signIn(team.ana, tokenHash: other, idleMilliseconds: day, absoluteMilliseconds: day))
        team.world.done(.moveSignIn(from: team.world.cookie(team.ana), to: moved))
        team.world.done(.signOut(team.ana, tokenHash: other))
        team.world.done(.security(.endOtherSignIns(team.ana, tokenHash: Text(moved))))
        #expect(team.world.state.hasPushDevice(team.ana))
        team.world.done(.signOut(team.ana, tokenHash: moved))
        #expect(!team.world.state.hasPushDevice(team.ana))
    }

    @Test func `A subscription moves to the next account, without its notifications`() throws {
        var team = Team()
        team.world.write(team.project, user: 1)
        let anas = team.devices[team.ana]!
        #expect(team.world.apply(.push(.remove(anas, by: team.wei))) == .refused(.notFound))
        #expect(team.world.apply(.push(.test(anas, by: team.wei))) == .refused(.notFound))
        team.world.done(team.register(team.wei, browser: 5, replacing: anas))
        #expect(team.due(team.ana) == [.assigned])
        team.world.done(team.register(team.wei, browser: 0))
        #expect(
            !team.world.state.hasPushDevice(team.ana)
                && team.world.state.features.push.queues.isEmpty)
        try team.check()
    }

    @Test func `Only a new device needs a free place and a project that sends`() throws {
        var team = Team()
        for browser in 11...19 { team.world.done(team.register(team.ana, browser: browser)) }
        #expect(
            team.world.apply(team.register(team.ana, browser: 20))
                == .refused(PushDevice.Limits.tooMany))
        team.world.change(team.project) { $0.pushNotifications = false }
        #expect(team.world.apply(team.register(team.wei, browser: 20)) == .refused(.wrongState))
        team.world.done(team.register(team.ana, browser: 11))
        team.world.done(team.register(team.ana, browser: 20, replacing: team.devices[team.ana]))
        #expect(team.world.state.pushDevices(of: team.ana).count == 10)
        try team.check()
    }

    @Test func `Adding and removing a device is audited, and a renewal is not`() {
        var team = Team()
        let commands = [
            team.register(team.ana, browser: 0), team.register(team.ana, browser: 5),
            .push(.remove(team.devices[team.ana]!, by: team.ana)),
        ]
        let records = commands.map { command in
            team.world.done(command)
            return team.world.applied.rows.count { $0.table == .audit }
        }
        #expect(records == [0, 1, 1])
    }

    @Test func `Of two proposed keys the first stays`() throws {
        var team = Team()
        for byte: UInt8 in [1, 2] { team.world.done(.push(.setKey(sealed: [byte], replacing: []))) }
        #expect(team.world.state.sealedPushKey == [1])
        try team.check()
    }

    @Test func `The journal keeps which devices exist, and nothing else of them`() throws {
        var team = Team()
        var tape = try Tape(after: team.world).base
        team.world.write(team.project, user: 1)
        var named = PushRegistration(browser: 1)
        named.name = "Wei's phone"
        let commands = [
            team.report(.gone(reason: "410"), status: 410), team.register(team.chief, browser: 7),
            .push(.register(team.wei, tokenHash: team.world.cookie(team.wei), named)),
        ]
        for command in commands {
            team.world.done(command)
            var applied = Applied()
            _ = tape.apply(
                command.forJournal, at: team.world.index, time: team.world.time, into: &applied)
        }
        #expect(tape.pushDevices.map(\.id) == team.world.state.pushDevices.map(\.id))
        #expect(tape.pushDevices.map(\.agent) == [team.wei, team.chief, team.chief])
        for device in tape.pushDevices {
            #expect(device.registration.sealed.isEmpty && device.registration.name.isEmpty)
        }
    }
}

@Suite struct PushQueueTests {
    @Test func `An assignment stands for its messages, and a later message is notified`() throws {
        var team = Team()
        for _ in 0..<3 { team.world.write(team.project, user: 1) }
        #expect(team.due(team.ana) == [.assigned] && team.due(team.wei).isEmpty)
        let delivered = team.report(.delivered, status: 201)
        team.world.done(delivered)
        #expect(team.due(team.ana).isEmpty)
        team.world.write(team.project, user: 1)
        team.world.done(delivered)
        #expect(team.due(team.ana) == [.message])
        try team.check()
    }

    @Test func `Only a visible page keeps devices quiet`() {
        var team = Team()
        team.world.page(team.ana, isVisible: true)
        team.world.write(team.project, user: 1)
        #expect(team.world.state.features.push.queues.isEmpty)
        team.world.page(team.ana, isVisible: false)
        team.world.write(team.project, user: 1)
        #expect(team.due(team.ana) == [.message])
        team.world.page(team.ana, isVisible: true, shown: UInt64(team.world.index))
        team.world.done(.push(.test(team.devices[team.ana]!, by: team.ana)))
        #expect(team.due(team.ana) == [.test])
    }

    @Test func `A transfer and a mention notify the colleague, and not their author`() throws {
        var team = Team()
        let session = team.world.write(team.project, user: 1)
        team.transfer(session, by: team.ana, to: team.wei)
        #expect(team.due(team.ana).isEmpty && team.due(team.wei) == [.assigned])
        team.world.done(
            .mentions(
                .mention(session, by: team.wei, text: "look", colleagues: [team.wei, team.chief])))
        #expect(team.due(team.chief) == [.mention] && team.due(team.wei) == [.assigned])
        team.world.done(.mentions(.markRead(team.chief, index: team.world.index)))
        #expect(team.due(team.chief).isEmpty)
        let members = [team.ana, team.wei, team.chief].map { Member(agent: $0, permissions: .all) }
        team.world.done(.setMembers(team.project, by: nil, members))
        team.world.done(.takeOver(session, by: team.chief, version: team.world.version(session)))
        #expect(team.due(team.chief).isEmpty)
        try team.check()
    }

    @Test(arguments: [true, false])
    func `Managers are notified of a missed target until the reply`(isFirstReply: Bool) {
        var team = Team {
            if isFirstReply {
                ($0.timers.firstReplyMilliseconds, $0.timers.firstReplyMoves) = (5000, 0)
            } else {
                $0.replyTargetMilliseconds = 5000
            }
        }
        team.world.page(team.ana, isVisible: true)
        let session = team.world.write(team.project, user: 1)
        team.world.pass(milliseconds: 5000)
        #expect(team.due(team.chief) == [.overdue] && team.due(team.wei).isEmpty)
        team.world.done(.reply(session, by: team.ana, text: "Sorry"))
        #expect(team.due(team.chief).isEmpty)
    }

    @Test(arguments: 0..<5)
    func `A waiting notification is skipped once it is pointless or forbidden`(way: Int) {
        var team = Team()
        let session = team.world.write(team.project, user: 1)
        #expect(team.due(team.ana) == [.assigned])
        switch way {
        case 0: team.world.change(team.project) { $0.pushNotifications = false }
        case 1: team.world.done(.setMembers(team.project, by: nil, []))
        case 2:
            team.world.done(
                .erasure(.eraseCustomer(TelegramID(1), of: team.project, by: team.chief)))
        case 3:
            team.world.done(.complete(session, by: team.ana, version: team.world.version(session)))
        default: team.world.pass(milliseconds: PushQueue.Limits.expiryMilliseconds)
        }
        #expect(team.due(team.ana).isEmpty)
        team.world.done(team.report(.gone(reason: "skipped"), status: nil))
        #expect(team.queue(team.ana).notices.isEmpty && team.queue(team.ana).lastResult == nil)
        #expect(team.world.state.hasPushDevice(team.ana))
    }

    @Test func `A project without the setting queues nothing`() {
        var team = Team()
        team.world.change(team.project) { $0.pushNotifications = false }
        team.world.write(team.project, user: 1)
        #expect(team.world.state.features.push.queues.isEmpty)
    }

    @Test func `A full queue drops its oldest notification`() throws {
        var team = Team()
        let sessions = (1...50).map { team.world.write(team.project, user: $0) }
            .filter { team.world.owner($0) == team.ana }
        #expect(sessions.count == 25)
        #expect(team.queue(team.ana).notices.map(\.session) == sessions.suffix(20).map { $0 })
        try team.check()
    }

    @Test func `A failure counts once, waits as asked, and a rejection is not retried`() throws {
        var team = Team()
        team.world.write(team.project, user: 1)
        let failure = team.report(.failed(reason: "503"), status: 503)
        for _ in 0..<2 { team.world.done(failure) }
        #expect(team.queue(team.ana).retry.notBefore == team.world.time.adding(milliseconds: 2000))
        team.world.done(team.report(.failed(reason: "429"), status: 429, retryAfter: .max))
        team.world.done(.push(.test(team.devices[team.ana]!, by: team.ana)))
        #expect(
            team.queue(team.ana).retry.notBefore == team.world.time.adding(milliseconds: 3_600_000))
        try team.check()
        team.world.done(team.report(.failed(reason: "400"), status: 400))
        #expect(team.due(team.ana) == [.test] && team.queue(team.ana).lastResult?.status == 400)
    }

    @Test func `Moving log time back shortens lifetimes and ends a backoff`() throws {
        var team = Team()
        let start = team.world.time
        team.world.pass(milliseconds: 3_600_000)
        team.world.done(team.register(team.ana, browser: 0))
        team.world.write(team.project, user: 1)
        team.world.done(team.report(.failed(reason: "503"), status: 503))
        team.world.time = start
        team.world.done(.resetTime)
        let lifetime = PushDevice.Limits.lifetimeMilliseconds
        #expect(
            team.world.state.pushDevices.allSatisfy {
                $0.expiresAt == start.adding(milliseconds: lifetime)
            })
        #expect(team.queue(team.ana).retry.notBefore == nil)
        #expect(team.queue(team.ana).notices.map(\.at) == [start])
        try team.check()
    }
}
