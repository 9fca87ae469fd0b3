import Raft
import Routing
import Testing

@testable import Storage

@Suite struct EvictedRowsTests {
    @Test func `A session that is evicted is read, scanned and compared as before`() throws {
        let scratch = Scratch()
        let store = try StateStore.open(path: scratch.state, identity: identity)
        defer { store.close() }
        let rows = (1...3).map { RowChange(table: .session, major: $0, value: [UInt8($0)]) }
        try store.write(rows, applied: AppliedMark(index: LogIndex(1)))
        let reader = try store.reader()
        defer { reader.close() }
        let checksums = try reader.checksums(.session, after: (0, 0), limit: 9)
        try store.write(
            [
                RowChange(table: .session, major: 2, value: nil),
                RowChange(table: .evictedSession, major: 2, value: [2]),
                RowChange(table: .evictedTags, major: 2, value: [7]),
            ], applied: AppliedMark(index: LogIndex(2)))
        #expect(try reader.row(.session, major: 2) == [2])
        #expect(try reader.scan(.session, after: nil, limit: 2).map(\.value) == [[1], [2]])
        #expect(try reader.checksums(.session, after: (0, 0), limit: 9) == checksums)
        let evicted = try reader.evicted([SessionID(1), SessionID(2)])
        #expect(evicted.sessions == [EvictedSession(SessionID(2), row: [2], tags: [7])])
        #expect(evicted.index == 2)
    }
}
