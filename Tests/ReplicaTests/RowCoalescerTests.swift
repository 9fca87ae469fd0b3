import Routing
import Testing

@testable import Replica

@Suite struct RowCoalescerTests {
    @Test func aBatchKeepsTheLastCursorAndEveryChangeOfASession() {
        var coalescer = RowCoalescer()
        var rows: [RowChange] = []
        for value in UInt8(1)...3 {
            let start = rows.count
            rows.append(RowChange(table: .cursor, major: 7, value: [value]))
            rows.append(RowChange(table: .session, major: 7, value: [value]))
            coalescer.coalesce(&rows, from: start)
        }
        #expect(rows.map(\.table) == [.cursor, .session, .session, .session])
        #expect(rows.map(\.value) == [[3], [1], [2], [3]])
    }

    /// With 500 keys, many share a slot. Batches of all sizes leave outdated places behind.
    @Test(arguments: [3, 40, 500] as [Int64])
    func eachRowEndsWithItsLastChange(keys: Int64) {
        func result(of rows: [RowChange]) -> [RowChange: [UInt8]?] {
            let keyed = rows.map {
                (RowChange(table: $0.table, major: $0.major, minor: $0.minor, value: nil), $0.value)
            }
            return Dictionary(keyed) { _, later in later }
        }
        var seed = UInt64(keys)
        func random(below limit: Int64) -> Int64 {
            seed = seed &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int64(seed >> 33) % limit
        }
        let tables: [RowTable] = [.cursor, .load, .seenUpdates, .seenClicks, .history]
        var coalescer = RowCoalescer()
        var dropped = 0
        for _ in 0..<100 {
            var (all, kept): ([RowChange], [RowChange]) = ([], [])
            for _ in 0..<random(below: 60) {
                let entry = (0..<random(below: 8)).map { _ in
                    RowChange(
                        table: tables[Int(random(below: 5))], major: random(below: keys),
                        minor: random(below: 2),
                        value: random(below: 4) == 0 ? nil : [UInt8(random(below: 256))])
                }
                all += entry
                kept += entry
                coalescer.coalesce(&kept, from: kept.count - entry.count)
            }
            #expect(result(of: kept) == result(of: all))
            #expect(kept.filter { $0.table == .history } == all.filter { $0.table == .history })
            dropped += all.count - kept.count
        }
        #expect(dropped > 0)
    }
}
