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

    private static func fallback(_ phase: WebhookFallback.Phase) -> WebhookFallback {
        WebhookFallback(
            phase, since: LogTime(milliseconds: 1), failures: 1, reason: "no", hasCertificate: true)
    }
    private static let polling = fallback(.polling(until: LogTime(milliseconds: 2)))

    @Test func `A fallback polls until Telegram has accepted the webhook again`() throws {
        var world = World.newest
        let id = ProjectID(world.done(.createProject(by: nil, Self.settings(secret: 0))))
        world.done(.reportIntake(id, .fallback(Self.fallback(.registering))))
        #expect(world.state.project(id)?.intake.fallback == nil, "there is nothing to try again")
        for fallback in [Self.polling, Self.fallback(.registering)] {
            world.done(.reportIntake(id, .fallback(fallback)))
            #expect(world.state.project(id)?.isPolled == true)
            #expect(try world.rebuilt() == world.state)
            let index = try #require(world.state.project(id)?.intake.pendingSync)
            world.done(.reportIntake(id, .synced(index)))
        }
        #expect(world.state.project(id)?.intake.fallback?.phase == .trial(since: world.time))
        #expect(world.state.project(id)?.usesWebhook == true)
        #expect(try world.rebuilt() == world.state)
        world.done(.reportIntake(id, .fallback(nil)))
        #expect(world.state.project(id)?.intake == IntakeState())
    }

    @Test(arguments: 0..<3)
    func `A registration, a switch to polling and archiving end a fallback`(way: Int) throws {
        var world = World.newest
        let chief = world.agent("chief", isAdmin: true)
        var settings = Self.settings(secret: 0)
        let id = ProjectID(world.done(.createProject(by: nil, settings)))
        world.done(.reportIntake(id, .fallback(Self.polling)))
        settings.intake = .polling
        let point = WebhookPoint(url: "u", node: nil, gone: nil, by: chief, isConfirmed: true)
        let commands: [Command] = [
            .pointWebhook(id, point), .updateProject(id, by: nil, settings),
            .lifecycle(.setLifecycle(.project(id), by: chief, .archived)),
        ]
        world.done(commands[way])
        if way > 0 { world.done(.reportIntake(id, .fallback(Self.polling))) }
        #expect(world.state.project(id)?.intake.fallback == nil)
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `Level 7 has neither a fallback nor a fixed address`() {
        var world = World()
        world.done(.raiseLevel(to: .seventh))
        let id = ProjectID(world.done(.createProject(by: nil, Self.settings(secret: 0))))
        var point = WebhookPoint(url: "u", node: nil, gone: nil, by: nil, isConfirmed: true)
        point.ipAddress = "192.0.2.1"
        let commands: [Command] = [
            .pointWebhook(id, point), .reportIntake(id, .fallback(Self.polling)),
        ]
        for command in commands {
            #expect(world.apply(command) == .refused(.needsLevel(.eighth)))
        }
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
