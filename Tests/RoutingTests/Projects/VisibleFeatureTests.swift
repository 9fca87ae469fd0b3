import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The optional features that the console lists for a project.
@Suite struct VisibleFeatureTests {
    private var world = World.newest
    private let project: ProjectID

    init() { project = world.project([]) }

    private var visible: VisibleFeatures? {
        world.state.project(project).map(world.state.visibleFeatures)
    }

    /// Applies a command, which must tell consoles about the project.
    @discardableResult
    private mutating func announce(_ command: Command) -> Int64 {
        let id = world.done(command)
        #expect(world.applied.events.contains(.projectChanged(project)))
        return id
    }

    private func changing(_ change: (inout ProjectSettings) -> Void) -> Command {
        var settings = world.state.project(project)!.settings
        change(&settings)
        return .updateProject(project, by: nil, settings)
    }

    @Test mutating func `A switch is no use of the feature`() {
        #expect(visible?.turnedOn == [] && visible?.inUse == [] && visible?.permitted == [])
        announce(changing { $0.optionalFeatures = [.menu] })
        #expect(visible?.turnedOn == [.menu] && visible?.inUse == [])
    }

    @Test mutating func `Segments and broadcasts count until the last is deleted`() throws {
        let other = world.project([])
        world.done(.segments(.save(nil, in: other, by: nil, name: "a", CustomerFilter())))
        #expect(visible?.inUse == [])
        let segment = SegmentID(
            announce(.segments(.save(nil, in: project, by: nil, name: "a", CustomerFilter()))))
        let content = BroadcastContent(name: "News", segment: segment, text: "Hello")
        let first = BroadcastID(announce(.broadcast(.save(nil, in: project, by: nil, content))))
        let second = BroadcastID(world.done(.broadcast(.save(nil, in: project, by: nil, content))))
        world.done(.broadcast(.save(second, in: project, by: nil, content)))
        world.done(.broadcast(.remove(first, by: nil)))
        #expect(visible?.inUse == [.customers, .broadcasts])
        #expect(try world.rebuilt() == world.state)
        announce(.broadcast(.remove(second, by: nil)))
        announce(.segments(.remove(segment, of: project, by: nil)))
        #expect(visible?.inUse == [])
        #expect(try world.rebuilt() == world.state)
    }

    @Test mutating func `Settings and ad spend count as use`() {
        let schema = CustomerSchema(tags: [CustomerTag(name: "vip")])
        announce(.profile(.setSchema(project, by: nil, schema)))
        announce(changing { $0.ratings.enabled = true })
        announce(changing { $0.botProgram.enabled = true })
        let entry = SpendEntry(
            link: world.link(project, "ad"), day: AdSpend.days.lowerBound, amount: .usd(100))
        announce(.adSpend(.set(project, by: nil, [entry])))
        #expect(visible?.inUse == [.customers, .ratings, .revenue, .botProgram])
    }

    @Test func `Only a member's own permission counts`() throws {
        var project = try #require(world.state.project(project))
        project.members = [Member(agent: AgentID(90), permissions: .all)]
        #expect(world.state.visibleFeatures(of: project).permitted == [])
        project.members.append(Member(agent: AgentID(91), permissions: .broadcast))
        #expect(world.state.visibleFeatures(of: project).permitted == [.broadcasts])
    }

    @Test func `Use at level 4 is announced with level 5, and not before`() throws {
        var world = World()
        world.done(.raiseLevel(to: .fourth))
        let id = world.project([])
        world.done(.segments(.save(nil, in: id, by: nil, name: "a", CustomerFilter())))
        #expect(!world.applied.events.contains(.projectChanged(id)))
        let project = try #require(world.state.project(id))
        world.done(.raiseLevel(to: .fifth))
        #expect(world.applied.events.contains(.projectChanged(id)))
        #expect(world.state.visibleFeatures(of: project).inUse == [.customers])
    }
}
