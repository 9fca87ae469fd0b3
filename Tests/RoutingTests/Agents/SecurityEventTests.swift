import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct SecurityEventTests {
    private var world = World.newest
    private let admin: AgentID
    private let ana: AgentID

    init() {
        admin = world.agent("admin", isAdmin: true)
        ana = world.agent("ana")
    }

    private func lines(_ log: AuditLog, of actor: AgentID? = nil) -> [Int64] {
        world.state.auditLines(in: log, before: nil, actor: actor, limit: .max) { _ in true }
    }

    @Test mutating func `Failures and sign-ins displace only their own kind`() throws {
        let (changes, ofAdmin) = (lines(.changes), lines(.signIns, of: admin))
        for number in 0..<1_010 {
            let hash =
                [UInt8(number >> 8), UInt8(number & 255)] + [UInt8](repeating: 77, count: 30)
            world.done(.security(.recordFailures(node: 1, count: 5, logins: "", addresses: "a")))
            world.done(
                .signIn(ana, tokenHash: hash, idleMilliseconds: 9_000, absoluteMilliseconds: 9_000))
        }
        #expect(lines(.changes) == changes && lines(.signIns, of: admin) == ofAdmin)
        #expect(lines(.signIns).count == 2_000 + ofAdmin.count)
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `Level 5 records no sign-in, and keeps a deleted rule's permissions`() {
        var world = World()
        world.done(.raiseLevel(to: .fifth))
        let (admin, project) = (world.agent("admin", isAdmin: true), world.project([]))
        var settings = SSOSettings()
        settings.provider = .sample
        world.done(.sso(.configure(settings, by: admin)))
        let request = world.ssoRequest(
            "bo", .new(login: "bo", name: "Bo", passwordHash: "x", loginKey: nil),
            grants: [SSOGrant(.view, in: project)])
        let bo = AgentID(world.done(.sso(.signIn(request))))
        world.done(.sso(.configure(settings, by: admin)))
        #expect(world.state.permissions(of: bo, in: project) == .view)
        #expect(world.state[.signIns].marks.isEmpty)
    }

    @Test func `A sign-in by link has a flag of level 6`() throws {
        var details = SignInDetails(network: 5, hasSecondFactor: true)
        details.isByLink = true
        #expect(details.encodedAlone() == [5, 0, 3] && details.level == .sixth)
        #expect(try SignInDetails(alone: [5, 0, 3]) == details)
    }

    @Test mutating func `A change of membership is recorded once, in any order`() throws {
        let outcomes = [2, 1, 2, 1].map {
            world.apply(.security(.recordMember(4, index: $0, before: "", after: "learner"))).isDone
        }
        #expect(outcomes == [true, true, false, false])
        #expect(try world.rebuilt() == world.state)
    }

    @Test mutating func `Only an administrator ends another account's sign-in`() {
        world.show(admin, ana)
        let (ofAdmin, ofAna) = (Text(world.cookie(admin)), Text(world.cookie(ana)))
        let refused = world.apply(.security(.revokeSignIn(admin, tokenHash: ofAdmin, by: ana)))
        #expect(refused == .refused(.forbidden))
        world.done(.security(.revokeSignIn(ana, tokenHash: ofAna, by: admin)))
        #expect(world.state.signIns(of: ana).isEmpty)
        #expect(lines(.signIns, of: admin).first == lines(.changes).first)
    }
}
