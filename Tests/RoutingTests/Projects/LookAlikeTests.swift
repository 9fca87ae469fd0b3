import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Level 3 accepts look-alike bots and link codes. Level 4 keeps those, and refuses new ones.
@Suite struct LookAlikeTests {
    private static let taken = Outcome.refused(.alreadyExists)

    private static func third() -> World {
        var world = World()
        world.done(.raiseLevel(to: .third))
        return world
    }

    @Test func `Projects that share a bot stay editable, but are not restored`() throws {
        var world = Self.third()
        let ids = ["shop_bot", "Shop_bot"].map { (name: Text) in
            world.project([]) { ($0.botUsername, $0.sealedToken) = (name, [1]) }
        }
        world.done(.raiseLevel(to: .fourth))
        for id in ids { world.change(id) { ($0.name, $0.sealedToken, $0.botID) = ("n", [2], 7) } }
        #expect(try world.rebuilt() == world.state)
        let third = ProjectSettings(name: "n", botUsername: "SHOP_BOT")
        #expect(world.apply(.createProject(by: nil, third)) == Self.taken)
        func set(_ place: Int, _ lifecycle: Lifecycle) -> Command {
            .lifecycle(.setLifecycle(.project(ids[place]), by: nil, lifecycle, handOver: nil))
        }
        world.done(set(0, .archived))
        #expect(world.apply(set(0, .active)) == Self.taken)
        world.done(set(1, .archived))
        world.done(set(0, .active))
    }

    @Test func `Links whose codes differ in case keep working`() {
        var world = Self.third()
        let project = world.project([])
        func settings(_ code: Text) -> LinkSettings {
            LinkSettings(code: code, name: "n", project: project)
        }
        let codes: [Text] = ["vip", "Vip"]
        let ids = codes.map { LinkID(world.done(.createLink(by: nil, settings($0)))) }
        world.done(.raiseLevel(to: .fourth))
        for (id, code) in zip(ids, codes) {
            world.done(.updateLink(id, by: nil, settings(code)))
            #expect(world.state.link(sharedAs: code)?.id == id)
        }
        #expect(world.state.link(sharedAs: "VIP") == nil)
        #expect(world.apply(.updateLink(ids[1], by: nil, settings("VIP"))) == Self.taken)
        world.done(.updateLink(ids[1], by: nil, settings("other")))
        #expect(world.state.link(sharedAs: "VIP")?.id == ids[0])
    }

    @Test(arguments: [FeatureLevel.third, .fourth])
    func `The routing journal comes to the same outcomes`(level: FeatureLevel) {
        var (world, replay) = (World(), World())
        let commands: [Command] =
            [.raiseLevel(to: level)]
            + ["bot", "Bot", "bot", "other"].flatMap { (name: Text) -> [Command] in
                [
                    .createProject(by: nil, ProjectSettings(name: "n", botUsername: name)),
                    .createLink(by: nil, LinkSettings(code: name, name: "", project: ProjectID(2))),
                ]
            }
        for command in commands {
            #expect(world.apply(command) == replay.apply(command.forJournal))
        }
    }
}
