import Routing
import Testing

@testable import Storage

@Suite struct PackedRowsTests {
    @Test func `Of each key the last change counts, in the order of table and key`() {
        let packs = [
            PackedRows([
                RowChange(table: .history, major: 2, minor: 1, value: [1]),
                RowChange(table: .session, major: 9, value: [2]),
                RowChange(table: .history, major: 2, minor: 0, value: [3, 3]),
                RowChange(table: .session, major: 7, value: [4]),
            ]),
            PackedRows([]),
            PackedRows([
                RowChange(table: .session, major: 7, value: nil),
                RowChange(table: .session, major: 9, value: []),
                RowChange(table: .history, major: 2, minor: 1, value: [5]),
            ]),
        ]
        let written = packs.lastOfEachKey.map { pack, change in
            RowChange(
                table: change.table, major: change.major, minor: change.minor,
                value: change.value.map { Array(packs[pack].bytes[$0]) })
        }
        let expected = [
            RowChange(table: .session, major: 7, value: nil),
            RowChange(table: .session, major: 9, value: []),
            RowChange(table: .history, major: 2, minor: 0, value: [3, 3]),
            RowChange(table: .history, major: 2, minor: 1, value: [5]),
        ]
        #expect(written == expected)
    }
}
