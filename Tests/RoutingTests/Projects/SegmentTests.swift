import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Saved filters of customers.
@Suite struct SegmentTests {
    private var world = World.newest
    private let project: ProjectID

    init() { project = world.project([]) }

    private func saving(
        _ name: Text, _ filter: CustomerFilter = CustomerFilter(), over id: SegmentID? = nil,
        by agent: AgentID? = nil
    ) -> Command {
        .segments(.save(id, in: project, by: agent, name: name, filter))
    }

    @Test mutating func `A segment is saved, changed under a condition and removed`() throws {
        let id = SegmentID(world.done(saving("a")))
        let seen = try #require(world.state.version(of: Setting(.segment, of: id)))
        #expect(world.apply(saving("a")) == .refused(.alreadyExists))
        world.done(.ifUnchanged(since: seen, saving("b", over: id)))
        #expect(!world.apply(.ifUnchanged(since: seen, saving("c", over: id))).isDone)
        #expect(world.state.segments(of: project).map(\.name) == ["b"])
        #expect(try world.rebuilt() == world.state)
        let other = world.project([])
        #expect(world.apply(.segments(.remove(id, of: other, by: nil))) == .refused(.notFound))
        world.done(.segments(.remove(id, of: project, by: nil)))
        #expect(world.apply(saving("b", over: id)) == .refused(.notFound))
        #expect(world.state.settingVersions[Setting(.segment, of: id)] == nil)
        #expect(try world.rebuilt() == world.state)
    }

    @Test mutating func `Only managers save segments, within the limits`() {
        let agent = world.agent("ana")
        #expect(world.apply(saving("a", by: agent)) == .refused(.forbidden))
        var filter = CustomerFilter()
        filter.tags = Array(repeating: .init("t"), count: CustomerFilter.Limits.conditions + 1)
        #expect(world.apply(saving("a", filter)) == .refused(.invalid("filter")))
        for number in 1...Segment.limit { world.done(saving(Text("\(number)"))) }
        #expect(world.apply(saving("a")) == .refused(.invalid("segments")))
        world.done(saving("a", over: world.state.segments(of: project)[0].id))
    }

    @Test mutating func `A segment follows a renamed tag, and names what was removed`() {
        let seats = CustomerField(key: "seats", label: "Seats", kind: .number)
        var schema = CustomerSchema(fields: [seats], tags: [CustomerTag(name: "vip")])
        world.done(.profile(.setSchema(project, by: nil, schema)))
        var filter = CustomerFilter()
        (filter.withoutTags, filter.fields) = ([.init("vip")], [.init("seats", .atLeast, "5")])
        world.done(saving("a", filter))
        filter = world.state.segments(of: project)[0].filter
        schema = world.state.customerSchema(of: project)
        func mismatch(_ change: (inout CustomerSchema) -> Void) -> CustomerFilter.Mismatch? {
            change(&schema)
            world.done(.profile(.setSchema(project, by: nil, schema)))
            return world.state.resolve(filter, in: project).mismatch
        }
        #expect(mismatch { $0.tags[0].name = "gold" } == nil)
        #expect(world.state.resolve(filter, in: project).filter.withoutTags[0].name == "gold")
        #expect(mismatch { $0.fields[0].kind = .date } == .value(0))
        #expect(mismatch { $0.fields[0].kind = .text } == .comparison(0))
        #expect(mismatch { $0.fields = [] } == .field(0))
        #expect(mismatch { $0.tags = [] } == .tag(0, isExcluded: true))
        #expect(
            mismatch { $0 = CustomerSchema(fields: [seats], tags: [.init(name: "vip")]) } == nil)
        filter.link = world.link(world.project([]), "elsewhere")
        #expect(world.state.resolve(filter, in: project).mismatch == .link)
    }
}
