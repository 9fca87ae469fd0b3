import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Stored filters whose tag or field is removed and added again.
@Suite struct OutdatedFilterTests {
    @Test(arguments: [FeatureLevel.fifth, .sixth], [false, true])
    func `From level 6, none uses the new tag or field`(level: FeatureLevel, isTag: Bool) throws {
        var m = Mailing(at: level)
        let schema = CustomerSchema(
            fields: [CustomerField(key: "debt", label: "Debt", kind: .number)],
            tags: [CustomerTag(name: "vip")])
        var filter = CustomerFilter()
        filter.withoutTags = isTag ? [.init("vip")] : []
        filter.fields = isTag ? [] : [.init("debt", .isNotSet)]
        func save(_ filter: CustomerFilter, as name: Text) {
            m.world.done(.segments(.save(m.segment, in: m.project, by: nil, name: name, filter)))
        }
        func fits(_ filter: CustomerFilter?) -> Bool {
            m.world.state.resolve(filter!, in: m.project).mismatch == nil
        }
        func saved() -> CustomerFilter { m.world.state.segments(of: m.project)[0].filter }

        m.world.done(.profile(.setSchema(m.project, by: nil, schema)))
        save(filter, as: "Others")
        m.begin()
        m.world.done(.broadcast(.halt(m.id, .botUnavailable)))
        var content = m.content
        (content.segment, content.filter) = (BroadcastContent.noSegment, saved())
        let draft = BroadcastID(
            m.world.done(.broadcast(.save(nil, in: m.project, by: nil, content))))
        m.world.done(
            .customerAction(
                .start(m.project, by: m.boss, .init(.unsubscribe), .init(filter), total: 4)))

        for next in [CustomerSchema(), schema] {
            m.world.done(.profile(.setSchema(m.project, by: nil, next)))
        }
        save(saved(), as: "Renamed")
        m.world.done(.broadcast(.resume(m.id, by: nil)))
        let usesNew = level < .sixth
        #expect(fits(saved()) == usesNew && fits(m.broadcast.filter) == usesNew)
        #expect(fits(m.world.state.broadcast(draft)?.content.filter) == usesNew)
        #expect(m.world.state.runningCustomerActions.isEmpty != usesNew)
        try m.checkRestart()

        m.world.done(.broadcast(.halt(m.id, .segmentOutdated)))
        save(filter, as: "Others")
        m.world.done(.broadcast(.resume(m.id, by: nil)))
        #expect(fits(saved()) && fits(m.broadcast.filter))
    }
}
