import Routing
import Storage
import Wire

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

    /// A click that has an ID for Google, and the first cells of its lines.
    private typealias GoogleClick = (touch: Touch, click: Click, cells: [UInt8])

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
    /// The journey that was read last, and the session with which it ends.
    private var journey: (session: SessionID, value: CustomerJourney)?
    /// The clicks with a Google ID that have reached a person, from one window before `span` on.
    private var reached: Set<ClickKey> = []
    /// For each outcome's line, the digest of its click ID and name plus its second.
    private var usedSeconds: Set<UInt64> = []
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
            guard let name = name(of: .started, at: touch.startedAt),
                let found = try googleClick(among: [touch], reader)
            else { continue }
            add(.started, named: name, in: session, found, at: touch.startedAt)
        }
        for outcome in session.outcomes where !outcome.isVoided {
            guard let type = types.type(number: outcome.type),
                let name = name(of: .outcome(type.key), at: outcome.happenedAt),
                session.customersLastTouch != nil || outcome.credit.lastTouch != nil
            else { continue }
            let journey = try journey(to: latestSession(for: outcome, in: session, reader), reader)
            guard let found = try googleClick(among: journey.touches(for: outcome), reader),
                try !hasOptOut(among: journey.touchesUntilRecording(of: outcome), reader)
            else { continue }
            // A sale that is recorded again keeps its order's ID, so that Google counts it once.
            let orderID =
                outcome.asRecorded.kind == .sale
                ? journey.order(of: outcome).id(in: session.project)
                : outcome.transactionEventID(in: session.project)
                    ?? Conversion.Subject.eventID(outcome.namingTouch?.key, "\(outcome.id)")
            add(
                .outcome(type.key), named: name, in: session, found, at: outcome.happenedAt,
                amount: outcome.amount, orderID: orderID)
        }
        guard destination.settings.name(of: .reachedPerson) != nil, session.assignedAt != nil,
            session.openedAt < span.upperBound,
            session.lastUsedTouch(clickedSince: windowStart(before: span.lowerBound)) != nil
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
                touch.via != .foreignToken, touch.clickedAt >= windowStart(before: item.at)
            {
                walk.touch = touch
            }
            guard walk.facts.hasOwner, let touch = walk.touch.take() else { continue }
            try reach(from: touch, in: walk.session, at: item.at, reader)
            if touch.startedAt == walk.session.customersLastTouch?.startedAt { return }
        }
        if rows.count == Limits.page { self.walk = walk }
    }

    /// An agent has the customer, whose last touch is `touch`.
    private mutating func reach(
        from touch: Touch, in session: Session, at time: LogTime, _ reader: StateReader
    ) throws(StorageError) {
        let since = windowStart(before: time)
        guard touch.clickedAt >= since else { return }
        let touches = try journey(to: session, reader).touches(from: touch, since: since)
        guard let found = try googleClick(among: touches, reader),
            reached.insert(found.touch.key).inserted, let name = name(of: .reachedPerson, at: time)
        else { return }
        add(.reachedPerson, named: name, in: session, found, at: time)
    }

    private func windowStart(before time: LogTime) -> LogTime {
        time.adding(milliseconds: -types.attributionMilliseconds)
    }

    /// The conversion action of an event; nil if the file does not have the event.
    private func name(of trigger: ConversionRule.Trigger, at time: LogTime) -> Text? {
        span.contains(time) ? destination.settings.name(of: trigger) : nil
    }

    /// The session with which an outcome's journey ends.
    private mutating func latestSession(
        for outcome: CustomerOutcome, in session: Session, _ reader: StateReader
    ) throws(StorageError) -> Session {
        guard let id = outcome.dating?.latestSession, id != session.id else { return session }
        rowsRead += 1
        return try reader.sessions(from: id, limit: 1).first ?? session
    }

    private mutating func hasOptOut(among touches: [Touch], _ reader: StateReader)
        throws(StorageError) -> Bool
    {
        guard !touches.isEmpty else { return false }
        rowsRead += touches.count
        return try reader.clicks(touches.map(\.key)).contains { $0.tracking?.hasOptedOut == true }
    }

    private mutating func journey(to session: Session, _ reader: StateReader) throws(StorageError)
        -> CustomerJourney
    {
        if let journey, journey.session == session.id { return journey.value }
        let earlier = try reader.sessions(
            from: session.previous, limit: CustomerJourney.maxSessions - 1)
        rowsRead += earlier.count
        let value = CustomerJourney([session] + earlier, types)
        journey = (session.id, value)
        return value
    }

    private mutating func add(
        _ trigger: ConversionRule.Trigger, named name: Text, in session: Session,
        _ found: GoogleClick, at time: LogTime, amount: Money? = nil, orderID: String? = nil
    ) {
        let subject = Conversion.Subject(
            trigger: trigger, session: session.id, touch: found.touch, outcome: nil)
        // Google refuses a conversion before its click, and the file has whole seconds.
        var time = time < found.click.at ? found.click.at.adding(milliseconds: 1000) : time
        if trigger.kind == .outcome { time = freeSecond(from: time, for: found.cells + name.utf8) }
        let line = GoogleConversions.line(
            found.cells, name: name, at: time, amount: amount.flatMap(types.inISOCurrency),
            orderID: orderID ?? subject.eventID)
        lines.append(Line(subject: subject, click: found.click, bytes: line))
        bytes += line.count
    }

    /// Google takes conversions with the same click ID, name and second for duplicates.
    private mutating func freeSecond(from time: LogTime, for key: [UInt8]) -> LogTime {
        var digest = Digest64()
        digest.absorb(key)
        var second = time.milliseconds / 1000
        while !usedSeconds.insert(digest.value &+ UInt64(bitPattern: second)).inserted {
            second += 1
        }
        return LogTime(milliseconds: second * 1000)
    }

    /// The first of the customer's own clicks that has an ID for Google, unless an opt-out precedes
    /// it in the list.
    private mutating func googleClick(
        among touches: [Touch], _ reader: StateReader
    ) throws(StorageError) -> GoogleClick? {
        for touch in touches where touch.via == .own {
            rowsRead += 1
            guard let click = try reader.clicks([touch.key]).first else { continue }
            if click.tracking?.hasOptedOut == true { return nil }
            if let cells = GoogleConversions.cells(of: click) { return (touch, click, cells) }
        }
        return nil
    }
}
