import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The replicated part of a cluster key rotation.
@Suite struct KeyRotationTests {
    @Test func `A secret that was changed meanwhile is left alone`() throws {
        var world = World.newest
        let settings = ProjectSettings(
            name: "Help", botUsername: "help_bot", sealedToken: [1], sealedSecret: [2])
        let id = world.done(.createProject(by: nil, settings))
        let intake = world.state.project(ProjectID(id))?.intake
        world.done(
            .keys(
                .rotateKey(
                    KeyRotation(number: 1, fingerprint: [7], retired: []),
                    [
                        Resealing(.project, id: id, old: [1], new: [11]),
                        Resealing(.project, id: id, old: [3], new: [13]),
                        Resealing(.hook, id: 99, old: [1], new: [11]),
                    ])))
        let project = try #require(world.state.project(ProjectID(id)))
        #expect(project.settings.sealedToken == [11] && project.settings.sealedSecret == [2])
        #expect(project.intake == intake)
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `A rotation that was prepared before another one is refused`() {
        var world = World.newest
        let first = KeyRotation(number: 1, fingerprint: [7], retired: [])
        world.done(.keys(.rotateKey(first, [])))
        let stale = KeyRotation(number: 1, fingerprint: [8], retired: [])
        #expect(world.apply(.keys(.rotateKey(stale, []))) == .refused(.invalid("rotation")))
        world.done(.keys(.rotateKey(first, [])))
        #expect(world.state.keyRotation == first)
    }
}
