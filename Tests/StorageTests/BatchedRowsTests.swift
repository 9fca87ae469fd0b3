import Raft
import Routing
import Testing
import Wire

@testable import Storage

@Suite struct BatchedRowsTests {
    private let scratch = Scratch()

    @Test(arguments: [0, 1, 31, 32, 33, 70])
    func `A batch stores every row, and an empty text is not NULL`(count: Int64) throws {
        let database = try Database(path: scratch.state, role: .writer(.reports))
        defer { database.close() }
        try database.execute("CREATE TABLE t(id, empty, digits)")
        let batch = try RowBatch(database, "INSERT INTO t", numbers: 1, texts: 2)
        for id in 0..<count {
            batch.put([])
            batch.put(Array("\(id)".utf8))
            try batch.add(id)
        }
        try batch.flush()
        let query = "SELECT count(DISTINCT id) FROM t WHERE empty = '' AND digits = '' || id"
        #expect(try database.integer(from: query) == count)
    }

    @Test(arguments: [RowTable.history, .session])
    func `A cursor finds what single queries find, in any order`(table: RowTable) throws {
        let identity = StoreIdentity(cluster: "cursor", node: NodeID(1))
        let state = try StateStore.open(path: scratch.state, identity: identity)
        defer { state.close() }
        func key(_ number: Int64) -> (major: Int64, minor: Int64) {
            table.hasMinorKey ? (number / 4, number % 4) : (number, 0)
        }
        let rows = (Int64(2)..<40).filter { $0 % 5 != 0 }.map {
            RowChange(
                table: table == .session && $0 % 3 == 0 ? .evictedSession : table,
                major: key($0).major, minor: key($0).minor, value: [UInt8($0)])
        }
        try state.write(rows, applied: AppliedMark(index: LogIndex(1), term: Term(1)))
        let reader = try state.reader()
        defer { reader.close() }
        let cursor = try reader.cursor(table)
        defer { cursor.close() }
        for stride: Int64 in [1, 2, 7, 44] {
            for count: Int64 in 0..<90 {
                let (major, minor) = key(count * 2 / 3 * stride % 45)
                let expected = try reader.row(table, major: major, minor: minor)
                #expect(try cursor.row(major: major, minor: minor) == expected)
            }
        }
    }

    @Test(arguments: ["Anna-Lena O'Neil", "Müller +49 30 1234567", "Bo (030) 123-4567", "王伟", ""])
    func `Derived words match as stored words do`(name: String) throws {
        let database = try Database(path: scratch.state, role: .writer(.reports))
        defer { database.close() }
        let (matcher, sql) = (try NameMatcher(in: database), StatementCache(database))
        let stored = Text(matcher.storedWords(name: Text(name), username: "Al_x"))
        var words = SearchWords()
        let all = words.scannable(Text("\(name) Al_x 4711"))
        let questions: [Text] = [
            "anna", "nna", "anna-le", "O'N", "o", "a", "mueller", "mull", "1234567", "0301234567",
            "王", "al_x", "x", "471", "711",
        ]
        for needle in questions.flatMap(SearchWords.needles).joined() {
            var isFound = false
            try sql.run(
                "SELECT 1 FROM (SELECT ?1 AS name, 'Al_x' AS username, 4711 AS user, ?2 AS words) c"
                    + " WHERE \(NameMatcher.condition("?3"))", [], [Text(name), stored, needle]
            ) { _ in isFound = true }
            #expect(isFound == (all.utf8.firstRange(of: needle.utf8) != nil), "\(needle)")
        }
        withExtendedLifetime(matcher) {}
    }
}
