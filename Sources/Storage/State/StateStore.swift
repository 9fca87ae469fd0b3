import CSQLite
import Raft
import Routing
import Synchronization

/// The rows of what was applied: state.db. Knows tables and keys, no meaning.
///
/// Each row carries a CRC32C over table, key and value, and beside the mark stands what the rows of
/// each table add up to: so a row that is missing as a whole is noticed too, when the table is
/// loaded and by the scrub.
public final class StateStore: Sendable {
    /// How long `emptyWAL` holds up writes to let the node's own short reads finish.
    private static let readerWaitMilliseconds: Int32 = 50
    /// The page cache during `load`.
    private static let loadCacheKiB = 256
    /// The `application_id` of a file that needs no further pass of `wipeStored`.
    private static let wipedID: Int64 = 1

    /// The file.
    public let path: String
    private let options: StoreOptions
    private let file: Mutex<StateFile?>
    private let mark: Mutex<AppliedMark>

    /// Opens or creates the file.
    package static func open(
        path: String, identity: StoreIdentity, options: StoreOptions = .state
    ) throws(StorageError) -> StateStore {
        try Database.opening(path, options) { (database) throws(StorageError) in
            var file = try StateFile.open(database, identity: identity)
            try file.makeDurable()
            return StateStore(path: path, options: options, file: file)
        }
    }

    private init(path: String, options: StoreOptions, file: StateFile) {
        self.path = path
        self.options = options
        self.file = Mutex(file)
        mark = Mutex(file.mark)
    }

    /// Up to where the committed rows go; still known after `close`.
    public var applied: AppliedMark { mark.withLock { $0 } }
    /// Up to where a power cut can't take them back; the log may be cut as far.
    public var durable: LogIndex { file.withLock { $0?.durable ?? .zero } }

    /// Visits every row of the tables that `RoutingState` is rebuilt from, table by table, keys
    /// ascending. An error of the visitor becomes `.corrupt`, naming the row. The visitor must not
    /// use this store.
    public func load(
        _ visit: (RowTable, _ major: Int64, _ minor: Int64, _ value: [UInt8]) throws -> Void
    ) throws(StorageError) {
        try file.withLock { (file) throws(StorageError) in
            guard file != nil else { throw self.closed }
            // Each page is read once, so a full cache would only cost memory.
            try file!.database.execute("PRAGMA cache_size=-\(StateStore.loadCacheKiB)")
            try file!.load(visit)
            try file!.database.execute("PRAGMA cache_size=-\(self.options.cacheKiB)")
        }
    }

    /// Writes the rows and the mark in one transaction; of several changes of one key the last
    /// counts. On `.full` nothing was written; on any other failure the store is dead.
    public func write(_ changes: [RowChange], applied: AppliedMark) throws(StorageError) {
        try write(packs: [PackedRows(changes)], applied: applied)
    }

    /// The same without a `StateWriter`, which otherwise keeps the WAL short.
    package func writeAndCheckpoint(_ changes: [RowChange], applied: AppliedMark)
        throws(StorageError)
    {
        try write(changes, applied: applied)
        try checkpoint()
    }

    /// The same, of rows that are packed already.
    func write(packs: [PackedRows], applied: AppliedMark) throws(StorageError) {
        try keepingAlive { (file) throws(StorageError) in
            try file.write(packs, applied: applied)
        }
        mark.withLock { $0 = applied }
    }

    /// Compares every row with its checksum and every table with its sums. Nothing may be written
    /// meanwhile. Slow.
    public func verify() throws(StorageError) {
        let database = try Database(path: path, role: .reader(options))
        defer { database.close() }
        try StateInstall.verifyRows(of: database, BackupProgress())
    }

    /// A read-only connection; needs this store to stay open.
    public func reader() throws(StorageError) -> StateReader {
        try StateReader(path: path, options: options)
    }

    /// How many pages wait in the WAL to be moved into the file.
    var walPages: Int { file.withLock { $0?.database.walPages ?? 0 } }
    /// No checkpoint is worth trying before this monotonic time.
    var checkpointNotBefore: Int64 { file.withLock { $0?.database.checkpointNotBefore ?? 0 } }

    /// Moves the WAL into the file, as far as readers allow; syncs both.
    func checkpoint() throws(StorageError) {
        _ = try keepingAlive { (file) throws(StorageError) in
            try file.checkpoint(SQLITE_CHECKPOINT_PASSIVE)
        }
    }

    /// As above; `durable` is `applied` afterwards, even if a reader blocks the checkpoint.
    func checkpointWhole() throws(StorageError) {
        try keepingAlive { (file) throws(StorageError) in try file.makeDurable() }
    }

    /// Moves the WAL into the file and cuts it to nothing, so that it has no word of what was there
    /// before; false when a reader was in the way.
    func emptyWAL() throws(StorageError) -> Bool {
        try keepingAlive { (file) throws(StorageError) in
            try file.checkpoint(
                SQLITE_CHECKPOINT_TRUNCATE, waitingMilliseconds: StateStore.readerWaitMilliseconds)
        }
    }

    /// See `Database.wipeStored`; its failures leave this store alone. The file remembers the end
    /// of a pass, and later passes end at once.
    func wipeStored(_ pages: Range<Int>) throws(StorageError) -> Bool {
        try withFile { (file) throws(StorageError) in
            let database = file.database
            if try database.integer(from: "PRAGMA application_id") == Self.wipedID { return false }
            if try database.wipeStored(pages) { return true }
            // The wiped pages must be on the disk before the record of them.
            try database.syncFile()
            try database.execute("PRAGMA application_id=\(Self.wipedID)")
            return false
        }
    }

    /// Begins a copy of the file; the copy's failures leave this store alone.
    func beginCopy(to path: String) throws(StorageError) {
        try withFile { (file) throws(StorageError) in
            try file.beginCopy(to: path, self.options)
        }
    }

    /// Copies some pages. Once the copy is whole it is ended, and holds everything through the
    /// mark that this returns; nil before.
    func stepCopy(pages: Int) throws(StorageError) -> AppliedMark? {
        try withFile { (file) throws(StorageError) in
            guard try file.stepCopy(pages: pages) else { return nil }
            file.endCopy()
            return file.mark
        }
    }

    /// Begins a walk over all rows; its failures leave this store alone.
    func beginScrub() throws(StorageError) {
        try withFile { (file) throws(StorageError) in try file.beginScrub(self.options) }
    }

    /// Walks on; see `StateScrub.step`.
    func stepScrub(bytes: Int) throws(StorageError) -> StateScrub.Step {
        try withFile { (file) throws(StorageError) in try file.stepScrub(bytes: bytes) }
    }

    /// See `StateWriter.forgetSums`.
    func forgetSums(of tables: [RowTable]) { file.withLock { $0?.forgetSums(of: tables) } }

    /// Ends the walk.
    func endScrub() { file.withLock { $0?.endScrub() } }

    /// Rows that the walk has seen, and rows that there are.
    var scrubbed: (rows: Int64, of: Int64) {
        file.withLock { ($0?.scrub?.rows ?? 0, $0?.sums.rows ?? 0) }
    }

    /// Gives a copy up.
    func endCopy() { file.withLock { $0?.endCopy() } }

    /// Checkpoints and closes; later calls throw `.closed`.
    public func close() {
        file.withLock { file in
            // Only saves time at the next open: the WAL holds the same.
            _ = try? file?.database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE)
            file?.endCopy()
            file?.endScrub()
            file?.database.close()
            file = nil
        }
    }

    /// Runs something that may fail for good.
    private func keepingAlive<Value: Sendable>(
        _ body: (inout StateFile) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        try withFile(body) { (error, file) in
            guard error.kind != .full else { return }
            file?.endCopy()
            file?.endScrub()
            file?.database.close()
            file = nil
        }
    }

    private func withFile<Value: Sendable>(
        _ body: (inout StateFile) throws(StorageError) -> Value,
        failed: (StorageError, inout StateFile?) -> Void = { _, _ in }
    ) throws(StorageError) -> Value {
        let result: Result<Value, StorageError> = file.withLock { file in
            guard file != nil else { return .failure(self.closed) }
            do throws(StorageError) {
                return .success(try body(&file!))
            } catch {
                failed(error, &file)
                return .failure(error)
            }
        }
        return try result.get()
    }

    private var closed: StorageError {
        StorageError(.closed, file: path, "closed, or an earlier write failed")
    }
}

extension StateStore: Reclaimable {
    func withWriter(_ body: (Database) throws(StorageError) -> Void) throws(StorageError) {
        do throws(StorageError) {
            try keepingAlive { (file) throws(StorageError) in try body(file.database) }
        } catch  where error.kind == .closed {
            // The writer reports the failure that closed it.
        }
    }
}
