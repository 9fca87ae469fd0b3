import Routing
import Wire

/// The index of journal.db that leads from a user ID to the batches and runs that contain it, and
/// the replacement of an erased customer's ID there.
///
/// The index is built later than the entries are written, so that a burst does not pay for it. Its
/// key starts with a range of log indexes, so that new rows fill new pages.
struct JournalMentions: Sendable {
    /// Returns the offset of the command in a payload; nil if there is none.
    typealias CommandOffset = @Sendable ([UInt8]) throws(WireError) -> Int?

    /// A batch of entries, or a run of a base.
    struct Place: Hashable, Sendable {
        /// The log index of the first entry, or of the base.
        let index: Int64
        /// The number of the run; -1 for a batch.
        var run: Int64 = -1

        var part: Int64 { index / JournalMentions.partEntries }
    }

    /// A request for an erasure, which the state machine may have refused.
    struct Request: Hashable, Sendable {
        let id: ErasureID
        let chat: Chat
    }

    /// What one step adds to the index.
    struct Addition: Sendable {
        /// The columns of the new rows.
        fileprivate var rows: [(part: Int64, user: Int64, index: Int64, run: Int64)] = []
        fileprivate var requests: [Request] = []
        /// The last entry and the last run that are indexed afterwards.
        fileprivate var entry: Int64
        fileprivate var run: Place

        /// An upper estimate of its size in the file.
        var bytes: Int64 { Int64(rows.count) * 40 }
    }

    static let schema = [
        "CREATE TABLE mentions(part INTEGER, user INTEGER, at INTEGER, run INTEGER,"
            + " PRIMARY KEY(part, user, at, run)) WITHOUT ROWID",
        "CREATE TABLE requests(id INTEGER PRIMARY KEY, project INTEGER NOT NULL,"
            + " user INTEGER NOT NULL)",
        "CREATE TABLE cursor(entry INTEGER NOT NULL, base INTEGER NOT NULL, run INTEGER NOT NULL)",
        "INSERT INTO cursor VALUES(0, 0, -1)",
    ]
    /// The log indexes in one part of the index, and about the entries that one step indexes.
    private static let partEntries: Int64 = 16_384

    private let database: Database
    private let sql: StatementCache

    init(_ database: Database) { (self.database, sql) = (database, StatementCache(database)) }

    // MARK: Indexing

    /// Reads the next run or entries that are not indexed; nil if there are none. Unless `all` are
    /// wanted, it waits for a step's worth of entries up to the journal's `last`.
    func next(
        through last: Int64, all: Bool, _ offset: CommandOffset
    ) throws(StorageError) -> Addition? {
        let cursor = try sql.one("SELECT entry, base, run FROM cursor", []) {
            Addition(entry: $0.integer(0), run: Place(index: $0.integer(1), run: $0.integer(2)))
        }
        guard var addition = cursor else {
            throw StorageError(.corrupt, file: database.file, "the index's cursor is missing")
        }
        var places: [Place] = []
        try sql.run(
            "SELECT base, number FROM runs WHERE (base, number) > (?, ?)"
                + " ORDER BY base, number LIMIT 1", [addition.run.index, addition.run.run]
        ) { places.append(Place(index: $0.integer(0), run: $0.integer(1))) }
        if let run = places.first {
            addition.run = run
        } else {
            guard last - addition.entry >= (all ? 1 : Self.partEntries) else { return nil }
            let next = try sql.one(
                "SELECT min(first) FROM entries WHERE first > ?", [addition.entry]
            ) {
                $0.integer(0)
            }
            let end = next.flatMap { $0 > 0 ? min($0 + Self.partEntries, last) : nil } ?? last
            try sql.run(
                "SELECT first FROM entries WHERE first > ? AND first <= ?", [addition.entry, end]
            ) { places.append(Place(index: $0.integer(0))) }
            addition.entry = end
        }
        for place in places {
            var users: Set<Int64> = []
            _ = try rewritten(place, offset, requests: &addition.requests) { chat, _ in
                if chat.user.isPersonal { users.insert(chat.user.rawValue) }
                return chat.user
            }
            addition.rows += users.map { (place.part, $0, place.index, place.run) }
        }
        addition.rows.sort { $0 < $1 }
        return addition
    }

    /// Writes the result of `next`, in an open transaction.
    func add(_ addition: Addition) throws(StorageError) {
        let insert = try sql.prepared("INSERT OR IGNORE INTO mentions VALUES(?, ?, ?, ?)")
        for row in addition.rows {
            insert.bind([row.part, row.user, row.index, row.run])
            try insert.run()
        }
        for request in addition.requests {
            try sql.run(
                "INSERT OR IGNORE INTO requests VALUES(?, ?, ?)",
                [request.id.rawValue, request.chat.project.rawValue, request.chat.user.rawValue])
        }
        try sql.run(
            "UPDATE cursor SET entry = ?, base = ?, run = ?",
            [addition.entry, addition.run.index, addition.run.run])
    }

    /// A base was written. After a power failure, it can precede one that is indexed.
    func noteBase(_ index: Int64) throws(StorageError) {
        try sql.run("UPDATE cursor SET base = ?1, run = -1 WHERE base >= ?1", [index])
    }

    /// Drops the rows for the bases and entries before a base, once those are deleted.
    func drop(before base: Int64) throws(StorageError) {
        try sql.run(
            "DELETE FROM mentions WHERE part <= ?1 AND at <= ?2 AND CASE WHEN run < 0"
                + " THEN at < coalesce((SELECT min(first) FROM entries), ?2 + 1) ELSE at < ?2 END",
            [Place(index: base).part, base])
        // Only a later erasure would remove a refused request, and there may never be one.
        try sql.run(
            "DELETE FROM requests WHERE id <= ? AND user NOT IN (SELECT user FROM mentions)", [base]
        )
    }

    // MARK: Erasing

    /// The indexed requests that were not carried out yet, oldest first.
    func requests() throws(StorageError) -> [Request] {
        var requests: [Request] = []
        try sql.run("SELECT id, project, user FROM requests ORDER BY id", []) {
            let chat = Chat(project: ProjectID($0.integer(1)), user: TelegramID($0.integer(2)))
            requests.append(Request(id: ErasureID($0.integer(0)), chat: chat))
        }
        return requests
    }

    /// Replaces the customer's user ID with an alias, in an open transaction: in everything up to
    /// the request, or only in the request if that was refused.
    func carryOut(
        _ request: Request, wasRefused: Bool, _ offset: CommandOffset
    ) throws(StorageError) {
        let (id, user) = (request.id.rawValue, request.chat.user)
        for place in try places(of: user) {
            var (isMentioned, requests) = (false, [Request]())
            let body = try rewritten(place, offset, requests: &requests) { chat, since in
                let isOfProject = chat.project == request.chat.project || chat.project == .unnamed
                if chat.user == user, isOfProject, wasRefused ? since == id : since <= id {
                    return request.id.journalAlias
                }
                if chat.user == user { isMentioned = true }
                return chat.user
            }
            if let body { try write(body, to: place) }
            guard !isMentioned else { continue }
            try sql.run(
                "DELETE FROM mentions WHERE part = ? AND user = ? AND at = ? AND run = ?",
                [place.part, user.rawValue, place.index, place.run])
        }
        try sql.run("DELETE FROM requests WHERE id = ?", [id])
    }

    private func places(of user: TelegramID) throws(StorageError) -> [Place] {
        var places: [Place] = []
        var last: Int64 = -1
        while let part = try sql.one(
            "SELECT part FROM mentions WHERE part > ? ORDER BY part LIMIT 1", [last],
            { $0.integer(0) })
        {
            try sql.run(
                "SELECT at, run FROM mentions WHERE part = ? AND user = ?", [part, user.rawValue]
            ) { places.append(Place(index: $0.integer(0), run: $0.integer(1))) }
            last = part
        }
        return places
    }

    private func write(_ body: [UInt8], to place: Place) throws(StorageError) {
        let update = try sql.prepared(
            place.run < 0
                ? "UPDATE entries SET body = ?3 WHERE first = ?1"
                : "UPDATE runs SET body = ?3 WHERE base = ?1 AND number = ?2")
        update.bind([place.index, place.run])
        try update.run(3, JournalFile.sealed(body))
    }

    /// The body at a place with its user IDs replaced; nil if it was dropped. Appends the requests
    /// for erasures that it contains.
    private func rewritten(
        _ place: Place, _ offset: CommandOffset, requests: inout [Request],
        _ replace: CustomerReplacement
    ) throws(StorageError) -> [UInt8]? {
        let body =
            place.run < 0
            ? try sql.one("SELECT body FROM entries WHERE first = ?", [place.index]) { $0.bytes(0) }
            : try sql.one(
                "SELECT body FROM runs WHERE base = ? AND number = ?", [place.index, place.run]
            ) { $0.bytes(0) }
        guard let body else { return nil }
        var writer = ByteWriter(capacity: body.count)
        try JournalFile.read(body, of: database) { (reader) throws(WireError) in
            let request =
                place.run < 0
                ? try Self.copyEntry(&reader, to: &writer, offset, replace)
                : try Self.copyRow(&reader, to: &writer, at: place.index, replace)
            if let request, request.chat.user.isPersonal { requests.append(request) }
        }
        return writer.bytes
    }

    private static func copyEntry(
        _ reader: inout ByteReader, to writer: inout ByteWriter, _ offset: CommandOffset,
        _ replace: CustomerReplacement
    ) throws(WireError) -> Request? {
        let index = Int64(bitPattern: try reader.varint())
        var payload = try reader.blob()
        var request: Request?
        if let start = try offset(payload) {
            var commandReader = ByteReader(payload, range: start..<payload.count)
            var isChanged = false
            let command = try Command.decode(&commandReader).replacingCustomers(at: index) {
                let user = replace($0, $1)
                if user != $0.user { isChanged = true }
                return user
            }
            request = command.erasedChat.map { Request(id: ErasureID(index), chat: $0) }
            if isChanged {
                var changed = ByteWriter()
                changed.raw(Array(payload[..<start]))
                command.encode(into: &changed)
                payload = changed.bytes
            }
        }
        writer.varint(UInt64(index))
        writer.blob(payload)
        return request
    }

    private static func copyRow(
        _ reader: inout ByteReader, to writer: inout ByteWriter, at index: Int64,
        _ replace: CustomerReplacement
    ) throws(WireError) -> Request? {
        var row = try StateRowCopy(from: &reader)
        try JournalBase.replaceCustomers(
            in: row.table, major: row.major, minor: &row.minor, value: &row.value, at: index,
            replace)
        row.encode(into: &writer)
        // A journal can begin while an erasure is under way.
        guard row.table == .erasure else { return nil }
        let erasure = try Erasure(id: ErasureID(row.major), value: row.value)
        return erasure.user.map {
            Request(id: erasure.id, chat: Chat(project: erasure.project, user: $0))
        }
    }
}

extension TelegramID {
    /// The number of a connected chat's customer is made of a log index, and identifies nobody.
    fileprivate var isPersonal: Bool { isOfTelegram && !isOfConnectedChat }
}
