import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Auto-complete after an agent has replied and unassigned a session.
@Suite struct UnassignedSessionTests {
    enum Sequel: CaseIterable { case nothing, stepIn, routed, routedAndAnswered, claimed }

    @Test(arguments: Sequel.allCases, [FeatureLevel.fifth, .sixth])
    func `The timer waits until a person attends to it`(sequel: Sequel, level: FeatureLevel) throws
    {
        var world = World()
        world.done(.raiseLevel(to: level))
        let (ana, wei) = (world.agent("ana"), world.agent("wei"))
        let manager = world.agent("manager", isAdmin: true)
        let project = world.project([ana, wei]) { $0.timers.completeMilliseconds = 1_000 }
        world.show(ana)
        let id = world.write(project, user: 1)
        world.done(.reply(id, by: ana, text: "A colleague will answer"))
        world.done(.giveBack(id, by: ana, version: world.version(id)))
        switch sequel {
        case .nothing: break
        case .stepIn: world.done(.reply(id, by: manager, text: "Soon"))
        case .routed, .routedAndAnswered: world.show(wei)
        case .claimed: world.done(.claim(id, by: wei, version: world.version(id)))
        }
        if sequel == .routedAndAnswered { world.done(.reply(id, by: wei, text: "Here")) }
        #expect(try world.rebuilt() == world.state)
        world.pass(milliseconds: 5_000)
        let completes = level == .fifth || [.routedAndAnswered, .claimed].contains(sequel)
        #expect((world.state.session(id)?.state == .completed) == completes)
    }
}
