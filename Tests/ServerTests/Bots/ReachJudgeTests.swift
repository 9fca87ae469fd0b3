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
        judge.probeFailed(began: 9 * second, now: 16 * second)
        judge.observe(reaching: [NodeID(2)], now: 16 * second)
        #expect(!judge.isCutOff)
        judge.probeIsOverdue(began: 16 * second)
        judge.observe(reaching: [NodeID(2)], now: 19 * second)
        #expect(judge.isCutOff)
        judge.observe(reaching: [], now: 20 * second)
        #expect(!judge.isCutOff)
    }

    @Test func `A peer that fails in between starts again`() {
        var judge = failing()
        judge.observe(reaching: [NodeID(2)], now: 0)
        judge.observe(reaching: [NodeID(3)], now: 2 * second)
        judge.probeFailed(began: 6 * second, now: 6 * second)
        judge.observe(reaching: [NodeID(2), NodeID(3)], now: 6 * second)
        #expect(!judge.isCutOff)
        judge.probeFailed(began: 7 * second, now: 7 * second)
        judge.observe(reaching: [NodeID(2), NodeID(3)], now: 7 * second)
        #expect(judge.isCutOff)
    }

    @Test func `A late peer upholds a verdict but starts none`() {
        var judge = failing()
        judge.observe(reaching: [NodeID(2)], now: 0)
        judge.observe(reaching: [NodeID(2)], now: 6 * second)
        judge.probeFailed(began: 7 * second, now: 7 * second)
        judge.observe(reaching: [], late: [NodeID(2), NodeID(3)], now: 7 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(3)], late: [NodeID(2)], now: 8 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(2)], now: 9 * second)
        #expect(judge.isCutOff)
        judge.observe(reaching: [], late: [NodeID(2)], now: 12 * second)
        #expect(judge.isCutOff)
    }

    @Test func `A peer whose successes are brief starts no verdict`() {
        var judge = failing()
        judge.observe(reaching: [NodeID(2)], brief: [NodeID(2)], now: 0)
        judge.probeFailed(began: 6 * second, now: 6 * second)
        judge.observe(reaching: [NodeID(2)], brief: [NodeID(2)], now: 8 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(2)], now: 8 * second)
        #expect(judge.isCutOff)
    }

    @Test(arguments: [false, true])
    func `Successes during a late probe count only if it times out`(timedOut: Bool) {
        var judge = ReachJudge()
        judge.probeIsOverdue(began: 0)
        judge.observe(reaching: [NodeID(2)], now: 3 * second)
        judge.probeFailed(began: 0, timedOut: timedOut, now: 10 * second)
        judge.probeIsOverdue(began: 10 * second)
        // After a general outage, the peer's last success could still show now.
        judge.observe(reaching: [NodeID(2)], now: 15 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(2)], now: 16 * second)
        #expect(judge.isCutOff == timedOut)
    }
}
