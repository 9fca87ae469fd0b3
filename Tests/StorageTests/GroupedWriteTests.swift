import Foundation
import Raft
import Routing
import Testing

@testable import Storage

/// Transactions that are large enough for `RowWriter`'s groups and for `WALBuffer`.
@Suite struct GroupedWriteTests {
    private let scratch = Scratch()

    /// Inserts, replacements, empty values and a few deletions in both kinds of table.
    private func changes(seed: UInt64) -> [RowChange] {
        var dice = Dice(seed)
        return (0..<600).map { number in
            let table: RowTable = number % 2 == 0 ? .session : .history
            let size = [0, 1, 200, 200, 200, 5_000].randomElement(using: &dice)!
            let value = [UInt8](repeating: UInt8.random(in: 1...255, using: &dice), count: size)
            return RowChange(
                table: table, major: Int64.random(in: -200...200, using: &dice),
                minor: table.hasMinorKey ? Int64.random(in: 0...1, using: &dice) : 0,
                value: number % 97 == 0 ? nil : value)
        }
    }

    private func open(_ options: StoreOptions) throws -> StateStore {
        try StateStore.open(path: scratch.state, identity: identity, options: options)
    }

    /// With the small cache, SQLite writes frames before the commit, reads and overwrites them.
    @Test(arguments: [40, 8_192])
    func `Readers, the scrub and recovery see what was written`(cacheKiB: Int) throws {
        var options = StoreOptions.state
        options.cacheKiB = cacheKiB
        let store = try open(options)
        defer { store.close() }
        var model = StateModel()
        try store.beginScrub()
        for index in 1...4 as ClosedRange<UInt64> {
            let applied = AppliedMark(index: LogIndex(index))
            try store.write(changes(seed: index), applied: applied)
            model.write(changes(seed: index), applied: applied)
            #expect(try StateModel(store) == model)
            for _ in 0..<5 { _ = try store.stepScrub(bytes: 20_000) }
        }
        while try store.stepScrub(bytes: 1 << 20) != .isOver {}

        // A copy without the WAL's index is what a crash leaves.
        let crashed = Scratch()
        for suffix in ["", "-wal"] {
            write(bytes(of: scratch.state + suffix), to: crashed.state + suffix)
        }
        let recovered = try StateStore.open(path: crashed.state, identity: identity)
        defer { recovered.close() }
        #expect(try StateModel(recovered) == model)
    }

    @Test func `A commit takes a few writes, not two for each page`() throws {
        let disk = FaultyDisk()
        let store = try open(disk.options(.state))
        defer { store.close() }
        disk.fail(.max, .writes)
        try store.write(changes(seed: 1), applied: AppliedMark(index: LogIndex(1)))
        #expect(store.walPages > 60)
        #expect(disk.count < store.walPages / 10 + 4)
    }

    @Test func `A full disk at any write loses nothing, and the retry succeeds`() throws {
        let disk = FaultyDisk()
        var options = disk.options(.state)
        options.cacheKiB = 40
        let store = try open(options)
        defer { store.close() }
        let (rows, applied) = (Array(changes(seed: 1).prefix(200)), AppliedMark(index: LogIndex(1)))
        var failures = 0
        while store.applied != applied {
            disk.fail(failures + 1, .writes, code: 13, lasting: true)
            do throws(StorageError) {
                try store.write(rows, applied: applied)
            } catch {
                try #require(error.kind == .full, "\(error)")
                failures += 1
                let reader = try store.reader()
                #expect(try reader.scan(.history, after: nil, limit: 1).isEmpty)
                reader.close()
            }
            disk.heal()
        }
        var model = StateModel()
        model.write(rows, applied: applied)
        #expect(failures > 3)
        #expect(try StateModel(store) == model)
    }
}
