import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct TokenManagedTests {
    @Test(arguments: [FeatureLevel.third, .fourth], [nil, 0, 5] as [UInt64?])
    func `From level 4 on, a token's account removes no second factor`(
        level: FeatureLevel, loginKey: UInt64?
    ) throws {
        var world = World()
        world.done(.raiseLevel(to: level))
        let owner = world.agent("owner", isAdmin: true)
        let create = Command.createAgent(
            by: owner, login: "made", name: "", passwordHash: "x", isAdmin: true,
            loginKey: loginKey)
        let made = AgentID(world.done(.through(APITokenID(1), create)))
        #expect(try world.rebuilt() == world.state)
        let commands: [Command] = [
            .security(.removeTwoFactor(owner, by: made)),
            .security(.requireTwoFactor(false, by: made)),
            .through(APITokenID(1), .security(.removeTwoFactor(made, by: owner))),
        ]
        for command in commands {
            #expect((world.apply(command) == .refused(.forbidden)) == (level == .fourth))
        }
    }

    @Test func `A password from a sign-in that a reset has ended restricts the account`() {
        var world = World.newest
        let ana = world.agent("ana")
        world.signIn(ana)
        var change = AgentChange()
        change.passwordHash = "new"
        world.done(.updateAgent(ana, by: nil, change))
        change.staying = world.cookie(ana)
        world.done(.updateAgent(ana, by: ana, change))
        #expect(world.state.agent(ana)?.isTokenManaged == true)
    }
}
