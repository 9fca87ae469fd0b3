import Routing
import Wire

/// A customer as their latest session describes them.
public struct CustomerRecord: Hashable, Sendable {
    /// The latest session.
    public let session: SessionID
    /// The customer's Telegram ID.
    public let user: TelegramID
    /// The time of the last message in milliseconds; 0 if there never was one.
    public let activeAt: Int64
    /// The first link that brought the customer.
    public let link: LinkID?
    /// The routing language, in lower case.
    public let language: Text
    /// Empty if only the API has set a profile.
    public let name: Text
    /// Without `@`; may be empty.
    public let username: Text
    fileprivate let isReachable: Bool
    /// The opposite of `Session.isKnownOnlyFromBot`.
    fileprivate let isKnown: Bool
    /// Read it through the project's schema.
    public fileprivate(set) var profile = CustomerProfile()
    /// It is not part of `profile` here.
    public fileprivate(set) var dedicatedAgent: AgentID?
}

extension CustomerRecord {
    /// A customer without a session, of whom only the ID is known.
    public init(onlyID user: TelegramID) {
        self.init(
            session: SessionID(0), user: user, activeAt: 0, link: nil, language: "", name: "",
            username: "", isReachable: true, isKnown: false)
    }
}

/// A customer as a broadcast sees them.
public struct AudienceMember: Hashable, Sendable {
    /// The customer's Telegram ID.
    public let user: TelegramID
    /// False if Telegram is known to deliver nothing to the customer.
    public let isReachable: Bool
}

/// One row for each customer in reports.db, one for each tag and value of their profile, and one
/// for each type of outcome that any of their sessions has.
///
/// A customer's row follows their newest session. Retention deletes that session last and erasure
/// reaches it first, so the row goes when that session is deleted or erased.
struct CustomerTables: ReportAggregate {
    static let version = 4
    static let schema = [
        "CREATE TABLE customers(session INTEGER PRIMARY KEY, user INTEGER, active INTEGER,"
            + " link INTEGER, project INTEGER, profiled INTEGER, reachable INTEGER,"
            + " known INTEGER, language TEXT, name TEXT, username TEXT, words TEXT)",
        "CREATE UNIQUE INDEX customers_by_user ON customers(project, user)",
        "CREATE INDEX customers_by_activity ON customers(project, active)",
        "CREATE INDEX customers_with_profile ON customers(project) WHERE profiled",
        // `number` is a field's number, a tag's number negated, or 0 for the dedicated agent.
        "CREATE TABLE customer_values(session INTEGER, number INTEGER, value TEXT, words TEXT,"
            + " PRIMARY KEY(session, number)) WITHOUT ROWID",
        "CREATE TABLE customer_outcomes(session INTEGER, type INTEGER, project INTEGER,"
            + " user INTEGER, PRIMARY KEY(session, type)) WITHOUT ROWID",
        "CREATE INDEX customer_outcomes_by_user ON customer_outcomes(project, user)",
    ]
    private static let columns =
        "session, user, active, link, language, name, username, reachable, known"
    private static let selectCustomer =
        "SELECT \(columns), profiled FROM customers WHERE project = ? AND user = ?"

    private let database: Database
    private let sql: StatementCache
    private var words = SearchWords()
    private let names: NameMatcher
    private let added: RowBatch

    init(_ database: Database) throws(StorageError) {
        (self.database, sql) = (database, StatementCache(database))
        names = try NameMatcher(in: database)
        added = try RowBatch(database, "INSERT OR FAIL INTO customers", numbers: 8, texts: 4)
    }

    func flush() throws(StorageError) { try added.flush() }

    mutating func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        guard case .session(let change) = change else { return }
        guard let session = change.session, !session.isErased else {
            try removeOutcomes(change.id)
            return try remove(change.id)
        }
        let id = session.id
        // A session never loses its outcomes, so most changes need not touch their table.
        if session.hasOutcomes { try replaceOutcomes(of: session) }
        if added.contains(session.user.rawValue, inColumn: 1) { try added.flush() }
        let known = try sql.one(
            Self.selectCustomer, [session.project.rawValue, session.user.rawValue]
        ) { (record: CustomerRecord($0), hasProfile: $0.integer(9) != 0) }
        guard var old = known?.record else { return try insert(session, isNew: source.isNew) }
        guard old.session <= id else { return }
        if known?.hasProfile == true { try readProfile(of: &old) }
        let new = CustomerRecord.of(session)
        // Most changes are messages, which leave the indexed words as they are.
        guard new.differsOnlyInActivity(from: old) else {
            try remove(old.session)
            return try insert(session, isNew: source.isNew)
        }
        guard new.activeAt != old.activeAt else { return }
        try sql.run(
            "UPDATE customers SET active = ? WHERE session = ?", [new.activeAt, id.rawValue])
    }

    private func removeOutcomes(_ id: SessionID) throws(StorageError) {
        try sql.run("DELETE FROM customer_outcomes WHERE session = ?", [id.rawValue])
    }

    private func replaceOutcomes(of session: Session) throws(StorageError) {
        try removeOutcomes(session.id)
        for type in Set(session.outcomes.filter { !$0.isVoided }.map(\.type)) {
            try sql.run(
                "INSERT INTO customer_outcomes VALUES(?, ?, ?, ?)",
                [session.id.rawValue, Int64(type), session.project.rawValue, session.user.rawValue])
        }
    }

    private func remove(_ id: SessionID) throws(StorageError) {
        try sql.run("DELETE FROM customers WHERE session = ?", [id.rawValue])
        guard database.changedRows > 0 else { return }
        try sql.run("DELETE FROM customer_values WHERE session = ?", [id.rawValue])
    }

    private mutating func insert(_ session: Session, isNew: Bool) throws(StorageError) {
        let (record, id) = (CustomerRecord.of(session), session.id.rawValue)
        if !isNew {
            // After a snapshot install, the same ID can be another customer's session.
            try remove(session.id)
            if !session.hasOutcomes { try removeOutcomes(session.id) }
        }
        added.put(record.language.utf8)
        added.put(record.name.utf8)
        added.put(record.username.utf8)
        added.put(names.storedWords(name: record.name, username: record.username))
        try added.add(
            id, record.user.rawValue, record.activeAt, record.link?.rawValue ?? 0,
            session.project.rawValue, session.hasProfile ? 1 : 0, record.isReachable ? 1 : 0,
            record.isKnown ? 1 : 0)
        let insert = "INSERT INTO customer_values VALUES(?, ?, ?, ?)"
        for tag in record.profile.tags { try sql.run(insert, [id, -Int64(tag)], ["", ""]) }
        if let agent = record.dedicatedAgent {
            try sql.run(insert, [id, 0], [Text("\(agent)"), ""])
        }
        for value in record.profile.values {
            try sql.run(
                insert, [id, Int64(value.field)], [value.text, words.scannable(value.text)])
        }
    }

    private func readProfile(of record: inout CustomerRecord) throws(StorageError) {
        var agent: AgentID?
        var (tags, values) = ([UInt32](), [CustomerProfile.Value]())
        try sql.run(
            "SELECT number, value FROM customer_values WHERE session = ? ORDER BY number",
            [record.session.rawValue]
        ) { row in
            if row.integer(0) == 0 { return agent = AgentID(row.integer(1)) }
            let number = UInt32(clamping: row.integer(0).magnitude)
            if row.integer(0) < 0 { return tags.append(number) }
            values.append(CustomerProfile.Value(field: number, text: Text(row.bytes(1))))
        }
        record.profile = CustomerProfile(tags: tags.reversed(), values: values)
        record.dedicatedAgent = agent
    }

    // MARK: Reading. `source` is the SQL after FROM.

    func records(
        from source: String, limit: Int = .max, where isWanted: (TelegramID) -> Bool = { _ in true }
    ) throws(StorageError) -> [CustomerRecord] {
        var records: [CustomerRecord] = []
        try database.query("SELECT \(Self.columns) FROM \(source)", named: "list customers") {
            if isWanted(TelegramID($0.integer(1))) { records.append(CustomerRecord($0)) }
            return records.count < limit
        }
        for place in records.indices { try readProfile(of: &records[place]) }
        return records
    }

    func members(from source: String) throws(StorageError) -> [AudienceMember] {
        var members: [AudienceMember] = []
        try database.query("SELECT user, reachable FROM \(source)", named: "list an audience") {
            members.append(
                AudienceMember(user: TelegramID($0.integer(0)), isReachable: $0.integer(1) != 0))
            return true
        }
        return members
    }

    func count(from source: String) throws(StorageError) -> Int64 {
        var count: Int64 = 0
        try database.query("SELECT count(*) FROM \(source)", named: "count customers") {
            count = $0.integer(0)
            return false
        }
        return count
    }

    func count(from source: String, where isWanted: (TelegramID) -> Bool) throws(StorageError)
        -> Int64
    {
        var count: Int64 = 0
        try database.query("SELECT user FROM \(source)", named: "count customers") {
            if isWanted(TelegramID($0.integer(0))) { count += 1 }
            return true
        }
        return count
    }

    func sessions(
        from source: String, limit: Int, where isWanted: (SessionID) -> Bool
    ) throws(StorageError) -> [SessionID] {
        var found: [SessionID] = []
        try database.query("SELECT session FROM \(source)", named: "search profiles") {
            let id = SessionID($0.integer(0))
            if isWanted(id) { found.append(id) }
            return found.count < limit
        }
        return found
    }
}

extension CustomerRecord {
    /// An initializer would take a copy of the session.
    fileprivate static func of(_ session: Session) -> CustomerRecord {
        var record = CustomerRecord(
            session: session.id, user: session.user, activeAt: session.activeAt,
            link: session.customersFirstTouch?.link, language: session.spokenLanguage,
            name: session.name, username: session.username, isReachable: session.unreachable == nil,
            isKnown: !session.isKnownOnlyFromBot)
        guard session.hasProfile else { return record }
        let stored = session.profile
        record.profile = CustomerProfile(tags: stored.tags, values: stored.values)
        record.dedicatedAgent = stored.dedicatedAgent
        return record
    }

    /// The current row of a statement that selects `CustomerTables.columns`.
    fileprivate init(_ row: Statement) {
        self.init(
            session: SessionID(row.integer(0)), user: TelegramID(row.integer(1)),
            activeAt: row.integer(2), link: row.integer(3) == 0 ? nil : LinkID(row.integer(3)),
            language: Text(row.bytes(4)), name: Text(row.bytes(5)), username: Text(row.bytes(6)),
            isReachable: row.integer(7) != 0, isKnown: row.integer(8) != 0)
    }

    fileprivate func differsOnlyInActivity(from old: CustomerRecord) -> Bool {
        session == old.session && link == old.link && language == old.language && name == old.name
            && username == old.username && profile == old.profile
            && isReachable == old.isReachable && isKnown == old.isKnown
            && dedicatedAgent == old.dedicatedAgent
    }
}
