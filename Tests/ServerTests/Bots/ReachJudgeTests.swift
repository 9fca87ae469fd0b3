import Raft
import Testing

@testable import Bots

/// When a node that cannot reach the Bot API takes the fault for its own.
@Suite struct ReachJudgeTests {
    private let second: Int64 = 1_000_000_000

    /// A judge whose node has failed since time 0.
    private func failing() -> ReachJudge {
        var judge = ReachJudge()
        judge.probeFailed(began: 0, now: 0)
        return judge
    }

    @Test func `A probe that began before a peer recovered proves nothing`() {
        var judge = failing()
        judge.observe(reaching: [NodeID(2)], now: 10 * second)
        judge.observe(reaching: [NodeID(2)], now: 16 * second)
        judge.probeFailed(began: 9 * second, now: 16 * second)
        #expect(!judge.isCutOff)
        judge.probeIsOverdue(began: 16 * second)
        #expect(judge.isCutOff)
        judge.observe(reaching: [], now: 19 * second)
        #expect(!judge.isCutOff)
    }

    @Test func `A peer that fails in between starts again`() {
        var judge = failing()
        judge.observe(reaching: [NodeID(2)], now: 0)
        judge.observe(reaching: [NodeID(3)], now: 2 * second)
        judge.observe(reaching: [NodeID(2), NodeID(3)], now: 6 * second)
        judge.probeFailed(began: 6 * second, now: 6 * second)
        #expect(!judge.isCutOff)
        judge.probeFailed(began: 7 * second, now: 7 * second)
        #expect(judge.isCutOff)
    }

    @Test func `A late peer keeps its evidence but gains none`() {
        var judge = failing()
        judge.observe(reaching: [NodeID(2)], now: 0)
        judge.observe(reaching: [], late: [NodeID(2), NodeID(3)], now: 7 * second)
        judge.probeFailed(began: 7 * second, now: 7 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(3)], late: [NodeID(2)], now: 8 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(2)], now: 9 * second)
        #expect(judge.isCutOff)
        judge.observe(reaching: [], late: [NodeID(2)], now: 12 * second)
        #expect(judge.isCutOff)
    }

    @Test func `An outage that begins during a slow probe is no fault of the node`() {
        var judge = ReachJudge()
        judge.probeIsOverdue(began: 0)
        judge.observe(reaching: [NodeID(2)], now: 3 * second)
        judge.probeFailed(began: 0, now: 9 * second)
        judge.probeFailed(began: 9 * second, now: 9 * second)
        // The peer's last success still shows until its next probe is overdue.
        judge.observe(reaching: [NodeID(2)], now: 14 * second)
        judge.observe(reaching: [], late: [NodeID(2)], now: 20 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(2)], now: 21 * second)
        #expect(judge.isCutOff)
    }
}
