import CLinux
import CSQLite
import Glibc
import HTTP
import Synchronization

/// One SQLite connection: not thread-safe, the owner sees to one call at a time.
///
/// SQLite 3.7.0 to 3.51.2 can corrupt a WAL when two connections write or checkpoint together;
/// so of each file exactly one connection is opened with `.writer`, and no connection ever
/// checkpoints by itself.
///
/// Unchecked: opened with NOMUTEX, a connection may be used by any thread, one at a time; every
/// owner keeps it, with its statements, inside a `Mutex`.
final class Database: @unchecked Sendable {
    /// What a connection may do.
    enum Role {
        case writer(StoreOptions)
        case reader(StoreOptions)
        /// The only connection to a file that is used without a WAL, and synced at each commit.
        case plain(StoreOptions)
        /// Reads without creating or changing a file, whether or not a node is running.
        case inspector
    }

    /// The file as it was opened, for messages.
    let file: String
    /// Pages in the WAL after the last commit, as SQLite counts them.
    private(set) var walPages = 0
    /// No checkpoint is worth trying before this monotonic time: the last one was blocked by a
    /// reader or by a full disk.
    private(set) var checkpointNotBefore: Int64 = 0
    /// The last pause before `checkpointNotBefore`, in nanoseconds; 0 after a complete checkpoint.
    private var checkpointPause: Int64 = 0
    /// The connection; nil once closed.
    private(set) var handle: OpaquePointer?
    private var statements: [OpaquePointer] = []
    /// Set on the writing connection.
    private var wiper: PageWiper?
    private var walBuffer: WALBuffer?
    private var wipes = StoreOptions.Wiping.no
    /// The WAL, opened once more for `writeBack`; -1 until then.
    private var wal: Int32 = -1
    /// See `rawDescriptor`; -1 until then.
    private var descriptor: Int32 = -1
    /// How far the WAL was handed to the disk.
    private var handedPages = 0

    /// So many new pages in the WAL are handed to the disk at once: 1 MiB.
    static let handedAtOnce = 256

    /// How long a connection waits for another one's lock.
    private static let patienceMilliseconds: Int32 = 2_000

    /// The pause after an incomplete checkpoint doubles within these bounds, in nanoseconds. The
    /// node's own readers finish within the first; another process may read for hours.
    private static let checkpointPauses: ClosedRange<Int64> = 2_000_000...1_000_000_000
    /// A WAL that grew behind a long reader shrinks to this size when it is reused.
    private static let keptWALBytes = 64 << 20

    /// Done once for the process, before the first connection.
    private static let isConfigured = rh_sqlite_without_memory_statistics() == SQLITE_OK

    init(path: String, role: Role) throws(StorageError) {
        file = path
        // When SQLite was used before us the setting fails, and costs only some speed.
        _ = Database.isConfigured
        var options: StoreOptions?
        var name = path
        var flags = SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE
        switch role {
        case .writer(let given):
            options = given
            flags |= SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE
        case .reader(let given):
            options = given
            flags |= SQLITE_OPEN_READONLY
        case .plain(let given):
            options = given
            flags |= SQLITE_OPEN_READWRITE
        case .inspector:
            name = Database.inspectionURI(of: path)
            flags |= SQLITE_OPEN_READONLY | SQLITE_OPEN_URI
        }
        let code = sqlite3_open_v2(name, &handle, flags, options?.vfs)
        do throws(StorageError) {
            try check(code, "opening")
            try check(rh_sqlite_no_checkpoint_on_close(handle), "opening")
            sqlite3_busy_timeout(handle, Database.patienceMilliseconds)
            try execute("PRAGMA wal_autocheckpoint=0")
            switch role {
            case .writer(let given): try setUpWriter(given)
            case .reader, .inspector: break
            case .plain: try execute("PRAGMA journal_mode=DELETE; PRAGMA synchronous=FULL")
            }
        } catch {
            close()
            throw error
        }
    }

    /// An ordinary read-only connection creates the WAL and its index, and rewrites the index.
    private static func inspectionURI(of path: String) -> String {
        let escaped = URLEncoding.string(path)
        guard mayHaveFrames(wal: path + "-wal") else { return "file:\(escaped)?immutable=1" }
        // A WAL without an index can be read only by building the index.
        return access(path + "-shm", F_OK) == 0
            ? "file:\(escaped)?readonly_shm=1" : "file:\(escaped)"
    }

    /// Whether a WAL has a header and something after it. A crash can leave less than that; with a
    /// read-only index, SQLite would retry such a WAL for ten seconds and then fail.
    private static func mayHaveFrames(wal path: String) -> Bool {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { Glibc.close(descriptor) }
        var start = [UInt8](repeating: 0, count: 33)
        return read(descriptor, &start, start.count) == start.count
            && start.starts(with: [0x37, 0x7f, 0x06])
    }

    private func setUpWriter(_ options: StoreOptions) throws(StorageError) {
        try execute("PRAGMA page_size=\(PageWiper.pageBytes)")
        let mode = try prepare("PRAGMA journal_mode=WAL")
        guard try mode.step(), mode.bytes(0) == Array("wal".utf8) else {
            throw StorageError(
                .inputOutput, file: file, "the file system does not support WAL mode")
        }
        mode.reset()
        try execute("PRAGMA synchronous=\(options.synchronous)")
        try execute("PRAGMA cache_size=-\(options.cacheKiB)")
        try execute("PRAGMA secure_delete=\(options.wipes.rawValue)")
        wipes = options.wipes
        try execute("PRAGMA temp_store=MEMORY")
        try execute("PRAGMA journal_size_limit=\(Database.keptWALBytes)")
        try execute("PRAGMA max_page_count=\(options.maxPages)")
        wiper = PageWiper(handle, maxPages: options.maxPages)
        walBuffer = WALBuffer(handle)
        // The pointer stays valid: the hook dies with the connection, which this object owns.
        let context = Unmanaged.passUnretained(self).toOpaque()
        _ = sqlite3_wal_hook(
            handle,
            { context, _, _, pages in
                if let context {
                    Unmanaged<Database>.fromOpaque(context).takeUnretainedValue().walPages =
                        Int(pages)
                }
                return SQLITE_OK
            }, context)
    }

    deinit { close() }

    /// Opens a writing connection for `body`, which keeps it. It is closed if `body` fails.
    static func opening<Value>(
        _ path: String, _ options: StoreOptions, _ body: (Database) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        let database = try Database(path: path, role: .writer(options))
        do throws(StorageError) {
            return try body(database)
        } catch {
            database.close()
            throw error
        }
    }

    /// Finalizes the statements and closes, without a checkpoint. Does nothing the second time.
    func close() {
        for statement in statements { sqlite3_finalize(statement) }
        statements = []
        wiper.take()?.detach()
        sqlite3_close_v2(handle)
        handle = nil
        if wal >= 0 { Glibc.close(wal) }
        wal = -1
        if descriptor >= 0 { Glibc.close(descriptor) }
        descriptor = -1
    }

    /// A descriptor for reading and writing the file directly. It stays open as long as the
    /// connection, because closing any descriptor of a file drops SQLite's locks on it.
    func rawDescriptor() throws(StorageError) -> Int32 {
        if descriptor < 0 { descriptor = open(file, O_RDWR | O_CLOEXEC) }
        guard descriptor >= 0 else { throw systemError(file, "opening") }
        return descriptor
    }

    /// Makes the file durable, without its WAL.
    func syncFile() throws(StorageError) {
        guard fdatasync(try rawDescriptor()) == 0 else { throw systemError(file, "syncing") }
    }

    /// The first value of a query that is not worth a lasting statement; 0 without a row.
    func integer(from sql: String) throws(StorageError) -> Int64 {
        var value: Int64 = 0
        try query(sql, named: sql) { row in
            value = row.integer(0)
            return false
        }
        return value
    }

    /// The same for bytes; nil without a row.
    func bytes(from sql: String) throws(StorageError) -> [UInt8]? {
        var value: [UInt8]?
        try query(sql, named: sql) { row in
            value = row.bytes(0)
            return false
        }
        return value
    }

    /// Whether the file has a table of this name.
    func hasTable(_ name: String) throws(StorageError) -> Bool {
        try integer(from: "SELECT 1 FROM sqlite_schema WHERE name = '\(name)'") == 1
    }

    /// Visits the rows of such a query for as long as `visit` returns true. Errors quote its name.
    func query(
        _ sql: String, named name: String, _ visit: (Statement) throws(StorageError) -> Bool
    ) throws(StorageError) {
        var handle: OpaquePointer?
        try check(sqlite3_prepare_v2(self.handle, sql, -1, &handle, nil), name)
        guard let handle else { return }
        defer { sqlite3_finalize(handle) }
        let statement = Statement(handle, of: self, named: name)
        while try statement.step(), try visit(statement) {}
    }

    /// Runs statements without results.
    func execute(_ sql: String) throws(StorageError) {
        try check(sqlite3_exec(handle, sql, nil, nil, nil), sql)
    }

    /// Prepares a statement that lives as long as the connection. Errors quote its name, or else
    /// its text.
    func prepare(_ sql: String, named name: String? = nil) throws(StorageError) -> Statement {
        var statement: OpaquePointer?
        let flags = UInt32(SQLITE_PREPARE_PERSISTENT)
        try check(sqlite3_prepare_v3(handle, sql, -1, flags, &statement, nil), name ?? sql)
        guard let statement else {
            throw StorageError(.corrupt, file: file, "nothing to prepare in \(sql)")
        }
        statements.append(statement)
        return Statement(statement, of: self, named: name ?? sql)
    }

    /// How many rows the last statement that writes has inserted, changed or deleted.
    var changedRows: Int { Int(sqlite3_changes(handle)) }

    /// After a commit: has the kernel write what the WAL gained, once it is worth it. A
    /// checkpoint's sync then finds little left to do; else it would hold up the log's syncs on
    /// the same disk by tens of milliseconds. SQLite locks the file and never the WAL, so closing
    /// the second descriptor drops no lock.
    func writeBack() {
        if walPages < handedPages { handedPages = 0 }
        guard walPages - handedPages >= Database.handedAtOnce else { return }
        handedPages = walPages
        if wal < 0 { wal = open(file + "-wal", O_RDONLY | O_CLOEXEC) }
        // A hint that fails changes nothing: the checkpoint syncs in any case.
        if wal >= 0 { _ = linux_begin_writeback(wal) }
    }

    /// Runs `body` with another `secure_delete` mode.
    func wiping(
        _ mode: StoreOptions.Wiping, _ body: () throws(StorageError) -> Void
    ) throws(StorageError) {
        try execute("PRAGMA secure_delete=\(mode.rawValue)")
        let result = Result(catching: body)
        try execute("PRAGMA secure_delete=\(wipes.rawValue)")
        try result.get()
    }

    /// See `PageWiper.wipeStored`. False: the file ends within these pages.
    func wipeStored(_ pages: Range<Int>) throws(StorageError) -> Bool {
        let code = wiper?.wipeStored(pages) ?? SQLITE_DONE
        if code == SQLITE_DONE { return false }
        try check(code, "wiping unused space")
        return true
    }

    /// Undoes the open transaction, if SQLite has not done so by itself.
    func rollBack() {
        walBuffer?.discard()
        guard let handle, sqlite3_get_autocommit(handle) == 0 else { return }
        // Its failure adds nothing to the error that led here.
        sqlite3_exec(handle, "ROLLBACK", nil, nil, nil)
    }

    /// What a checkpoint did.
    struct Checkpoint: Equatable {
        /// Frames in the WAL.
        var frames: Int
        /// Frames that are in the file now.
        var moved: Int
        /// Whether a reader held it up.
        var isBusy: Bool
        /// Whether the file holds all that is committed, synced.
        var isWhole: Bool { !isBusy && frames == moved }
    }

    /// Moves the WAL into the file; `mode` is one of SQLITE_CHECKPOINT_. Writes wait meanwhile, so
    /// by default it does not wait for readers. After a whole `TRUNCATE`, no earlier version of a
    /// page is left in the files.
    @discardableResult
    func checkpoint(
        _ mode: Int32, waitingMilliseconds: Int32 = 0
    ) throws(StorageError) -> Checkpoint {
        var frames: Int32 = 0
        var moved: Int32 = 0
        sqlite3_busy_timeout(handle, waitingMilliseconds)
        defer { sqlite3_busy_timeout(handle, Database.patienceMilliseconds) }
        let code = sqlite3_wal_checkpoint_v2(handle, nil, mode, &frames, &moved)
        let isBusy = code & 0xff == SQLITE_BUSY
        let done = Checkpoint(frames: Int(frames), moved: Int(moved), isBusy: isBusy)
        if code == SQLITE_OK, done.isWhole {
            (walPages, checkpointPause, checkpointNotBefore) = (0, 0, 0)
            // Cached pages are not wiped, and would bring stale copies back into the WAL.
            if mode == SQLITE_CHECKPOINT_TRUNCATE { sqlite3_db_release_memory(handle) }
        } else {
            let pauses = Database.checkpointPauses
            checkpointPause = min(max(checkpointPause * 2, pauses.lowerBound), pauses.upperBound)
            checkpointNotBefore = monotonicNanoseconds() + checkpointPause
        }
        if !isBusy { try check(code, "checkpointing") }
        return done
    }

    /// Makes every commit survive a power cut. SQLite skips its syncs when a reader blocks the
    /// checkpoint, so the WAL is synced here in that case.
    func checkpointDurably(_ mode: Int32) throws(StorageError) {
        guard try !checkpoint(mode).isWhole else { return }
        try check(rh_sqlite_sync_wal(handle), "syncing the WAL")
    }

    /// `SQLITE_IOERR_WRITE`, `_TRUNCATE` and `_SHMSIZE`, macros that Swift does not import. A
    /// failed sync is not among them, because it may have lost earlier writes.
    private static let growthFailures: [Int32] = [3, 6, 19].map { SQLITE_IOERR | ($0 << 8) }

    /// Whether the call that has just failed on this thread found the disk full or a quota
    /// exceeded. It reads `errno`, because a failed commit does not set `sqlite3_system_errno`.
    static func isOutOfSpace(_ code: Int32) -> Bool {
        let reason = errno
        return code & 0xff == SQLITE_FULL
            || growthFailures.contains(code) && (reason == EDQUOT || reason == ENOSPC)
    }

    /// Throws when a result code is an error.
    func check(_ code: Int32, _ what: String) throws(StorageError) {
        guard code != SQLITE_OK else { return }
        let isOutOfSpace = Database.isOutOfSpace(code)
        let reason = String(cString: sqlite3_errstr(code))
        let message = handle.map { String(cString: sqlite3_errmsg($0)) } ?? reason
        let kind: StorageError.Kind =
            switch code & 0xff {
            case _ where isOutOfSpace: .full
            case SQLITE_CORRUPT, SQLITE_NOTADB, SQLITE_ERROR, SQLITE_CONSTRAINT, SQLITE_SCHEMA,
                SQLITE_MISMATCH:
                .corrupt
            case SQLITE_BUSY, SQLITE_LOCKED: .locked
            case SQLITE_NOMEM: .unavailable
            // Who may not open a file will not be allowed to later.
            case SQLITE_CANTOPEN where sqlite3_system_errno(handle) != EACCES: .unavailable
            default: .inputOutput
            }
        let text = message == reason ? reason : "\(reason): \(message)"
        throw StorageError(kind, file: file, "\(what): \(text) (SQLite \(code))")
    }
}
