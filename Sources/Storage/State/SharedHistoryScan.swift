import Routing

/// Reads the histories of a project's group and Business sessions, evicted ones included, in
/// bounded steps, and finds the items that an erasure of one person must change.
///
/// No index leads from a person to these items: it would cost a row for every author of every
/// session, and could not find a username in a text.
public struct SharedHistoryScan: Sendable {
    /// What one step found, all in one session.
    public struct Finding: Sendable {
        /// The session.
        public let session: SessionID
        /// Its items without the person, by ascending ordinal.
        public let items: [RedactedItem]
    }

    private enum Limits {
        /// Rows read in one step.
        static let rows = 2_000
        /// Rows read at once.
        static let page = 200
        /// Bytes of the items in one finding, a last item's surplus aside.
        static let bytes = 64 << 10
    }

    /// It has the person's names from the items that were read so far.
    public private(set) var redaction: HistoryRedaction
    private let project: ProjectID
    /// The last row of the session table that was read; nil at the table's end.
    private var lastSession: Int64? = 0
    private var sessions: ArraySlice<SessionID> = []
    /// The next item of the first of `sessions`.
    private var ordinal: Int64 = 0

    /// A scan from the oldest session on.
    public init(_ project: ProjectID, for redaction: HistoryRedaction) {
        (self.project, self.redaction) = (project, redaction)
    }

    /// Whether everything was read.
    public var isFinished: Bool { lastSession == nil && sessions.isEmpty }

    /// Reads on. The step after a finding continues in the same session, so it also sees a
    /// translation that was stored while the finding was being committed.
    public func step(_ reader: StateReader) throws(StorageError) -> (next: Self, found: Finding?) {
        var (scan, budget) = (self, Limits.rows)
        while budget > 0, !scan.isFinished {
            guard let session = scan.sessions.first else {
                try scan.listSessions(reader)
                budget -= Limits.page
                continue
            }
            let items = try scan.readPage(of: session, reader, &budget)
            if !items.isEmpty { return (scan, Finding(session: session, items: items)) }
        }
        return (scan, nil)
    }

    private mutating func listSessions(_ reader: StateReader) throws(StorageError) {
        let rows = try reader.scan(.session, after: lastSession.map { ($0, 0) }, limit: Limits.page)
        // The scrub reports a row that cannot be decoded.
        sessions = ArraySlice(
            rows.compactMap { try? Session(id: SessionID($0.major), value: $0.value) }
                .filter { $0.project == project && $0.chatKind != .bot && !$0.isErased }.map(\.id))
        lastSession = rows.count < Limits.page ? nil : rows.last?.major
    }

    private mutating func readPage(
        of session: SessionID, _ reader: StateReader, _ budget: inout Int
    ) throws(StorageError) -> [RedactedItem] {
        // A missing item must be repaired first, because the peers would keep theirs.
        let rows =
            reader.isTolerant
            ? try reader.rows(
                .history, major: session.rawValue, minorIn: ordinal ... .max, limit: Limits.page)
            : try reader.history(of: session, in: ordinal ... .max, limit: Limits.page)
        budget -= rows.count + 1
        var (found, bytes) = ([RedactedItem](), 0)
        for row in rows where bytes < Limits.bytes {
            ordinal = row.minor + 1
            // The scrub reports a row that cannot be decoded.
            guard let item = try? HistoryItem(value: row.value) else { continue }
            redaction.learnNames(from: item)
            let source = try reader.source(of: item, at: row.minor, in: session)
            guard let redacted = redaction.redacted(item, source: source) else { continue }
            found.append(RedactedItem(redacted, at: row.minor))
            bytes += row.value.count
        }
        if found.isEmpty, rows.count < Limits.page {
            (sessions, ordinal) = (sessions.dropFirst(), 0)
        }
        return found
    }
}

extension StateReader {
    /// The message that an item translates or moderates; nil for other items.
    public func source(
        of item: HistoryItem, at ordinal: Int64, in session: SessionID
    ) throws(StorageError) -> HistoryItem? {
        guard let source = item.sourceOrdinal(at: ordinal) else { return nil }
        // The scrub reports a row that cannot be decoded.
        return try row(.history, major: session.rawValue, minor: source).flatMap {
            try? HistoryItem(value: $0)
        }
    }
}
