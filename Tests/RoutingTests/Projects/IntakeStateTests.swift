import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The replicated record of changes that Telegram may not know yet.
@Suite struct IntakeStateTests {
    private static func settings(secret: UInt8) -> ProjectSettings {
        ProjectSettings(
            name: "Help", botUsername: "help_bot", sealedToken: [1], sealedSecret: [secret])
    }

    @Test func `Old secrets are bounded, and last until the newest change is synced`() throws {
        var world = World.newest
        let id = ProjectID(world.done(.createProject(by: nil, Self.settings(secret: 0))))
        var indexes: [UInt64] = []
        for secret in UInt8(1)...6 {
            world.done(.updateProject(id, by: nil, Self.settings(secret: secret)))
            indexes.append(try #require(world.state.project(id)?.intake.pendingSync))
        }
        world.done(.reportIntake(id, .synced(indexes[4])))
        #expect(world.state.project(id)?.intake.oldSecrets == [[0], [3], [4], [5]])
        #expect(try world.rebuilt() == world.state)
        world.done(.reportIntake(id, .synced(indexes[5])))
        #expect(world.state.project(id)?.intake == IntakeState())
    }

    @Test func `Level 2 stores nothing new`() {
        var world = World()
        world.done(.raiseLevel(to: .second))
        let id = ProjectID(world.done(.createProject(by: nil, Self.settings(secret: 0))))
        var settings = Self.settings(secret: 1)
        world.done(.updateProject(id, by: nil, settings))
        #expect(world.state.project(id)?.intake == IntakeState())
        settings.intake = .polling
        #expect(world.apply(.updateProject(id, by: nil, settings)) == .refused(.needsLevel(.third)))
    }
}
