import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The checkup of a bot program.
@Suite struct CheckupProgramTests {
    private var office = Office { $0.botProgram.enabled = true }

    private func expect(
        _ verdict: Checkup.Verdict, _ findings: Checkup.ProgramFinding...,
        at source: SourceLocation = #_sourceLocation
    ) {
        let result = office.checkup.botProgram
        #expect(result?.findings == findings.map { .program($0) }, sourceLocation: source)
        #expect(result?.verdict == verdict, sourceLocation: source)
        #expect(office.checkup.verdict >= verdict, sourceLocation: source)
    }

    private mutating func poll() {
        office.world.done(.program(.polled(office.project, PollReport())))
    }

    private mutating func queueUpdate() {
        let inbound = InboundUpdate(
            project: office.project, updateID: 1, content: .unsupported(kind: "poll"))
        let update = ProgramUpdate(kind: "poll", role: .other, lane: 0, user: nil, fields: [1])
        office.world.done(.program(.update(inbound, asks: nil, update)))
    }

    @Test func `A project without a program has no such check`() {
        #expect(Office().checkup.botProgram == nil)
    }

    @Test mutating func `A polling program connects, stops and becomes unreachable`() {
        expect(.warning, .neverConnected(isOverdue: false))
        office.world.pass(milliseconds: 120_000)
        expect(.problem, .neverConnected(isOverdue: true))
        poll()
        let seen = office.world.time
        expect(.ok, .connected(pending: 0))
        office.world.pass(milliseconds: 60_000)
        expect(.warning, .disconnected(since: seen, reason: nil))
        office.world.pass(milliseconds: 80_000)
        expect(.problem, .unreachable(since: seen, reason: nil))
    }

    @Test mutating func `A failing webhook is reported with its error`() {
        let webhook = ProgramWebhook(sealed: [1], origin: "https://bot.example", maxConnections: 1)
        office.world.done(
            .program(.setWebhook(office.project, webhook, allowed: nil, dropsPending: false)))
        office.world.done(
            .program(.finishDeliveries(office.project, delivered: [], failure: "status 502")))
        expect(.warning, .disconnected(since: office.world.time, reason: "status 502"))
    }

    @Test mutating func `A delayed update is reported, and for a day once it is dropped`() {
        poll()
        queueUpdate()
        let queued = office.world.time
        expect(.ok, .connected(pending: 1))
        office.world.pass(milliseconds: 60_000)
        poll()
        expect(.warning, .backlog(updates: 1, since: queued), .connected(pending: 1))
        office.world.pass(milliseconds: 86_400_000)
        office.world.done(.program(.expire(office.project)))
        poll()
        expect(.warning, .dropped(updates: 1, at: office.world.time), .connected(pending: 0))
        office.world.pass(milliseconds: 86_400_000)
        poll()
        expect(.ok, .connected(pending: 0))
    }
}
