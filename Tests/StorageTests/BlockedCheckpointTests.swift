import Raft
import Routing
import Testing

@testable import Storage

/// A reader that keeps its transaction open blocks checkpoints, but not durability.
@Suite struct BlockedCheckpointTests {
    let scratch = Scratch()

    private func beginReading(_ path: String, _ options: StoreOptions) throws -> Database {
        let reader = try Database(path: path, role: .reader(options))
        try reader.execute("BEGIN; SELECT count(*) FROM sqlite_schema")
        return reader
    }

    @Test(arguments: 0..<8 as Range<UInt64>)
    func `clicks survive a power cut after a blocked checkpoint`(seed: UInt64) throws {
        let disk = FaultyDisk()
        let options = disk.options(.spool)
        let spool = try ClickSpool.open(path: scratch.spool, identity: identity, options: options)
        try spool.checkpoint()
        let reader = try beginReading(scratch.spool, options)
        for sequence in 1...20 as ClosedRange<UInt64> {
            try spool.append([SpooledRow(epoch: 1, sequence: sequence, body: [1, 2, 3])])
        }
        try spool.checkpoint()
        #expect(spool.walPages > 0)
        disk.fail(1, .changes, lasting: true)
        reader.close()
        spool.close()
        #expect(disk.cutPower(seed: seed))
        #expect(try ClickSpool.open(path: scratch.spool, identity: identity).count == 20)
    }

    @Test(arguments: 0..<8 as Range<UInt64>)
    func `rows reported durable survive a power cut despite a reader`(seed: UInt64) throws {
        let disk = FaultyDisk()
        let options = disk.options(.state)
        let store = try StateStore.open(path: scratch.state, identity: identity, options: options)
        let reader = try beginReading(scratch.state, options)
        for index in 1...20 as ClosedRange<UInt64> {
            let row = RowChange(table: .customer, major: 1, minor: Int64(index), value: [1])
            try store.write([row], applied: AppliedMark(index: LogIndex(index)))
        }
        try store.checkpointWhole()
        #expect(store.walPages > 0 && store.durable == LogIndex(20))
        disk.fail(1, .changes, lasting: true)
        reader.close()
        store.close()
        #expect(disk.cutPower(seed: seed))
        let again = try StateStore.open(path: scratch.state, identity: identity)
        #expect(again.applied.index == LogIndex(20))
    }

    @Test func `a blocked checkpoint is deferred until one completes`() throws {
        let (store, _) = try openLog(scratch.log)
        let reader = try beginReading(scratch.log, .log)
        try store.write([persist(1, entries: 1...10)])
        let before = monotonicNanoseconds()
        try store.checkpoint()
        #expect(store.walPages > 0 && store.checkpointNotBefore > before)
        reader.close()
        try store.checkpoint()
        #expect(store.walPages == 0 && store.checkpointNotBefore == 0)
    }
}
