import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

@Suite struct SSOTests {
    private var world = World.newest
    private let admin: AgentID
    private let ana: AgentID
    private let project: ProjectID

    /// Ana is online, and has linked her account.
    init() {
        admin = world.agent("admin", isAdmin: true)
        ana = world.agent("ana")
        project = world.project([ana])
        world.show(admin, ana)
        configure { $0.provider = .sample }
        link(ana, "ana")
    }

    @discardableResult
    private mutating func configure(_ change: (inout SSOSettings) -> Void) -> Outcome {
        var settings = world.state.ssoSettings
        change(&settings)
        return world.apply(.sso(.configure(settings, by: admin)))
    }

    @discardableResult
    private mutating func link(_ id: AgentID, _ subject: Text) -> Outcome {
        let request = world.ssoRequest(subject, .own(id, tokenHash: Text(world.cookie(id))))
        return world.apply(.sso(.signIn(request)))
    }

    @discardableResult
    private mutating func signIn(grants: [SSOGrant]? = nil) -> Outcome {
        world.apply(.sso(.signIn(world.ssoRequest("ana", .linked(ana), grants: grants))))
    }

    private func suspension(of id: AgentID) -> Command {
        .sso(.suspend(id, generation: world.state.ssoIdentity(of: id)!.generation))
    }

    private func permissions(in project: ProjectID) -> Permissions {
        world.state.permissions(of: ana, in: project)
    }

    /// A second project, in which a rule has given Ana two permissions.
    private mutating func projectByRules() -> ProjectID {
        let other = world.project([])
        let grants = [SSOGrant(.view, in: other), SSOGrant(.reply, in: other)]
        configure { $0.rules = grants.map { SSORule(value: "v", grant: $0) } }
        signIn(grants: grants)
        #expect(permissions(in: other) == [.view, .reply])
        return other
    }

    private func check(giving grants: [SSOGrant]) -> Command {
        .sso(.applyRules(ana, generation: world.state.ssoIdentity(of: ana)!.generation, grants))
    }

    @Test mutating func `A check applies the rules, unless a sign-in has overtaken it`() {
        let other = projectByRules()
        let kept = [SSOGrant(.view, in: other)]
        let late = check(giving: kept)
        signIn()
        #expect(world.apply(late) == .duplicate)
        #expect(world.state.permissionsDiffer(of: ana, from: kept))
        world.done(check(giving: kept))
        #expect(permissions(in: other) == .view)
        #expect(!world.state.permissionsDiffer(of: ana, from: kept))
    }

    @Test mutating func `A deleted rule's permissions go at once, and stay away`() throws {
        let (other, byHand) = (projectByRules(), permissions(in: project))
        configure { $0.rules.removeLast() }
        #expect(permissions(in: other) == .view)
        configure { $0.rules = [] }
        #expect(world.apply(check(giving: [SSOGrant(.view, in: other)])) == .duplicate)
        #expect(world.state.project(other)!.members.isEmpty && permissions(in: project) == byHand)
        #expect(try world.rebuilt() == world.state)
    }

    @Test mutating func `A permission is a manager's once they add it, not when they save a list`()
    {
        let other = projectByRules()
        for permissions in [Permissions.reply, [.reply, .view]] {
            let member = Member(agent: ana, permissions: permissions, isInScope: true)
            world.done(.setMembers(other, by: admin, [member]))
        }
        signIn(grants: [])
        #expect(permissions(in: other) == .view)
    }

    @Test mutating func `A suspension frees the sessions, and lasts until the next sign-in`() {
        let session = world.write(project, user: 1)
        #expect(world.owner(session) == ana)
        world.done(suspension(of: ana))
        #expect(world.owner(session) == nil && world.state.signIns(of: ana).isEmpty)
        #expect(signIn().isDone && world.state.agent(ana)!.isActive)
    }

    @Test mutating func `A sign-in does not undo archiving, even of a suspended account`() {
        world.done(suspension(of: ana))
        world.done(.lifecycle(.setLifecycle(.agent(ana), by: admin, .archived)))
        #expect(signIn() == .refused(.forbidden))
    }

    @Test mutating func `The refusal of a token that was replaced meanwhile suspends nobody`() {
        let late = suspension(of: ana)
        signIn()
        #expect(world.apply(late) == .duplicate)
        #expect(world.state.agent(ana)!.isActive)
    }

    @Test mutating func `The last administrator is signed out, but not suspended`() {
        link(admin, "admin")
        world.done(suspension(of: admin))
        #expect(world.state.agent(admin)!.isActive && world.state.signIns(of: admin).isEmpty)
    }

    @Test mutating func `A person has one account, and an owner cannot change the link`() {
        #expect(link(admin, "ana") == .refused(SSOCommand.alreadyLinked))
        #expect(link(ana, "private") == .refused(SSOCommand.alreadyLinked))
    }

    @Test mutating func `Rules take back only what they gave`() {
        let other = world.project([])
        signIn(grants: [SSOGrant([.reply, .manage], in: project), SSOGrant(.view, in: other)])
        signIn(grants: nil)
        #expect(world.state.permissions(of: ana, in: project) == [.reply, .transfer, .manage])
        #expect(world.state.permissions(of: ana, in: other) == .view)
        signIn(grants: [])
        #expect(world.state.permissions(of: ana, in: project) == [.reply, .transfer])
        #expect(world.state.project(other)!.members.isEmpty)
    }

    @Test mutating func `While passwords are off, an emergency administrator remains`() {
        let (other, first) = (world.agent("other", isAdmin: true), admin)
        world.signIn(other)
        let refusal = configure { $0.allowsPasswords = false }
        #expect(refusal == .refused(SSOCommand.needsEmergencyAdmin))
        configure { ($0.allowsPasswords, $0.emergencyAdmins) = (false, [first]) }
        #expect(world.state.signIns(of: other).isEmpty && !world.state.signIns(of: ana).isEmpty)
        let archiving = Command.lifecycle(.setLifecycle(.agent(admin), by: other, .archived))
        #expect(world.apply(archiving) == .refused(SSOCommand.lastEmergencyAdmin))
    }

    @Test mutating func `Turning it off ends only company sign-ins, and keeps the links`() {
        configure { $0.provider = nil }
        #expect(world.state.signIns(of: ana).map(\.tokenHash) == [world.cookie(ana)])
        #expect(signIn() == .refused(.wrongState))
        configure { $0.provider = .sample }
        #expect(signIn().isDone)
    }

    @Test(arguments: seeds(1...12))
    func `Random use keeps the state consistent, stored and replayable`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 2 * seed)
        random.archives = seed.isMultiple(of: 3)
        for _ in 0..<200 {
            try random.workload.useCompanySignIn(random.projects[0])
            try random.step { world, _ in world.state.checkInvariants() }
        }
        #expect(try random.world.rebuilt() == random.world.state)
        var replay = World()
        for (time, command) in random.log {
            replay.time = time
            replay.apply(command.forJournal)
        }
        let (real, replayed) = (random.world.state, replay.state)
        #expect(replayed.agents.map(\.isActive) == real.agents.map(\.isActive))
        #expect(replayed.projects.map(\.members) == real.projects.map(\.members))
        for agent in real.agents {
            let signIns = [real, replayed].map { $0.signIns(of: agent.id).map(\.id) }
            #expect(signIns[0] == signIns[1])
        }
    }
}
