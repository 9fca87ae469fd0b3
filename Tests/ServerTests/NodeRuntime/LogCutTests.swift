import Raft
import Testing
import Wire

@testable import Replica
@testable import Routing
@testable import RoutingModel
@testable import NodeRuntime

/// How far a node cuts its log for the sake of people: behind who was erased, and behind clicks
/// that are too old.
@Suite struct LogCutTests {
    private static func minutes(_ count: Int64) -> LogTime { LogTime(milliseconds: count * 60_000) }

    private static func entry(
        _ index: UInt64, at minute: Int64, _ command: Command = .advance
    ) -> Entry {
        var writer = ByteWriter()
        command.encode(into: &writer)
        return Entry(
            index: LogIndex(index), term: Term(1), kind: .command,
            payload: EntryPayload(time: minutes(minute)).encoded(command: writer.bytes[...]))
    }

    /// Four erasures, finished every 50 minutes by the entries 10, 20, 30 and 40; a fifth is under
    /// way.
    private static let erasures = (1...5 as ClosedRange<Int64>).map { number -> Erasure in
        var erasure = Erasure(
            id: ErasureID(10 * number - 5), project: ProjectID(1), by: AgentID(1),
            askedAt: minutes(50 * number))
        if number < 5 {
            erasure.finishedAt = minutes(50 * number)
            erasure.finishedIndex = 10 * number
        }
        return erasure
    }

    @Test(arguments: [(109, nil), (110, 10), (159, 10), (160, 20), (900, 40)] as [(Int64, Int64?)])
    func `Each erasure has the log cut in its time, however many follow`(
        now: Int64, index: Int64?
    ) {
        let due = Compaction.erasureDue(
            in: Self.erasures, at: Self.minutes(now), after: 60 * 60_000)
        #expect(due?.finishedIndex == index)
    }

    @Test func `A node tells of an erasure that its log is cut behind before the newest is due`() {
        func next(base: Int64, told: Int64) -> Int64? {
            ErasureWatch.next(in: Self.erasures, base: base, told: told)
        }
        #expect(next(base: 0, told: 0) == 40, "the other files are made anew at once")
        #expect(next(base: 25, told: 0) == 20)
        #expect(next(base: 25, told: 20) == 40)
        #expect(next(base: 45, told: 20) == 40)
        #expect(next(base: 45, told: 40) == nil)
        #expect(ErasureWatch.next(in: [], base: 45, told: 0) == nil)
    }

    @Test func `Entries are too old by their log time; what has none goes with those behind it`() {
        let noop = Entry(index: LogIndex(3), term: Term(1), kind: .noop, payload: [])
        let entries = [Self.entry(2, at: 1), noop, Self.entry(4, at: 2), Self.entry(5, at: 3)]
        var settings = ProjectSettings(name: "Support", botUsername: "support_bot")
        settings.clickRetentionDays = 1
        func last(before minute: Int64) -> LogIndex {
            var expiry = LogExpiry(of: [settings], at: Self.minutes(minute + 1_440), grace: 0)
            for entry in entries { _ = expiry.examine(.init(entry), in: RoutingState()) }
            return expiry.expired
        }
        #expect(last(before: 1) == .zero)
        #expect(last(before: 2) == LogIndex(2))
        #expect(last(before: 3) == LogIndex(4))
    }

    @Test(arguments: [(30, 0), (61, 2), (900, 2), (-10, 2)] as [(Int64, UInt64)])
    func `A reply without a session expires after the grace period, or after a clock reset`(
        now: Int64, expired: UInt64
    ) {
        let commands: [Command] = [
            .advance, .reply(SessionID(7), by: AgentID(1), text: "Hello"), .advance,
        ]
        var expiry = LogExpiry(of: [], at: Self.minutes(now), grace: 60 * 60_000)
        for (place, command) in commands.enumerated() {
            let entry = Self.entry(UInt64(place + 1), at: 0, command)
            _ = expiry.examine(.init(entry), in: RoutingState())
        }
        #expect(expiry.expired == LogIndex(expired))
    }
}
