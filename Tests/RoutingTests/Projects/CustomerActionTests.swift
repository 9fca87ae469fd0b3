import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension Mailing {
    fileprivate static func withTag() -> Mailing {
        var m = Mailing()
        let schema = CustomerSchema(tags: [CustomerTag(name: "VIP")])
        m.world.done(.profile(.setSchema(m.project, by: nil, schema)))
        return m
    }

    fileprivate var action: CustomerAction { world.state.customerActions(of: project)[0] }
    fileprivate var auditLines: Int { world.applied.rows.count { $0.table == .audit } }

    @discardableResult fileprivate mutating func start(
        _ kind: CustomerAction.Kind, by agent: AgentID? = nil
    ) -> Outcome {
        let selection = CustomerSelection(CustomerFilter(), text: "Customer")
        let change = CustomerAction.Change(kind, tag: kind.takesTag ? 1 : 0)
        return world.apply(
            .customerAction(.start(project, by: agent ?? boss, change, selection, total: 4)))
    }

    fileprivate func batch(_ numbers: ClosedRange<Int64>, isLast: Bool = true) -> Command {
        let users = numbers.map { TelegramID($0) }
        var batch = CustomerBatch(of: action, page: users, changing: users)
        if !isLast { batch.through = numbers.upperBound }
        return .customerAction(.advance(batch))
    }
}

/// Actions on the customers of a filter.
@Suite struct CustomerActionTests {
    @Test func `Batches tag quietly, and a repeated one counts once`() throws {
        var m = Mailing.withTag()
        let settings = HookSettings(url: "https://crm.example", events: .all)
        let hook = HookID(
            m.world.done(.hooks(.createHook(by: nil, m.project, settings, sealedSecret: [7]))))
        m.start(.addTag)
        #expect(m.auditLines == 1 && m.start(.removeTag) == .refused(.wrongState))
        let first = m.batch(1...2, isLast: false)
        #expect([m.world.done(first), m.world.done(first)] == [2, 0] && m.action.cursor == 2)
        try m.checkRestart()
        m.world.done(m.batch(3...5))
        #expect(m.auditLines == 0 && m.action.state == .done && m.action.selection == nil)
        #expect(m.action.examined == 5 && m.action.changed == 4)
        #expect((1...4).allSatisfy { m.session($0).profile.tags == [1] })
        #expect(m.world.state.latestSession(project: m.project, user: TelegramID(5)) == nil)
        #expect(m.world.state.deliveries(to: hook, after: 0, limit: 9).isEmpty)
        m.start(.removeTag)
        m.world.done(m.batch(1...3))
        #expect((1...4).map { m.session($0).profile.tags } == [[], [], [], [1]])
    }

    @Test func `Only tags need evicted sessions, and undoing spares the customer's choice`() throws
    {
        var m = Mailing.withTag()
        m.send()
        m.press(m.button("Unsubscribe", 1), 1)
        m.deliver(1)
        m.world.done(.eviction(.evict(m.world.evictable)))
        m.start(.unsubscribe)
        #expect(m.world.done(m.batch(1...4)) == 3)
        #expect(m.world.applied.rows.count { $0.table == .unsubscribed } == 1)
        try m.checkRestart()
        m.start(.resubscribe)
        #expect(m.world.done(m.batch(1...3)) == 2)
        let left = (1...4).map { m.world.state.unsubscriber(of: m.chat($0)) }
        #expect(left == [.customer, nil, nil, .staff])
        m.start(.addTag)
        #expect(m.world.state.evictedSessions(neededBy: m.batch(1...4)).count == 4)
    }

    @Test func `Only managers start or cancel, and a project keeps its latest actions`() throws {
        var m = Mailing.withTag()
        #expect(m.start(.addTag, by: m.ana) == .refused(.forbidden))
        for _ in 0...CustomerAction.Limits.kept {
            m.start(.addTag)
            let refused = m.world.apply(
                .customerAction(.end(m.action.id, of: m.project, by: m.ana)))
            m.world.done(.customerAction(.end(m.action.id, of: m.project, by: m.boss)))
            #expect(refused == .refused(.forbidden) && m.auditLines == 1)
        }
        #expect(m.action.state == .cancelled)
        #expect(m.world.state.customerActions(of: m.project).count == CustomerAction.Limits.kept)
        m.start(.addTag)
        m.world.done(
            .lifecycle(.setLifecycle(.project(m.project), by: nil, .archived, handOver: nil)))
        #expect(m.action.state == .interrupted)
        try m.checkRestart()
    }
}
