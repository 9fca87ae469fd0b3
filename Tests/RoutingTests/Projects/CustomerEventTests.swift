import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Webhook events about customers, which hold a Telegram ID.
@Suite struct CustomerEventTests {
    @Test(arguments: [false, true])
    func `They expire after a day although the webhook is disabled`(resetsTime: Bool) throws {
        var world = World.newest
        let ana = world.agent("ana", isAdmin: true)
        let (project, present) = (world.project([ana]), world.time)
        var settings = HookSettings(url: "https://crm.example", events: .ofCustomers)
        let hook = HookID(
            world.done(.hooks(.createHook(by: nil, project, settings, sealedSecret: [7]))))
        if resetsTime { world.pass(milliseconds: 3_600_000) }
        world.write(project, user: 1)
        _ = world.update(project, .blocked(TelegramID(1), true))
        world.write(project, user: 1)
        settings.isEnabled = false
        world.done(.hooks(.updateHook(hook, by: nil, settings, sealedSecret: [])))
        world.time = present
        if resetsTime { world.done(.resetTime) }
        world.pass(milliseconds: Hook.expiryMilliseconds - 1)
        let waiting = world.state.deliveries(to: hook, after: 0, limit: 9)
        #expect(waiting.map(\.what.kind) == [.customerBlocked, .customerUnblocked])
        #expect(try world.rebuilt() == world.state)
        world.pass(milliseconds: 1)
        #expect(!world.rows.keys.contains { $0.table == RowTable.hookDelivery.rawValue })
        #expect(world.state.hook(hook)?.givenUp == 2)
    }
}
