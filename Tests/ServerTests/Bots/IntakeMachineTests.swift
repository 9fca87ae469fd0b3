import Raft
import Routing
import Testing
import Wire

@testable import Bots

/// What the leader concludes from a bot's queue at Telegram, and what it does about it.
@Suite struct IntakeMachineTests {
    /// A bot with a webhook that the cluster has registered, examined every ten seconds.
    struct Bench {
        var machine = IntakeMachine()
        var seen = IntakeMachine.Observation(
            now: LogTime(milliseconds: 0), url: "https://a.example/telegram/8", owner: .cluster,
            pending: 1)

        init() { seen.recordedURL = seen.url }

        mutating func look() -> IntakeMachine.Verdict {
            seen.now = seen.now.adding(milliseconds: 10_000)
            return machine.step(seen)
        }

        /// The first action within ten minutes. `change` runs before each examination.
        mutating func nextAction(
            _ change: (inout IntakeMachine.Observation) -> Void = { _ in }
        ) -> IntakeMachine.Action? {
            for _ in 0..<60 {
                change(&seen)
                if let action = look().action { return action }
            }
            return nil
        }

        /// The same, if it is a step of a fallback. The cluster then commits it.
        mutating func nextFallback(
            _ change: (inout IntakeMachine.Observation) -> Void = { _ in }
        ) -> WebhookFallback? {
            guard case .record(let fallback)? = nextAction(change) else { return nil }
            (seen.fallback, seen.isPolled) = (fallback, fallback.isPolling)
            (seen.url, seen.owner) = ("", .nobody)
            return fallback
        }

        /// Telegram accepts the webhook again.
        mutating func beginTrial() {
            let now = seen.now
            seen.fallback?.phase = .trial(since: now)
            (seen.url, seen.owner, seen.isPolled) = (seen.recordedURL ?? "", .cluster, false)
        }

        mutating func giveEachNodeAURL(count: UInt64) {
            seen.node = NodeID(1)
            seen.alternatives = (1...count).map { NodeID($0) }
        }

        var seconds: Int64 { seen.now.milliseconds / 1000 }
    }

    @Test func `A queue that does not drain leads to polling, even without an error`() {
        var bench = Bench()
        let verdicts = [bench.look(), bench.look(), bench.look()]
        let fallback = WebhookFallback(
            .polling(until: LogTime(milliseconds: 90_000)), since: LogTime(milliseconds: 10_000),
            failures: 1, reason: "", hasCertificate: false)
        #expect(verdicts.map(\.problem) == [nil, nil, .updatesFailing])
        #expect(verdicts.map(\.action) == [nil, nil, .record(fallback)])
    }

    @Test func `Arrivals do not hide a proxy that drops the responses`() {
        var bench = Bench()
        let fallback = bench.nextFallback { seen in
            seen.pending += 5
            seen.received += 5
            seen.lastUpdate = seen.now
        }
        #expect(fallback != nil && bench.seconds == 30)
    }

    @Test func `Updates that expire are not progress`() {
        var bench = Bench()
        bench.seen.pending = 100
        let fallback = bench.nextFallback { $0.pending -= 1 }
        #expect(fallback != nil && bench.seconds == 30)
    }

    @Test(arguments: [(Int64(0), Int64(3)), (5000, 1000)])
    func `A busy webhook is left alone, whatever its errors`(growth: Int64, arrivals: Int64) {
        var bench = Bench()
        bench.seen.error = "Connection refused"
        let action = bench.nextAction { seen in
            seen.pending += growth
            seen.received += arrivals
        }
        #expect(action == nil)
    }

    @Test(arguments: [Int64(0), 1])
    func `Updates that stay while others pass lead to polling`(growth: Int64) {
        var bench = Bench()
        bench.seen.pending = 5
        let fallback = bench.nextFallback { seen in
            seen.pending += growth
            seen.received += 8
            seen.lastUpdate = seen.now
        }
        #expect(fallback != nil && bench.seconds <= 70)
    }

    @Test(arguments: [(Int64(4), Int64(0)), (5000, -10)])
    func `A slow webhook or a shrinking backlog is left alone`(pending: Int64, growth: Int64) {
        var bench = Bench()
        bench.seen.pending = pending
        let action = bench.nextAction { seen in
            seen.pending += growth
            seen.received += 10
            seen.lastUpdate = seen.now
        }
        #expect(action == nil)
    }

    @Test func `The webhook moves first, but polling begins within a minute`() {
        var bench = Bench()
        bench.giveEachNodeAURL(count: 5)
        bench.seen.error = "Connection timed out"
        let first = bench.nextAction()
        #expect(first == .move(from: NodeID(1), failed: [NodeID(1)]))
        (bench.seen.node, bench.seen.error) = (NodeID(2), nil)
        let second = bench.nextAction()
        #expect(second == .move(from: NodeID(2), failed: [NodeID(1), NodeID(2)]))
        bench.seen.node = NodeID(3)
        let fallback = bench.nextFallback()
        #expect(fallback?.reason == "Connection timed out" && bench.seconds == 70)
    }

    @Test func `No move is tried against a wrong secret`() {
        var bench = Bench()
        bench.giveEachNodeAURL(count: 3)
        bench.seen.error = "Wrong response from the webhook: 401 Unauthorized"
        let fallback = bench.nextFallback()
        #expect(fallback != nil)
    }

    @Test func `Pauses grow until the webhook delivers`() throws {
        var bench = Bench()
        var pauses: [Int64] = []
        for _ in 0..<6 {
            let fallback = bench.nextFallback()
            let retryAt = try #require(fallback?.retryAt)
            #expect(fallback?.since == LogTime(milliseconds: 10_000))
            pauses.append(retryAt.milliseconds / 1000 - bench.seconds)
            let early = bench.look()
            #expect(early == IntakeMachine.Verdict())
            bench.seen.now = retryAt
            let retry = bench.nextFallback()
            #expect(retry?.phase == .registering)
            bench.beginTrial()
        }
        #expect(pauses == [60, 120, 240, 480, 900, 900])
        // An empty queue proves nothing until an update has arrived.
        bench.seen.pending = 0
        let quiet = bench.nextAction()
        bench.seen.lastUpdate = bench.seen.now
        let delivered = bench.nextAction()
        #expect(quiet == nil && delivered == .endFallback)
    }

    @Test func `A refused registration starts the next pause`() {
        var bench = Bench()
        bench.seen.hasCertificate = true
        let phases = [bench.nextFallback()?.phase, bench.nextFallback()?.phase]
        #expect(phases.last == .some(.registering))
        (bench.seen.isSyncing, bench.seen.syncFailure) = (true, "Failed to resolve host")
        bench.seen.hasCertificate = false
        let next = bench.nextFallback()
        #expect(next?.failures == 2 && next?.reason == "Failed to resolve host")
        #expect(next?.hasCertificate == true)
    }

    @Test func `Another program's webhook ends the fallback`() {
        var bench = Bench()
        let fallback = bench.nextFallback()
        (bench.seen.url, bench.seen.owner) = ("https://other.example/", .otherProgram)
        let verdict = bench.look()
        #expect(fallback != nil && verdict.action == .endFallback)
    }

    @Test(arguments: 0..<6)
    func `Some stalls are only reported`(obstacle: Int) {
        var bench = Bench()
        var problem = BotProblem.Cause.updatesFailing
        switch obstacle {
        case 0: bench.seen.recordedURL = nil
        case 1: bench.seen.mayFallBack = false
        case 2: bench.seen.leaderRefuses = true
        case 3:
            bench.seen.peerRefuses = true
            bench.seen.error = "Wrong response from the webhook: 503 Service Unavailable"
        case 4: (bench.seen.url, bench.seen.owner, problem) = ("", .nobody, .noWebhook)
        default:
            (bench.seen.url, bench.seen.owner) = ("https://b.example/telegram/8", .unknown)
            problem = .otherWebhook
        }
        let action = bench.nextAction()
        let verdict = bench.look()
        #expect(action == nil && verdict.problem == problem)
    }

    @Test func `The webhook gets its full time after the cluster has refused updates`() {
        var bench = Bench()
        bench.seen.leaderRefuses = true
        let refusing = bench.nextAction()
        bench.seen.leaderRefuses = false
        let fallback = bench.nextFallback()
        #expect(refusing == nil && fallback != nil && bench.seconds == 620)
    }

    @Test func `A proxy's own 503 is a broken webhook`() {
        var bench = Bench()
        bench.seen.error = "Wrong response from the webhook: 503 Service Unavailable"
        let fallback = bench.nextFallback()
        #expect(fallback != nil)
    }

    @Test func `A new leader does not start the moves again`() {
        var bench = Bench()
        bench.giveEachNodeAURL(count: 3)
        bench.machine.inherit(BotProblem(.updatesFailing, since: LogTime(milliseconds: -40_000)))
        let first = bench.look()
        let fallback = bench.nextFallback()
        #expect(first == IntakeMachine.Verdict(problem: .updatesFailing))
        #expect(fallback != nil && bench.seconds == 30)
    }

    @Test func `A webhook that cannot fall back tries the nodes again after two minutes`() {
        var bench = Bench()
        bench.giveEachNodeAURL(count: 2)
        bench.seen.mayFallBack = false
        let first = bench.nextAction()
        bench.seen.node = NodeID(2)
        let second = bench.nextAction()
        #expect(first == .move(from: NodeID(1), failed: [NodeID(1)]))
        #expect(second == .move(from: NodeID(2), failed: [NodeID(2)]) && bench.seconds == 140)
    }
}
