import Raft
import Testing

@testable import Bots

/// When a node that cannot reach the Bot API takes the fault for its own.
@Suite struct ReachJudgeTests {
    private let second: Int64 = 1_000_000_000

    @Test func `A probe that began before a peer recovered proves nothing`() {
        var judge = ReachJudge()
        judge.observe(reaching: [NodeID(2)], now: 10 * second)
        judge.observe(reaching: [NodeID(2)], now: 16 * second)
        judge.probeFailed(began: 9 * second)
        #expect(!judge.isCutOff)
        judge.probeFailed(began: 16 * second)
        #expect(judge.isCutOff)
        judge.observe(reaching: [], now: 17 * second)
        #expect(!judge.isCutOff)
    }

    @Test func `A peer that fails in between starts again`() {
        var judge = ReachJudge()
        judge.observe(reaching: [NodeID(2)], now: 0)
        judge.observe(reaching: [NodeID(3)], now: 2 * second)
        judge.observe(reaching: [NodeID(2), NodeID(3)], now: 4 * second)
        judge.observe(reaching: [NodeID(2), NodeID(3)], now: 7 * second)
        judge.probeFailed(began: 6 * second)
        #expect(!judge.isCutOff)
        judge.probeFailed(began: 7 * second)
        #expect(judge.isCutOff)
    }

    @Test func `A late peer keeps its evidence but gains none`() {
        var judge = ReachJudge()
        judge.observe(reaching: [NodeID(2)], now: 0)
        judge.observe(reaching: [], late: [NodeID(2), NodeID(3)], now: 7 * second)
        judge.probeFailed(began: 7 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(3)], late: [NodeID(2)], now: 8 * second)
        #expect(!judge.isCutOff)
        judge.observe(reaching: [NodeID(2)], now: 9 * second)
        #expect(judge.isCutOff)
        judge.observe(reaching: [], late: [NodeID(2)], now: 12 * second)
        #expect(judge.isCutOff)
    }
}
