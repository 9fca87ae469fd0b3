import Raft
import Synchronization
import Testing
import Wire

@testable import Replica
@testable import Routing
@testable import RoutingModel
@testable import Reports
@testable import Storage

/// A what-if over a journal with a base and three batches.
@Suite struct WhatIfRunTests {
    /// A node that ends from a question on.
    private final class Ending: Sendable {
        private let count = Atomic<Int>(0)
        private let first: Int

        init(at first: Int) { self.first = first }
        var questions: Int { count.load(ordering: .relaxed) }
        func answer() -> Bool { count.add(1, ordering: .relaxed).oldValue >= first }
    }
    private let shelf: Shelf
    private let journal: JournalStore

    init() throws {
        shelf = try Shelf()
        journal = JournalStore(path: shelf.path + "/journal.db", identity: Shelf.identity)
        try journal.begin(
            JournalBaseMark(index: 1, time: LogTime(milliseconds: 1000)), JournalRuns(),
            follows: false, term: 1)
        for index in 2...4 as ClosedRange<Int64> {
            let at = LogTime(milliseconds: 1000 * index)
            var writer = ByteWriter()
            Command.advance.encode(into: &writer)
            let payload = EntryPayload(time: at).encoded(command: writer.bytes[...])
            try journal.add(
                [JournalRecord(index: index, time: at, payload: payload)],
                JournalFile.Progress(index: UInt64(index), term: 1))
        }
    }

    private func run(_ ending: Ending) throws(WhatIfRun.Failure) -> WhatIfRun.Result {
        let span = LogTime(milliseconds: 1000)..<LogTime(milliseconds: 5000)
        return try WhatIfRun(
            project: ProjectID(7), span: span, changes: RuleChanges(),
            isEnding: { ending.answer() }
        ).run(journal, shelf.reader)
    }

    @Test func `A run is given up within a batch of its node's end, and one that waited at once`()
        throws
    {
        let never = Ending(at: .max)
        #expect(try run(never).entries == 3)
        #expect(never.questions == 7, "before it begins, and at each batch of both passes")
        for moment in 0..<never.questions {
            let ending = Ending(at: moment)
            do throws(WhatIfRun.Failure) {
                _ = try run(ending)
                Issue.record("it was played to its end")
            } catch {
                guard case .ended = error else {
                    Issue.record("\(error)")
                    continue
                }
            }
            #expect(ending.questions == moment + 1)
        }
    }
}
