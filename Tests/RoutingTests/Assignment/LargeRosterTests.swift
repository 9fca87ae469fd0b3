import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The work of one log entry in a project with many members.
@Suite struct LargeRosterTests {
    @Test(arguments: [(FeatureLevel.second, [64, 70]), (.third, [32, 64, 70])])
    func `A drain is spread over more entries from level 3 on`(
        level: FeatureLevel, expected: [Int]
    ) {
        var world = World()
        world.done(.raiseLevel(to: level))
        let agents = (0..<250).map { world.agent(Text("agent\($0)")) }
        let project = world.project(agents)
        let sessions = (1...70).map { world.write(project, user: $0) }
        world.limit(agents[0], open: 0)
        world.show(agents[0])
        var assigned: [Int] = []
        for _ in expected {
            assigned.append(sessions.count { world.owner($0) != nil })
            world.done(.advance)
        }
        #expect(assigned == expected)
    }
}
