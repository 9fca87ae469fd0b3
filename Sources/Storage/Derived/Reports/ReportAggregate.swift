import Routing

/// The tables in reports.db that serve one kind of report. Confined to the lock of the
/// `ReportStore`.
protocol ReportAggregate: Sendable {
    /// The statements that create the tables. A file with another schema is rebuilt.
    static var schema: [String] { get }
    /// Raise this when the stored values change their meaning, so that the file is rebuilt.
    static var version: Int { get }
    /// Prepares the statements.
    init(_ database: Database) throws(StorageError)
    /// Replaces the earlier contribution of a row, inside a transaction that takes each row
    /// once. After an error the transaction is rolled back and this value is discarded.
    mutating func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError)
    /// The number of buffered changes, which bounds the time that `flush` takes.
    var buffered: Int { get }
    /// Writes buffered changes, just before the transaction commits.
    mutating func flush() throws(StorageError)
}

/// For an aggregate that writes each change at once.
extension ReportAggregate {
    var buffered: Int { 0 }
    func flush() {}
}

/// The current value of a row of state.db that was added or changed; nil if it was deleted.
enum ReportChange {
    case session(SessionChange)
    /// The reader finds the link of the click.
    case click(ClickKey, Click?, StateReader)
    case onlineSpan(AgentID, from: Int64, OnlineSpan?)
    /// `index` is the log index that wrote the row. The reader finds the links.
    case keptTotals(ProjectID, minor: Int64, KeptTotals?, index: Int64, StateReader)
    case audit(index: Int64, AuditLine?)

    /// The tables that reports are computed from, in the order in which they are read.
    static let tables: [RowTable] = [.keptTotals, .audit, .click, .session, .onlineSpan]

    /// A row that fails to decode is of a newer release, because its checksum held. It counts as
    /// absent.
    init(_ key: RowKey, _ value: [UInt8]?, _ history: RowCursor, _ reader: StateReader) {
        if key.table == .session {
            self = .session(SessionChange(SessionID(key.major), value, history, reader))
        } else if key.table == .click {
            let click = ClickKey(
                epoch: UInt64(bitPattern: key.major), sequence: UInt64(bitPattern: key.minor))
            self = .click(click, value.flatMap { try? Click(value: $0) }, reader)
        } else if key.table == .keptTotals {
            let row = value.flatMap { try? KeptTotals.row(minor: key.minor, value: $0) }
            self = .keptTotals(
                ProjectID(key.major), minor: key.minor, row?.totals, index: row?.index ?? 0, reader)
        } else if key.table == .audit {
            self = .audit(index: key.major, value.flatMap { try? AuditLine(value: $0) })
        } else {
            let span = value.flatMap { try? OnlineSpan(from: key.minor, value: $0) }
            self = .onlineSpan(AgentID(key.major), from: key.minor, span)
        }
    }
}

/// A changed or deleted session. All aggregates share one instance, and most read only its summary,
/// because a copy of a `Session` is expensive.
final class SessionChange {
    let id: SessionID
    /// Nil if the session was deleted.
    let session: Session?
    let history: SessionHistory
    /// Finds the project's business hours.
    let reader: StateReader
    /// Nil if the session was deleted.
    let project: ProjectID?
    let chatKind: ChatKind
    /// A session never loses an outcome or a rating, so these are true for a deleted one.
    let mayHaveOutcomes: Bool
    let mayHaveRatings: Bool

    init(_ id: SessionID, _ row: [UInt8]?, _ items: RowCursor, _ reader: StateReader) {
        let session = row.flatMap { try? Session(id: id, value: $0) }
        (self.id, self.reader) = (id, reader)
        history = SessionHistory(count: session?.historyCount ?? 0) {
            (ordinals) throws(StorageError) in
            try ordinals.map { (ordinal) throws(StorageError) in
                try items.row(major: id.rawValue, minor: ordinal) ?? []
            }
        }
        project = session?.project
        chatKind = session?.chatKind ?? .bot
        mayHaveOutcomes = session?.hasOutcomes ?? true
        mayHaveRatings = session?.wasAskedForRating ?? true
        self.session = session
    }
}

/// A session's history, read on demand. All aggregates share the decoded first page.
final class SessionHistory {
    /// Returns the rows of some ordinals. A missing or corrupt one is empty or left out.
    typealias Read = (ClosedRange<Int64>) throws(StorageError) -> [[UInt8]]

    private static let pageItems: Int64 = 500

    /// The number of items.
    let count: Int64
    /// Whether an item that was asked for is missing or corrupt.
    private(set) var lacksItems = false
    private let read: Read
    private var firstPage: [HistoryItem]?

    init(count: Int64, read: @escaping Read) { (self.count, self.read) = (count, read) }

    convenience init(_ session: Session, _ reader: StateReader) {
        let id = session.id.rawValue
        self.init(count: session.historyCount) { (ordinals) throws(StorageError) in
            try reader.rows(.history, major: id, minorIn: ordinals, limit: .max).map(\.value)
        }
    }

    /// The oldest 500 items.
    func beginning() throws(StorageError) -> [HistoryItem] {
        if let firstPage { return firstPage }
        let items = try page(from: 0)
        firstPage = items
        return items
    }

    /// Visits the items from an ordinal on, oldest first.
    func forEach(from start: Int64 = 0, _ visit: (HistoryItem) -> Void) throws(StorageError) {
        for first in stride(from: start, to: count, by: Int(Self.pageItems)) {
            for item in first == 0 ? try beginning() : try page(from: first) { visit(item) }
        }
    }

    private func page(from first: Int64) throws(StorageError) -> [HistoryItem] {
        guard first < count else { return [] }
        let last = min(count, first + Self.pageItems) - 1
        let rows = try read(first...last)
        if rows.count(where: { !$0.isEmpty }) < (first...last).count { lacksItems = true }
        return rows.compactMap { try? HistoryItem(value: $0) }
    }
}
