import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct TwoFactorTests {
    private static let recovery: Text = "hash-of-a-recovery-code-32-bytes"
    private static let factor = TwoFactor(
        sealedSecret: Array("a-sealed-secret".utf8), recoveryHashes: [recovery], step: 10)

    private func enrol(_ agent: AgentID, in world: World) -> Command {
        .security(
            .enableTwoFactor(
                agent, Self.factor, tokenHash: Text(world.cookie(agent)), replaces: false))
    }

    private func enrolled() -> (World, AgentID) {
        var world = World.newest
        let ana = world.agent("ana", isAdmin: true)
        world.signIn(ana)
        world.done(enrol(ana, in: world))
        return (world, ana)
    }

    @Test func `Enrolment needs level 3 and a sign-in that still exists`() {
        var world = World()
        world.done(.raiseLevel(to: .second))
        let ana = world.agent("ana")
        #expect(world.apply(enrol(ana, in: world)) == .refused(.needsLevel(.third)))
        world.done(.raiseLevel(to: .third))
        #expect(world.apply(enrol(ana, in: world)) == .refused(.notFound))
        world.signIn(ana)
        world.done(enrol(ana, in: world))
        #expect(world.apply(enrol(ana, in: world)) == .refused(.alreadyExists))
    }

    @Test func `A sign-in without the second factor is refused`() throws {
        var (world, ana) = enrolled()
        let client = SignInClient(userAgent: "Firefox", address: "192.0.2.1")
        func signIn(_ details: SignInDetails?, _ agent: AgentID) -> Command {
            .signIn(
                agent, tokenHash: Array(repeating: 7, count: 32), idleMilliseconds: 1000,
                absoluteMilliseconds: 9000, details: details)
        }
        #expect(world.apply(signIn(nil, ana)) == .refused(.wrongState))
        #expect(world.apply(signIn(SignInDetails(network: 1), ana)) == .refused(.wrongState))
        world.done(signIn(SignInDetails(network: 1, client: client, hasSecondFactor: true), ana))
        world.done(.resetTime)
        #expect(world.state.signIns(of: ana).last?.client == client)
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `Codes work once, and the delay doubles up to an hour`() throws {
        var (world, ana) = enrolled()
        #expect(world.apply(.security(.tryCode(ana, step: 10))) == .refused(.alreadyExists))
        for _ in 1...4 { world.done(.security(.tryCode(ana, step: nil))) }
        for seconds: Int64 in [30, 60, 120, 240, 480, 960, 1920, 3600, 3600] {
            #expect(world.apply(.security(.tryCode(ana, step: nil))) == .done(id: 0))
            world.pass(milliseconds: seconds * 1000 - 1)
            #expect(world.apply(.security(.tryCode(ana, step: 11))) == .refused(.forbidden))
            world.pass(milliseconds: 1)
        }
        world.done(.security(.tryCode(ana, step: nil)))
        #expect(try world.rebuilt() == world.state)
        let locked = try #require(world.state.twoFactor(of: ana))
        #expect(locked.delay(at: world.time.adding(milliseconds: -1)) == nil, "time was set back")
        world.done(.security(.useRecoveryCode(ana, Self.recovery)))
        #expect(world.apply(.security(.useRecoveryCode(ana, Self.recovery))) == .refused(.notFound))
        #expect(world.apply(.security(.tryCode(ana, step: 11))) == .done(id: ana.rawValue))
    }

    @Test func `A new password ends the delay`() {
        var (world, ana) = enrolled()
        for _ in 1...5 { world.done(.security(.tryCode(ana, step: nil))) }
        var change = AgentChange()
        change.passwordHash = "new"
        world.done(.updateAgent(ana, by: nil, change))
        #expect(world.apply(.security(.tryCode(ana, step: 11))) == .done(id: ana.rawValue))
    }

    @Test func `Only an enrolled administrator requires it, and only others remove it`() throws {
        var (world, ana) = enrolled()
        let wei = world.agent("wei", isAdmin: true)
        #expect(world.apply(.security(.requireTwoFactor(true, by: wei))) == .refused(.wrongState))
        world.done(.security(.requireTwoFactor(true, by: ana)))
        #expect(world.state.mustEnrol(wei) && !world.state.mustEnrol(ana))
        #expect(world.apply(.security(.removeTwoFactor(ana, by: ana))) == .refused(.forbidden))
        world.done(.security(.removeTwoFactor(ana, by: nil)))
        #expect(world.state.mustEnrol(ana) && world.state.signIns(of: ana).isEmpty)
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `The routing journal has no secret, hash or client`() throws {
        let (world, ana) = enrolled()
        let blank = Command.security(
            .enableTwoFactor(
                ana, TwoFactor(sealedSecret: [], recoveryHashes: [], step: 0),
                tokenHash: Text(world.cookie(ana).maskedHash), replaces: false))
        #expect(enrol(ana, in: world).forJournal == blank)
        #expect(Command.security(.useRecoveryCode(ana, Self.recovery)).forJournal == .advance)
        let client = SignInClient(userAgent: "Firefox", address: "192.0.2.1")
        let details = SignInDetails(network: 5, client: client, hasSecondFactor: true)
        #expect(details.forJournal == SignInDetails(network: 0, hasSecondFactor: true))
        var base = JournalBase(at: world.time)
        let row = try base.take(
            .twoFactor, major: ana.rawValue, minor: 0, value: Self.factor.encodedAlone())
        #expect(row == [0, 0, 0, 0, 0])
    }
}
