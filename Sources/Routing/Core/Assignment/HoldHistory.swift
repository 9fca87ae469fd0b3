import Wire

/// When a project held its sessions (level 7). It is recorded as it happens, so that a change of
/// the business hours does not change the past.
struct HoldHistory: Equatable, Sendable {
    /// The limit of `ended`. The oldest is dropped.
    private static let maxSpans = 64

    /// Ascending.
    private var ended: [OpenTimes.Span] = []
    /// The start of the present hold.
    private var since: LogTime?

    mutating func update(isHeld: Bool, at now: LogTime) {
        if let since, !isHeld, since < now {
            ended = ended.suffix(Self.maxSpans - 1) + [OpenTimes.Span(from: since, to: now)]
        }
        since = isHeld ? since ?? now : nil
    }

    /// When some time will have passed since `start`, without the holds; nil if the present hold
    /// must end first. Even a time of 0 ends only after a hold during which it began.
    func moment(after milliseconds: Int64, since start: LogTime) -> LogTime? {
        var moment = start.adding(milliseconds: milliseconds)
        func reaches(_ hold: LogTime) -> Bool { hold < moment || hold <= start }
        for span in ended where start < span.to && reaches(span.from) {
            let held = span.to.milliseconds - max(span.from, start).milliseconds
            moment = max(moment.adding(milliseconds: held), span.to.adding(milliseconds: 1))
        }
        return since.map(reaches) == true ? nil : moment
    }

    /// When the latest hold ended, asked while the project is open.
    func lastEnd(at now: LogTime) -> LogTime? { since == nil ? ended.last?.to : now }

    /// Log time was set back.
    mutating func cap(at now: LogTime) {
        ended.removeAll { $0.to > now }
        since = since.map { min($0, now) }
    }
}

extension HoldHistory: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(ended)
        writer.put(since)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        (ended, since) = (try reader.take(), try reader.take())
    }
}
