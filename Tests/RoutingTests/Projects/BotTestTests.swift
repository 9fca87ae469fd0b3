import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The replicated progress of a connection test.
@Suite struct BotTestTests {
    private struct Bench {
        var world = World.newest
        let boss: AgentID
        let project: ProjectID

        init() {
            boss = world.agent("boss", isAdmin: true)
            project = world.project([boss])
            begin("link")
        }

        var test: BotTest { world.state.botTest(of: project)! }

        mutating func begin(_ hash: Text) {
            world.done(.botTest(.begin(project, by: boss, linkHash: hash, .init(milliseconds: 1))))
        }

        mutating func open(_ hash: Text = "link") -> Bool {
            world.updateID += 1
            let command = BotTestCommand.open(
                project, linkHash: hash, buttonHash: "button", updateID: world.updateID)
            return world.done(.botTest(command)) != 0
        }

        mutating func press(_ hash: Text = "button") -> Bool {
            world.updateID += 1
            let command = BotTestCommand.press(project, buttonHash: hash, updateID: world.updateID)
            return world.done(.botTest(command)) != 0
        }

        mutating func pass(_ step: BotTest.Step, of id: Int64? = nil) {
            world.done(
                .botTest(.report(project, test: id ?? test.id, step, .init(milliseconds: 1))))
        }

        mutating func run(until step: BotTest.Step) {
            _ = open()
            while let running = test.step, running != step, !running.awaitsUpdate { pass(running) }
        }
    }

    @Test(arguments: [BotTest.Step.button, .press])
    func `The press passes a test, even if it overtakes the button's report`(step: BotTest.Step)
        throws
    {
        var bench = Bench()
        bench.run(until: step)
        let accepted = [bench.press("other"), bench.press(), bench.press()]
        #expect(accepted == [false, true, false])
        #expect(bench.test.results.map(\.failure) == BotTest.Step.allCases.map { _ in nil })
        #expect(try bench.world.rebuilt() == bench.world.state)
    }

    @Test func `A link works once, and only while it is the latest and has not expired`() {
        var bench = Bench()
        var accepted = [bench.press("link"), bench.open("other"), bench.open(), bench.open()]
        #expect(accepted == [false, false, true, false])
        accepted = [bench.open("button"), bench.press()]
        #expect(accepted == [false, false])
        bench.begin("old")
        bench.begin("new")
        accepted = [bench.open("old")]
        bench.world.time = bench.test.deadline!
        accepted.append(bench.open("new"))
        #expect(accepted == [false, false])
    }

    @Test func `A report passes only the running call of its own test`() {
        var bench = Bench()
        let replaced = bench.test.id
        bench.begin("link")
        bench.pass(.start)
        #expect(bench.test.step == .start)
        bench.run(until: .text)
        bench.pass(.text, of: replaced)
        bench.pass(.picture)
        #expect(bench.test.step == .text)
    }

    @Test func `A press fails the test while another program polls`() {
        var bench = Bench()
        bench.run(until: .press)
        var settings = bench.world.state.project(bench.project)!.settings
        settings.intake = .polling
        bench.world.done(.updateProject(bench.project, by: nil, settings))
        bench.world.done(.reportIntake(bench.project, .polled(.init(.otherPoller, "Conflict"))))
        _ = bench.press()
        #expect(bench.test.results.last?.failure == .init(.otherPoller, "Conflict"))
    }

    @Test func `Only a manager of an active project begins a test`() {
        var bench = Bench()
        let (ana, project) = (bench.world.agent("ana"), bench.project)
        func begin(by agent: AgentID) -> Command {
            .botTest(.begin(project, by: agent, linkHash: "l", .init(milliseconds: 1)))
        }
        #expect(bench.world.apply(begin(by: ana)) == .refused(.forbidden))
        bench.world.done(.lifecycle(.setLifecycle(.project(project), by: nil, .archived)))
        let outcome = bench.world.apply(begin(by: bench.boss))
        #expect(!outcome.isDone && bench.world.state.botTest(of: project) == nil)
    }

    @Test func `A restore ends a running test, whose code the lost history may have used`() {
        var bench = Bench()
        BotTestFeature.restoreBackup(lost: 0, in: &bench.world.state)
        #expect(bench.test.results.last?.failure?.cause == .interrupted)
        #expect(bench.test.awaitedHash.isEmpty)
    }
}
