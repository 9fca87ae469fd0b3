import Raft
import Routing
import Testing

@testable import NodeRuntime
@testable import Storage

@Suite struct PushTests {
    private func sessions(in batch: PushBatch) -> [Int64] {
        batch.updates.compactMap {
            guard case .session(let id, _) = $0 else { return nil }
            return id.rawValue
        }
    }

    private func batch(from streams: [ChangeStream], after cursor: LogIndex) -> PushBatch {
        var filter = ConsoleFilter()
        return PushBatch(from: streams, after: cursor, openedAt: .zero, filter: &filter)
    }

    @Test func `a quiet console never waits, and a busy one does`() {
        var pace = PushPace.console
        var now: Int64 = 0
        for _ in 0..<1000 {
            #expect(pace.wait(now: now) == 0)
            pace.charge(PushPace.pushCost + 3 * PushPace.messageCost, now: now)
            now += 10_000_000
        }
        for _ in 0..<150 { pace.charge(PushPace.pushCost, now: now) }
        let wait = pace.wait(now: now)
        #expect(wait > 0 && pace.wait(now: now + wait) == 0)
    }

    @Test(arguments: [100_000, 5_000_000, 80_000_000])
    func `saturation depends on the size of batches, not on their rate`(interval: Int64) {
        let saturation = Saturation()
        var now: Int64 = 0
        func apply(_ entries: Int64, times: Int) -> Bool {
            for _ in 0..<times {
                now += interval
                saturation.applied(entries: entries, now: now)
            }
            return saturation.isSaturated(now: now)
        }
        let states = [
            apply(20, times: 1000), apply(5000, times: 3), apply(80, times: 20),
            apply(1, times: 20), apply(80, times: 20),
        ]
        #expect(states == [false, false, true, false, true])

        now += Saturation.timeout + 1
        #expect(!saturation.isSaturated(now: now))
        saturation.applied(entries: 80, now: now)
        #expect(!saturation.isSaturated(now: now))
    }

    @Test func `a batch has each session once`() {
        let stream = ChangeStream()
        for index in 1...9 {
            stream.append(.session(SessionID(Int64(index % 3))), at: LogIndex(UInt64(index)))
        }
        let batch = self.batch(from: [stream, stream], after: .zero)
        #expect(sessions(in: batch) == [0, 1, 2])
        #expect(batch.index == LogIndex(9))
    }

    @Test func `a batch holds every change up to its index, from all streams`() {
        let (busy, calm) = (ChangeStream(), ChangeStream())
        for id in Int64(10)..<3000 {
            let stream = id % 50 == 0 ? calm : busy
            stream.append(.session(SessionID(id)), at: LogIndex(UInt64(id / 10)))
        }
        var cursor = LogIndex.zero
        var seen: [Int64] = []
        while cursor < LogIndex(299) {
            let batch = self.batch(from: [calm, busy], after: cursor)
            #expect((1...PushBatch.changes).contains(batch.updates.count))
            seen += sessions(in: batch)
            cursor = batch.index
            #expect(seen == Array(10..<Int64(cursor.rawValue + 1) * 10))
        }
    }
}
