import CSQLite
import Foundation
import Testing

@testable import Storage

/// Free pages go back to the file system, and no other page changes.
struct SpaceReclaimTests {
    private static let mebibyte: Int64 = 1 << 20

    private let scratch = Scratch()
    private let database: Database

    /// 24 MiB of rows in a file that does not wipe what it deletes.
    init() throws {
        database = try Database(path: scratch.state, role: .writer(.search))
        try database.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, body TEXT)")
        try insert(1...1_200)
        try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE)
    }

    private func insert(_ ids: ClosedRange<Int>) throws {
        try database.execute(
            """
            WITH RECURSIVE n(id) AS (SELECT \(ids.lowerBound) UNION ALL
                SELECT id + 1 FROM n WHERE id < \(ids.upperBound))
            INSERT INTO t SELECT id, printf('%.*c', 20400, 'x') FROM n
            """)
    }

    private func intactRows(in database: Database) throws -> Int64 {
        let check = "SELECT integrity_check = 'ok' FROM pragma_integrity_check"
        #expect(try database.integer(from: check) == 1)
        return try database.integer(
            from: "SELECT count(*) FROM t WHERE body = printf('%.*c', 20400, 'x')")
    }

    private func diskBytes(_ path: String) -> Int64 {
        var status = stat()
        #expect(stat(path, &status) == 0)
        return Int64(status.st_blocks) * 512
    }

    @Test func `Space returns in steps between writes, and a crash loses nothing`() throws {
        var reclaim = SpaceReclaim()
        try database.execute("DELETE FROM t WHERE id % 20 > 0")
        var added = 0
        while try reclaim.step(database) == .more {
            try insert(2_000 + added...2_009 + added)
            added += 10
        }
        #expect(added > 0)
        #expect(reclaim.usage.reclaimableBytes < Self.mebibyte)
        #expect(diskBytes(scratch.state) < 4 * Self.mebibyte)
        // Closing makes no checkpoint, so the next connection recovers the WAL.
        database.close()
        let reopened = try Database(path: scratch.state, role: .writer(.search))
        defer { reopened.close() }
        #expect(try intactRows(in: reopened) == Int64(60 + added))
    }

    @Test func `A reader keeps the pages that it still sees`() throws {
        defer { database.close() }
        let reader = try Database(path: scratch.state, role: .reader(.search))
        try reader.execute("BEGIN; SELECT count(*) FROM sqlite_schema")
        try database.execute("DELETE FROM t")
        var reclaim = SpaceReclaim()
        #expect(try reclaim.step(database) == .blocked)
        #expect(reclaim.usage.reclaimableBytes > 20 * Self.mebibyte)
        #expect(try intactRows(in: reader) == 1_200)
        reader.close()
        while try reclaim.step(database) == .more {}
        #expect(diskBytes(scratch.state) < Self.mebibyte)
    }

    @Test func `A copy under way stays correct, and takes no space for holes`() throws {
        defer { database.close() }
        var reclaim = SpaceReclaim()
        try database.execute("DELETE FROM t WHERE id > 20")
        let path = scratch.path + "/copy"
        let copy = try DatabaseCopy(of: database, to: path, .search)
        #expect(try !copy.step(pages: 50))
        while try reclaim.step(database) == .more {}
        try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE)
        while try !copy.step(pages: 256) {}
        copy.close()
        #expect(diskBytes(path) < 2 * Self.mebibyte)
        let copied = try Database(path: path, role: .inspector)
        defer { copied.close() }
        #expect(try intactRows(in: copied) == 20)
    }

    @Test func `A corrupt freelist is left alone`() throws {
        defer { database.close() }
        try database.execute("DELETE FROM t WHERE id > 20")
        try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE)
        let before = diskBytes(scratch.state)
        // The header now names a page of rows as the first trunk page.
        #expect(pwrite(try database.rawDescriptor(), [0, 0, 0, 3] as [UInt8], 4, 32) == 4)
        var reclaim = SpaceReclaim()
        #expect(try reclaim.step(database) == .failed("the freelist is corrupt"))
        #expect(try reclaim.step(database) == .finished, "it is not reported again and again")
        #expect(diskBytes(scratch.state) == before)
    }
}
