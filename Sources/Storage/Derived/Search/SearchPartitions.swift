import Routing
import Wire

/// The full-text index of search.db, split into FTS5 tables by ranges of text IDs.
///
/// FTS5 in SQLite 3.40 keeps a deleted word until a merge happens to drop it. So a partition with
/// deleted texts is marked as stale, its other texts move to another table, and its own table is
/// emptied. That costs the same however many partitions there are.
///
/// Changes need an open transaction and a `save` before its commit.
struct SearchPartitions: Sendable {
    enum State: Int64 {
        case unmerged = 0
        /// Merged into one segment. This happens once, because each merge adds levels to the index.
        case merged = 1
        /// Has words of deleted texts.
        case stale = 2
    }

    /// A table with the texts from `first` up to the next partition's.
    struct Partition: Sendable {
        let table: Int64
        var first: Int64
        /// The bytes of its words, plus `bytesPerText` for each text.
        var bytes: Int64 = 0
        var state = State.unmerged
        fileprivate var insert: Statement?

        fileprivate var name: String { "words\(table)" }
    }

    static let schema =
        "CREATE TABLE partitions(number INTEGER PRIMARY KEY, first INTEGER NOT NULL,"
        + " bytes INTEGER NOT NULL, state INTEGER NOT NULL)"
    /// The size of a full partition: about 50,000 short texts. Smaller ones would make an erasure
    /// cheaper, and a search without hits slower.
    static let defaultCapacity: Int64 = 8 << 20
    private static let bytesPerText: Int64 = 100

    /// Ascending.
    private(set) var list: [Partition] = []
    var capacity = SearchPartitions.defaultCapacity
    private let database: Database
    private let sql: StatementCache
    /// The tables whose rows in `partitions` are outdated.
    private var changed: Set<Int64> = []
    /// The table that receives the texts of the first stale partition.
    private var target: Int64?

    init(_ database: Database, _ sql: StatementCache) throws(StorageError) {
        (self.database, self.sql) = (database, sql)
        try sql.run("SELECT number, first, bytes, state FROM partitions ORDER BY first", []) {
            list.append(
                Partition(
                    table: $0.integer(0), first: $0.integer(1), bytes: $0.integer(2),
                    state: State(rawValue: $0.integer(3)) ?? .stale))
        }
    }

    /// The position of the first stale partition.
    var firstStale: Int? { list.firstIndex { $0.state == .stale } }

    /// The ID at which the partition after a position begins.
    func end(of position: Int) -> Int64 {
        position + 1 < list.count ? list[position + 1].first : .max
    }

    /// The partition of an ID. The first one begins at the lowest ID.
    private func position(of id: Int64) -> Int { list.lastIndex { $0.first <= id } ?? 0 }

    mutating func save() throws(StorageError) {
        for partition in list where changed.contains(partition.table) {
            try sql.run(
                "INSERT OR REPLACE INTO partitions VALUES(?, ?, ?, ?)",
                [partition.table, partition.first, partition.bytes, partition.state.rawValue])
        }
        changed = []
    }

    // MARK: Adding

    /// Starts a new partition if the last one is full or stale.
    mutating func prepareForNewTexts() throws(StorageError) {
        guard let last = list.last else { return try create(at: 0, first: .min) }
        guard last.bytes >= capacity || last.state == .stale else { return }
        let newest = try sql.one("SELECT max(id) FROM items", []) { $0.integer(0) } ?? 0
        try create(at: list.count, first: max(newest, last.first) + 1)
    }

    /// Empty tables are reused: dropping one would invalidate every prepared statement.
    private mutating func create(at position: Int, first: Int64) throws(StorageError) {
        let used = Set(list.map(\.table))
        let table = (0...Int64(list.count)).first { !used.contains($0) }!
        let partition = Partition(table: table, first: first)
        try database.execute(
            "CREATE VIRTUAL TABLE IF NOT EXISTS \(partition.name)"
                + " USING fts5(text, content='', columnsize=0, tokenize='ascii')")
        // A full partition is merged once, so merging while it grows would mostly be wasted.
        try database.execute(
            "INSERT INTO \(partition.name)(\(partition.name), rank)"
                + " VALUES('automerge', 0), ('crisismerge', 64)")
        list.insert(partition, at: position)
        changed.insert(table)
    }

    /// Indexes a text. FTS5 starts a new segment whenever IDs do not ascend.
    mutating func insert(_ id: Int64, _ words: [UInt8]) throws(StorageError) {
        let position = position(of: id)
        if list[position].insert == nil {
            list[position].insert = try sql.prepared(
                "INSERT INTO \(list[position].name)(rowid, text) VALUES(?1, ?2)")
        }
        list[position].insert!.bind(1, id)
        try list[position].insert!.run(2, words)
        list[position].bytes += Int64(words.count) + Self.bytesPerText
        changed.insert(list[position].table)
    }

    /// Stops finding a text by its words. They stay in the table until it is emptied.
    func hide(_ id: Int64, _ words: [UInt8]) throws(StorageError) {
        let name = list[position(of: id)].name
        let delete = try sql.prepared(
            "INSERT INTO \(name)(\(name), rowid, text) VALUES('delete', ?1, ?2)")
        delete.bind(1, id)
        try delete.run(2, words)
    }

    /// The position of a large partition that gets no new texts and is not merged yet.
    var unmerged: Int? {
        list.dropLast().firstIndex { $0.state == .unmerged && $0.bytes >= capacity / 2 }
    }

    /// Merges a partition's segments, so that a search looks up each word once.
    mutating func merge(_ position: Int) throws(StorageError) {
        let name = list[position].name
        try database.execute("INSERT INTO \(name)(\(name)) VALUES('optimize')")
        list[position].state = .merged
        changed.insert(list[position].table)
    }

    // MARK: Removing

    /// Notes that a text was deleted.
    mutating func markStale(_ id: Int64) {
        let position = position(of: id)
        list[position].state = .stale
        changed.insert(list[position].table)
    }

    /// Notes that texts in a range of IDs have changed.
    mutating func markStale(_ ids: ClosedRange<Int64>) {
        for position in list.indices
        where list[position].first <= ids.upperBound && end(of: position) > ids.lowerBound {
            list[position].state = .stale
            changed.insert(list[position].table)
        }
    }

    /// Hands the IDs below `end` from the first stale partition to the one before it, where the
    /// caller must insert their texts. With a nil `end`, hands over all and empties the table.
    mutating func shrinkFirstStale(to end: Int64?) throws(StorageError) {
        guard var position = firstStale else { return }
        let stale = list[position]
        if position == 0 || !accepts(list[position - 1], stale) {
            try create(at: position, first: stale.first)
            position += 1
        }
        if let end {
            target = list[position - 1].table
            list[position].first = end
            changed.insert(stale.table)
        } else {
            target = nil
            list.remove(at: position)
            try database.execute("INSERT INTO \(stale.name)(\(stale.name)) VALUES('delete-all')")
            try sql.run("DELETE FROM partitions WHERE number = ?", [stale.table])
        }
    }

    /// Small neighbours are joined, or retention would leave ever more of them.
    private func accepts(_ before: Partition, _ stale: Partition) -> Bool {
        before.table == target || before.bytes < capacity / 8
            || before.bytes + stale.bytes <= capacity
    }

    // MARK: Searching

    /// The newest texts before an ID that match a query and were written in a span of time.
    func find(
        _ query: Text, before: Int64, at span: Range<Int64>, limit: Int
    ) throws(StorageError) -> [SearchHit] {
        var hits: [SearchHit] = []
        for (position, partition) in list.enumerated().reversed() where partition.first < before {
            guard hits.count < limit else { break }
            let name = partition.name
            try sql.run(
                "SELECT items.id, session, ordinal FROM \(name)"
                    + " CROSS JOIN items ON items.id = \(name).rowid"
                    + " WHERE \(name) MATCH ?6 AND \(name).rowid >= ?1 AND \(name).rowid < ?2"
                    + " AND at >= ?3 AND at < ?4 ORDER BY \(name).rowid DESC LIMIT ?5",
                [
                    partition.first, min(before, end(of: position)), span.lowerBound,
                    span.upperBound, Int64(limit - hits.count),
                ], [query]
            ) {
                hits.append(
                    SearchHit(
                        id: $0.integer(0), session: SessionID($0.integer(1)),
                        ordinal: $0.integer(2)))
            }
        }
        return hits
    }
}
