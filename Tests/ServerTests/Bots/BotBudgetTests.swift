import Routing
import Testing

@testable import Bots

/// The rate limit that a bot's program shares with the outbox.
@Suite struct BotBudgetTests {
    private static let second: Int64 = 1_000_000_000
    private let span = BotBudget.Limits.span

    private func usage(_ calls: UInt32, isWaiting: Bool = false) -> BotUsage {
        BotUsage(project: ProjectID(1), node: 2, calls: calls, isWaiting: isWaiting)
    }

    @Test func `a busy program gets at least 95 percent of 30 a second, and never more`() {
        var (budget, now, times) = (BotBudget(), Int64(0), [Int64]())
        while times.count < 301 {
            now += budget.pauseOfCall(replies: 0, now: now) ?? 0
            budget.spend(now: now)
            times.append(now)
        }
        #expect(times[29] == 0)
        #expect(zip(times, times.dropFirst(30)).allSatisfy { $1 - $0 >= Self.second })
        #expect(300 * Self.second * 100 / now >= 30 * 95)
    }

    @Test func `a call leaves places for replies, but a backlog of them cannot stop it`() {
        var budget = BotBudget()
        budget.note(usage(24), now: 0)
        #expect(budget.pauseOfCall(replies: 1_000, now: 0) == nil)
        budget.note(usage(5), now: 0)
        #expect(budget.pauseOfCall(replies: 0, now: 0) == nil)
        #expect(budget.pauseOfCall(replies: 1, now: 0) == span)
        #expect(budget.pause(of: .agent, isCallWaiting: true, now: 0) == nil)
        budget.spend(now: 0)
        #expect(budget.pause(of: .agent, isCallWaiting: false, now: 0) == span)
    }

    @Test func `an automatic message yields to calls that wait at any node`() {
        var budget = BotBudget()
        #expect(budget.pause(of: .automatic, isCallWaiting: false, now: 0) == nil)
        #expect(budget.pause(of: .automatic, isCallWaiting: true, now: 0) != nil)
        budget.note(usage(1, isWaiting: true), now: 0)
        #expect(budget.pause(of: .automatic, isCallWaiting: false, now: 0) != nil)
        // That node has died without another report.
        #expect(budget.pause(of: .automatic, isCallWaiting: false, now: 2 * Self.second) == nil)
    }

    @Test func `nodes that both have waiting calls take turns`() {
        var budget = BotBudget()
        budget.note(usage(1, isWaiting: true), now: 0)
        budget.spend(now: 0)
        #expect(budget.pauseOfCall(replies: 0, now: 0) == 2 * (span / 30))
        budget.note(usage(1), now: 0)
        #expect(budget.pauseOfCall(replies: 0, now: 0) == nil)
    }
}
