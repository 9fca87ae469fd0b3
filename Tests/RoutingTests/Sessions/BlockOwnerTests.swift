import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct BlockOwnerTests {
    enum Block: CaseIterable { case own, managers, repeatedByManager, beforeUpgrade }

    @Test(arguments: Block.allCases)
    func `An agent who reopens a session lifts only their own block`(block: Block) throws {
        var world = World()
        world.done(.raiseLevel(to: block == .beforeUpgrade ? .fifth : .sixth))
        let (admin, ana) = (world.agent("admin", isAdmin: true), world.agent("ana"))
        let (project, user) = (world.project([ana]), TelegramID(1))
        let member = Member(agent: ana, permissions: .reply, isInScope: true)
        world.done(.setMembers(project, by: admin, [member]))
        world.show(ana)
        let session = world.write(project, user: 1)
        world.done(.bar(user, of: project, by: block == .managers ? admin : ana, true))
        if block == .repeatedByManager { world.done(.bar(user, of: project, by: admin, true)) }
        if block == .beforeUpgrade { world.done(.raiseLevel(to: .sixth)) }
        #expect(try world.rebuilt() == world.state)
        world.done(.reopen(session, by: ana, version: world.state.session(session)!.version))
        #expect(world.apply(.bar(user, of: project, by: ana, false)).isDone == (block == .own))
        #expect(world.state.isBarred(user, of: project) == (block != .own))
        world.done(.bar(user, of: project, by: admin, false))
        #expect(!world.state.isBarred(user, of: project))
    }
}
