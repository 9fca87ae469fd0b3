import Glibc
import Raft
import Routing

/// Reads a data directory without locking or changing it, whether or not its node is running.
public struct DirectoryInspection: Sendable {
    private let path: String
    private var logPath: String { path + "/log.db" }

    /// An inspection of this directory, which need not exist.
    public init(_ path: String) { self.path = path }

    /// The state file in force.
    public var statePath: String {
        let mark = try? Self.reading(logPath, LogFile.mark(in:))
        return path + "/" + (mark?.state?.file ?? "state.db")
    }

    /// Whether the node has ever stored an entry. A log that can't be read counts as data.
    public var hasData: Bool {
        if let applied, applied.index > .zero { return true }
        guard Self.exists(logPath) else { return false }
        let last = try? Self.reading(logPath) { (database) throws(StorageError) in
            try Self.hasTables(database) ? LogFile.mark(in: database).last.index : .zero
        }
        return last != .zero
    }

    /// Where the log ends; nil when it is missing or can't be read.
    public var lastIndex: LogIndex? { try? Self.reading(logPath, LogFile.mark(in:)).last.index }

    /// How far the state file goes; nil when it is missing or can't be read.
    public var applied: AppliedMark? { try? Self.reading(statePath, StateFile.mark(in:)) }

    /// Throws when a file belongs to another cluster or node, or has an unknown format. Damage is
    /// left to whoever opens the file: a start repairs some of it.
    public func checkIdentity(_ identity: StoreIdentity) throws(StorageError) {
        let files: [(FileKind, String)] = [
            (.log, logPath), (.state, statePath), (.spool, path + "/spool.db"),
        ]
        for (kind, file) in files where Self.exists(file) {
            do throws(StorageError) {
                try Self.reading(file) { (database) throws(StorageError) in
                    try database.compareIdentity(kind, identity)
                }
            } catch {
                if error.kind == .foreign || error.kind == .unknownFormat { throw error }
            }
        }
    }

    /// Verifies the log's checksums as a start does, and returns its newest configuration.
    public func verifyLog(
        decodeConfiguration: ([UInt8]) -> Configuration?
    ) throws(StorageError) -> Configuration? {
        guard Self.exists(logPath) else { return nil }
        return try Self.reading(logPath) { (database) throws(StorageError) in
            guard try Self.hasTables(database) else { return nil }
            return try LogFile.verify(database, LogFile.mark(in: database), decodeConfiguration)
                .configuration?.configuration
        }
    }

    /// Visits the log's entries, oldest first.
    public func visitEntries(_ visit: (Entry) -> Void) throws(StorageError) {
        try Self.reading(logPath) { (database) throws(StorageError) in
            let select = try database.prepare("SELECT first, body FROM batches ORDER BY first")
            while try select.step() { try LogRow.entries(of: select, in: logPath).forEach(visit) }
        }
    }

    /// Visits the rows of some tables of a state file or a backup, keys ascending. A table that
    /// the file's release did not have is skipped.
    public static func visitRows(
        of tables: [RowTable], in file: String,
        _ visit: (RowTable, _ major: Int64, _ minor: Int64, _ value: [UInt8]) -> Void
    ) throws(StorageError) {
        try reading(file) { (database) throws(StorageError) in
            for table in tables {
                let sql = StateTable(table: table)
                guard try database.hasTable(sql.name) else { continue }
                try sql.forEachRow(in: database) { visit(table, $0.major, $0.minor, $0.value) }
            }
        }
    }

    private static func exists(_ file: String) -> Bool { access(file, F_OK) == 0 }

    /// False for a file whose first start ended before the tables were created.
    private static func hasTables(_ database: Database) throws(StorageError) -> Bool {
        try database.prepare("SELECT 1 FROM sqlite_schema").step()
    }

    /// Runs `body` in one read transaction.
    private static func reading<Value>(
        _ file: String, _ body: (Database) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        let database = try Database(path: file, role: .inspector)
        defer { database.close() }
        try database.execute("BEGIN")
        return try body(database)
    }
}
