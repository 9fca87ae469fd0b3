import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The delivery history of outgoing webhooks.
@Suite struct HookHistoryTests {
    private func attempts(_ house: HookTests.House) -> [DeliveryHistory.Attempt] {
        house.world.state.history(ofHook: house.hook).attempts
    }

    @Test func `Attempts are numbered per delivery and say when it is retried`() throws {
        var house = HookTests.House()
        house.ping(2)
        let (first, start) = (house.waiting[0].sequence, house.world.time)
        let report = AttemptReport(
            sequence: first, failures: 0, result: .failed(reason: "500"), status: 500,
            milliseconds: 12)
        for _ in 0..<2 {
            house.world.done(.hooks(.finishDeliveries([.init(hook: house.hook, report)])))
        }
        #expect(
            attempts(house) == [
                .init(
                    at: start, sequence: first, kind: HookDelivery.Kind.ping.rawValue, number: 1,
                    result: report.result, status: 500, milliseconds: 12,
                    retryAt: start.adding(milliseconds: 5000))
            ])
        house.finish(.delivered)
        house.finish(.gone(reason: "410"))
        #expect(attempts(house).map(\.number) == [1, 2, 1])
        #expect(attempts(house).map { $0.retryAt != nil } == [true, false, false])
        #expect(try house.world.rebuilt() == house.world.state)
    }

    @Test func `A delivery that expires has no retry`() {
        var house = HookTests.House()
        house.ping(1)
        house.world.time = house.world.time.adding(milliseconds: 24 * 3_600_000)
        house.finish(.failed(reason: "down"))
        #expect(attempts(house).map(\.retryAt) == [nil])
    }

    @Test func `Successes and failures are bounded separately, and go with the webhook`() {
        var house = HookTests.House()
        house.ping(40)
        let long = Text(String(repeating: "x", count: 1000))
        for _ in 0..<35 { house.finish(.failed(reason: long)) }
        for _ in 0..<40 { house.finish(.delivered) }
        #expect(attempts(house).map(\.number) == Array(6...35) + Array(repeating: 1, count: 30))
        #expect(attempts(house)[0].result.reason?.utf8.count == 300)
        house.world.done(.hooks(.removeHook(house.hook, by: nil)))
        #expect(!house.world.rows.keys.contains { $0.table == RowTable.hookDelivery.rawValue })
    }

    @Test func `Below level 4 nothing is recorded, and a report has no status or duration`() {
        var world = World()
        world.done(.raiseLevel(to: .third))
        let project = world.project([])
        let settings = HookSettings(url: "https://crm.example/h", events: .assigned)
        let hook = HookID(
            world.done(.hooks(.createHook(by: nil, project, settings, sealedSecret: [1]))))
        let report = AttemptReport(
            sequence: world.done(.hooks(.pingHook(hook, by: nil))), failures: 0, result: .delivered,
            status: 204, milliseconds: 3)
        let refused = world.apply(.hooks(.finishDeliveries([HookReport(hook: hook, report)])))
        #expect(refused == .refused(.needsLevel(.fourth)))
        let plain = AttemptReport(sequence: report.sequence, failures: 0, result: .delivered)
        world.done(.hooks(.finishDeliveries([HookReport(hook: hook, plain)])))
        #expect(world.state.hook(hook)?.delivered == 1)
        #expect(!world.rows.keys.contains { $0.table == RowTable.hookDelivery.rawValue })
    }
}
