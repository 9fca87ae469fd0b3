import CSQLite
import Routing
import Wire

/// The connection to reports.db. Confined to the lock of its `ReportStore`.
///
/// The table `sources` has the checksum of every row of state.db that the aggregates include. A
/// new connection compares the two files and reads the rows that differ. That one mechanism covers
/// the first build, a crash, a snapshot install and an overflow of `ChangedRows`. After an orderly
/// stop, a `ReportBacklog` names those rows instead, unless state.db was damaged.
struct ReportFile: DerivedConnection {
    /// The work that brings the file up to a log index.
    private struct Round {
        var index: UInt64
        /// The erasure mark of state.db, if it is no newer than `index`.
        var erased: Int64?
        /// Rows to read.
        var keys: ArraySlice<RowKey> = []
        /// Tables to compare, and the last compared key of the first.
        var tables: ArraySlice<RowTable> = []
        var compared: (major: Int64, minor: Int64) = (.min, .min)
        /// Whether the file lacked all further rows of a table.
        var isBuild = false
    }

    /// Checksums compared in one step.
    private static let comparedRows = 20_000
    /// A step takes no further row after this time, because queries wait for the lock.
    static let stepNanoseconds: Int64 = 100_000_000
    /// Nor does it with this many buffered changes, which it still has to write.
    private static let maxBuffered = 4_000

    /// The aggregates include every entry up to this log index; nil until the files were compared.
    private(set) var index: UInt64?
    /// The latest log index whose kept totals were read. Until `index` reaches it, the sessions
    /// and clicks that they replace may be counted as well.
    private(set) var totalsIndex: UInt64 = 0
    /// The file and its WAL hold nothing that was erased up to this log index.
    private(set) var erased: Int64 = 0
    private(set) var aggregates: [any ReportAggregate] = []
    private var round: Round?
    /// Whether state.db failed to match its sums when the files were last compared.
    private var isSourceDamaged = false
    let database: Database
    private var sources: ReportSources

    /// Whether the file is being built, or completed after an interruption.
    var isBuilding: Bool { round?.isBuild == true }

    /// Opens or creates the file.
    static func open(
        _ path: String, identity: StoreIdentity, options: StoreOptions
    ) throws(StorageError) -> ReportFile {
        let schema =
            [
                "CREATE TABLE layout(body BLOB NOT NULL)",
                ReportSources.schema,
                ReportBacklog.schema,
            ] + kinds.flatMap { $0.schema }
        let layout = Array((schema + kinds.map { "\($0.version)" }).joined(separator: ";").utf8)
        return try Database.opening(path, options) { (database) throws(StorageError) in
            try database.create(.reports, for: identity, schema: schema) {
                () throws(StorageError) in
                try database.prepare("INSERT INTO layout VALUES(?)").run(1, layout)
            }
            guard try database.bytes(from: "SELECT body FROM layout") == layout else {
                throw StorageError(.unknownFormat, file: path, "has the layout of another release")
            }
            return try ReportFile(database)
        }
    }

    private init(_ database: Database) throws(StorageError) {
        self.database = database
        sources = try ReportSources(database)
        for kind in Self.kinds { aggregates.append(try kind.init(database)) }
    }

    /// Does a bounded amount of work, and returns `index` if that completed a round. Close the
    /// connection after an error.
    mutating func step(
        _ changes: ChangedRows, _ reader: StateReader, rows: Int, nanoseconds: Int64
    ) throws(StorageError) -> UInt64? {
        var round: Round
        if let begun = self.round { round = begun } else { round = try begin(changes, reader) }
        if self.round == nil, !round.tables.isEmpty {
            // The scrub reports the damage, but the node may stop before it gets there.
            let tables = ReportChange.tables + [.evictedSession]
            isSourceDamaged = (try? reader.verifySums(of: tables)) == nil
        }
        if round.keys.isEmpty { try compare(&round, reader) }
        if !round.keys.isEmpty {
            try read(&round.keys, reader, rows: rows, nanoseconds: nanoseconds)
        }
        guard round.keys.isEmpty, round.tables.isEmpty else {
            self.round = round
            return nil
        }
        (self.round, index) = (nil, round.index)
        if let mark = round.erased, mark != erased,
            try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE).isWhole
        {
            erased = mark
        }
        return index
    }

    private func begin(_ changes: ChangedRows, _ reader: StateReader) throws(StorageError) -> Round
    {
        let backlog = index == nil ? try ReportBacklog.take(from: database) : nil
        let batch = changes.take()
        let mark = try reader.erasureMark()
        var round = Round(index: batch.index, erased: mark <= batch.index ? mark : nil)
        if index != nil, let keys = batch.keys {
            round.keys = keys[...]
        } else if let backlog, let keys = batch.keys, backlog.index == changes.start,
            try backlog.stamp == reader.stamp()
        {
            round.keys = Set(backlog.keys + keys).sorted()[...]
        } else {
            round.tables = ReportChange.tables[...]
        }
        return round
    }

    /// Stores the rows that are still to be read, if they are known. Close the connection next.
    func saveBacklog(_ changes: ChangedRows, _ reader: StateReader) throws(StorageError) {
        // No backlog could name the rows that an operator puts back while the node is stopped.
        guard !isSourceDamaged, !reader.isTolerant else { return }
        let round: Round
        if let begun = self.round { round = begun } else { round = try begin(changes, reader) }
        let batch = changes.take()
        guard round.tables.isEmpty, let keys = batch.keys else { return }
        try ReportBacklog(stamp: reader.stamp(), index: batch.index, keys: Array(round.keys) + keys)
            .save(in: database)
    }

    /// Finds the rows that differ among the next keys of a table.
    private func compare(_ round: inout Round, _ reader: StateReader) throws(StorageError) {
        guard let table = round.tables.first else { return }
        let limit = Self.comparedRows
        let wanted = try reader.checksums(table, after: round.compared, limit: limit)
        let known = try sources.checksums(table, after: round.compared, limit: limit)
        // Beyond the end of a full page, one side is unknown.
        let end = [wanted, known].filter { $0.count == limit }.compactMap { $0.last?.key }.min()
        if wanted != known {
            if known.isEmpty { round.isBuild = true }
            let differing = Set(wanted).symmetricDifference(known).map(\.key)
            round.keys = Set(differing).filter { $0 <= end ?? $0 }.sorted()[...]
        }
        round.compared = end.map { ($0.major, $0.minor) } ?? (.min, .min)
        if end == nil { round.tables.removeFirst() }
    }

    /// Passes some of the rows to the aggregates, in one transaction.
    private mutating func read(
        _ keys: inout ArraySlice<RowKey>, _ reader: StateReader, rows: Int, nanoseconds: Int64
    ) throws(StorageError) {
        let start = monotonicNanoseconds()
        try database.execute("BEGIN IMMEDIATE")
        defer { database.rollBack() }
        try reader.inOneTransaction { () throws(StorageError) in
            let history = try reader.cursor(.history)
            var cursor = try reader.cursor(.session)
            defer { for each in [history, cursor] { each.close() } }
            for count in 1...rows {
                guard let key = keys.popFirst() else { break }
                if cursor.table != key.table {
                    cursor.close()
                    cursor = try reader.cursor(key.table)
                }
                try read(key, cursor.row(major: key.major, minor: key.minor), history, reader)
                if monotonicNanoseconds() - start > nanoseconds { break }
                guard count % 16 == 0 else { continue }
                if aggregates.contains(where: { $0.buffered > Self.maxBuffered }) { break }
            }
        }
        try sources.flush()
        for place in aggregates.indices { try aggregates[place].flush() }
        try database.execute("COMMIT")
        database.writeBack()
    }

    private mutating func read(
        _ key: RowKey, _ value: [UInt8]?, _ history: RowCursor, _ reader: StateReader
    ) throws(StorageError) {
        // A corrupt row keeps its earlier contribution.
        if reader.isTolerant, value?.isEmpty == true { return }
        var source = try sources.source(key)
        let change = ReportChange(key, value, history, reader)
        if case .keptTotals(_, _, _, let index, _) = change {
            totalsIndex = max(totalsIndex, UInt64(clamping: index))
        }
        for place in aggregates.indices { try aggregates[place].take(change, &source) }
        try sources.store(key, value, source)
        if case .session(let change) = change, change.history.lacksItems {
            // Aggregates never read an item twice. Without its layout, the next open rebuilds the
            // file.
            try database.execute("UPDATE layout SET body = x''")
        }
    }

    /// Moves the WAL into the file and truncates it, unless another process is reading.
    func emptyWAL() throws(StorageError) { try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE) }
}

/// A row of state.db without its value.
struct RowChecksum: Hashable, Sendable {
    let key: RowKey
    let crc: Int64

    /// The current row of a statement that selects major, minor and crc.
    init(_ table: RowTable, _ statement: Statement) {
        key = RowKey(table: table, major: statement.integer(0), minor: statement.integer(1))
        crc = statement.integer(2)
    }
}

extension Statement {
    /// Binds numbers to the first parameters.
    func bind(_ numbers: [Int64]) {
        for (place, number) in numbers.enumerated() { bind(Int32(place + 1), number) }
    }
}
