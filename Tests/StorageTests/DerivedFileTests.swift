import CSQLite
import Glibc
import Raft
import Routing
import Testing
import Wire

@testable import Storage

/// Which failures cost a derived file, with journal.db, whose past does not come back.
@Suite struct DerivedFileTests {
    private let scratch = Scratch()
    private let disk = FaultyDisk()
    private let written = JournalFile.Progress(index: 7, term: 1)

    /// How far the file goes after it has met a failure while it was opened.
    private func progress(after code: Int32) throws -> JournalFile.Progress {
        let file = DerivedFile<JournalFile>(
            path: scratch.state, identity: StoreIdentity(cluster: "derived", node: NodeID(1)),
            options: disk.options(.journal))
        defer { file.close() }
        try file.write { (file) throws(StorageError) in try file.add([], written) }
        file.close()
        disk.fail(1, code: code, lasting: true)
        #expect(throws: StorageError.self) { try file.use { $0.progress } }
        disk.heal()
        return try file.use { $0.progress }
    }

    @Test(arguments: [SQLITE_CANTOPEN, SQLITE_NOMEM, SQLITE_BUSY, SQLITE_FULL])
    func `What passes leaves the file as it is`(code: Int32) throws {
        disk.blame(EMFILE)
        #expect(try progress(after: code) == written)
    }

    @Test(arguments: [SQLITE_CANTOPEN, SQLITE_IOERR, SQLITE_CORRUPT])
    func `What speaks against the file has it made anew`(code: Int32) throws {
        disk.blame(EACCES)
        #expect(try progress(after: code) == JournalFile.Progress())
    }
}
