import Routing
import Storage

/// Finds the conversions of a Google destination in the sessions of state.db, in bounded steps on
/// the query thread. Nothing is stored for the file, so it follows corrections and erasures.
package struct ConversionScan: Sendable {
    /// Bounds of one step.
    private enum Limits {
        /// Rows that are read at once.
        static let page = 100
        /// Rows that are read, a last session's clicks aside.
        static let rows = 1000
        /// Bytes of lines, a last session's aside.
        static let bytes = 128 << 10
    }

    /// A line of the file, with what decides whether it may be included.
    package struct Line: Sendable {
        let subject: Conversion.Subject
        let click: Click
        package let bytes: [UInt8]

        /// Only the state knows of an erasure that is under way, and whether a token had started
        /// an earlier session.
        package func isReportable(in state: RoutingState, at time: LogTime) -> Bool {
            let found = state.reportableClick(
                of: subject.touch, in: subject.session, stored: click, at: time)
            guard case .click = found else { return false }
            return subject.trigger != .started
                || state.session(startedBy: click.key) == subject.session
        }
    }

    /// The place in a history that is searched for the moments at which clicks reached a person.
    private struct Walk {
        let session: Session
        /// The customer's last touch at this place.
        var touch: Touch?
        var ordinal: Int64 = 0
        var facts = SessionFacts()
    }

    /// The lines of the latest step.
    package private(set) var lines: [Line] = []

    private let destination: ConversionDestination
    private let types: OutcomeTypes
    private let span: Range<LogTime>
    /// The last session that was read; nil after the end of the table.
    private var position: Int64? = 0
    private var waiting: ArraySlice<Session> = []
    private var walk: Walk?
    /// The clicks with a Google ID that have reached a person, from one window before `span` on.
    private var reached: Set<ClickKey> = []
    private var rowsRead = 0
    private var bytes = 0

    /// A scan for the conversions that happened within `span`.
    package init(_ destination: ConversionDestination, _ types: OutcomeTypes, span: Range<LogTime>)
    {
        (self.destination, self.types, self.span) = (destination, types, span)
    }

    /// Whether `lines` has the last lines.
    package var isDone: Bool { position == nil && waiting.isEmpty && walk == nil }

    /// Replaces `lines` with the next ones, of which there may be none.
    package mutating func step(_ reader: StateReader) throws(StorageError) {
        (lines, rowsRead, bytes) = ([], 0, 0)
        while !isDone, rowsRead < Limits.rows, bytes < Limits.bytes {
            if let walk = walk.take() {
                try proceed(walk, reader)
            } else if let session = waiting.popFirst() {
                try take(session, reader)
            } else if let position {
                try readSessions(after: position, reader)
            }
        }
    }

    private mutating func readSessions(after: Int64, _ reader: StateReader) throws(StorageError) {
        let rows = try reader.scan(.session, after: (after, 0), limit: Limits.page)
        rowsRead += rows.count
        position = rows.count < Limits.page ? nil : rows.last?.major
        // The checksum held, so a row that does not decode is from a newer release.
        waiting =
            rows.compactMap { try? Session(id: SessionID($0.major), value: $0.value) }
            .filter { $0.project == destination.project && !$0.isErased }[...]
    }

    private mutating func take(_ session: Session, _ reader: StateReader) throws(StorageError) {
        var seen: Set<ClickKey> = []
        for touch in session.startingTouches where seen.insert(touch.key).inserted {
            try add(.started, in: session, touch, at: touch.startedAt, reader)
        }
        for outcome in session.outcomes where !outcome.isVoided {
            guard let touch = outcome.credit.lastTouch, let type = types.type(number: outcome.type)
            else { continue }
            try add(
                .outcome(type.key), in: session, touch, at: outcome.at, outcome: outcome, reader)
        }
        guard destination.settings.name(of: .reachedPerson) != nil, session.assignedAt != nil,
            session.openedAt < span.upperBound, let last = session.customersLastTouch,
            last.clickedAt >= windowStart(before: span.lowerBound)
        else { return }
        walk = Walk(session: session, touch: session.earlier?.last)
    }

    /// Reads one page of a history.
    private mutating func proceed(_ walk: Walk, _ reader: StateReader) throws(StorageError) {
        var walk = walk
        let rows = try reader.history(
            of: walk.session.id, in: walk.ordinal ... .max, limit: Limits.page)
        rowsRead += rows.count
        for row in rows {
            walk.ordinal = row.minor + 1
            guard let item = try? HistoryItem(value: row.value) else { continue }
            walk.facts.take(item)
            if case .inbound(let message) = item.what, let touch = message.touch,
                touch.via != .foreignToken
            {
                walk.touch = touch
            }
            guard walk.facts.hasOwner, let touch = walk.touch.take() else { continue }
            if touch.clickedAt >= windowStart(before: item.at), try isFirstReach(touch, reader) {
                try add(.reachedPerson, in: walk.session, touch, at: item.at, reader)
            }
            if touch.startedAt == walk.session.customersLastTouch?.startedAt { return }
        }
        if rows.count == Limits.page { self.walk = walk }
    }

    private mutating func isFirstReach(
        _ touch: Touch, _ reader: StateReader
    ) throws(StorageError) -> Bool {
        try googleClick(of: touch, reader) != nil && reached.insert(touch.key).inserted
    }

    private func windowStart(before time: LogTime) -> LogTime {
        time.adding(milliseconds: -types.attributionMilliseconds)
    }

    private mutating func add(
        _ trigger: ConversionRule.Trigger, in session: Session, _ touch: Touch, at time: LogTime,
        outcome: CustomerOutcome? = nil, _ reader: StateReader
    ) throws(StorageError) {
        guard span.contains(time), let name = destination.settings.name(of: trigger),
            let (click, cells) = try googleClick(of: touch, reader)
        else { return }
        let subject = Conversion.Subject(
            trigger: trigger, session: session.id, touch: touch, outcome: outcome?.id)
        let line = GoogleConversions.line(
            cells, name: name, at: time, amount: outcome?.amount,
            orderID: outcome?.transactionEventID(in: session.project) ?? subject.eventID)
        lines.append(Line(subject: subject, click: click, bytes: line))
        bytes += line.count
    }

    /// The customer's own click, if it has an ID for Google.
    private mutating func googleClick(
        of touch: Touch, _ reader: StateReader
    ) throws(StorageError) -> (click: Click, cells: [UInt8])? {
        guard touch.via == .own else { return nil }
        rowsRead += 1
        guard let click = try reader.clicks([touch.key]).first else { return nil }
        return GoogleConversions.cells(of: click).map { (click, $0) }
    }
}
