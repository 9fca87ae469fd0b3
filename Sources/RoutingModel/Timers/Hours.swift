import Wire

/// When a project is open: hours of the week in a time zone. The log knows no time zones: a node
/// resolves them into spans of UTC, which enter the log as a command of their own.
public struct Hours: Hashable, Sendable {
    /// What happens to sessions outside the hours.
    public enum Outside: UInt8, Hashable, Sendable, CaseIterable {
        /// The same as inside.
        case route = 0
        /// They wait for the next opening; claims and transfers go on.
        case hold = 1
    }
    /// Open on one day of the week, in minutes of the local day.
    public struct Span: Hashable, Sendable {
        /// 1 is Monday, 7 Sunday.
        public var day: UInt8
        /// From this minute on.
        public var from: UInt32
        /// Up to, not including, this minute; 1440 is the end of the day. See `endsNextDay`.
        public var to: UInt32
        /// A span of these parts.
        public init(day: UInt8, from: UInt32, to: UInt32) {
            self.day = day
            self.from = from
            self.to = to
        }

        /// Whether `to` is a minute of the next day (level 3).
        public var endsNextDay: Bool { to < from || to == 0 }
        /// The names of the days in the API and the audit log, from Monday.
        public static let dayNames = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
        /// A minute of the day in the form `09:30`.
        public static func clock(_ minute: UInt32) -> String {
            func two(_ number: UInt32) -> String { number < 10 ? "0\(number)" : "\(number)" }
            return "\(two(minute / 60)):\(two(minute % 60))"
        }
    }
    /// A local day on which the project is closed. Only the node that resolves it parses the date.
    public struct Holiday: Hashable, Sendable {
        /// The date as entered, such as `2026-12-25`.
        public var date: Text
        /// Whether the month and day count in every year.
        public var isYearly: Bool
        /// A holiday of these parts.
        public init(date: Text, isYearly: Bool) {
            self.date = date
            self.isYearly = isYearly
        }
    }
    /// A period in which the project is closed. Only the node that resolves it parses the times.
    public struct Closure: Hashable, Sendable {
        /// The start as entered, such as `2026-12-24T12:00`.
        public var from: Text
        /// The end as entered, exclusive.
        public var to: Text
        /// A closure of these parts.
        public init(from: Text, to: Text) {
            self.from = from
            self.to = to
        }
    }
    /// The most holidays of a project.
    public static let maxHolidays = 366
    /// The most closures of a project.
    public static let maxClosures = 100
    /// The longest text of a date or time.
    public static let maxTimeBytes = 40

    /// The zone's name in the time zone database.
    public var zone: Text
    /// The open spans of a week.
    public var week: [Span]
    /// What happens outside.
    public var outside: Outside
    /// Days that override the week (level 3).
    public var holidays: [Holiday] = []
    /// Periods that override the week (level 3).
    public var closures: [Closure] = []
    /// Hours of these parts.
    public init(zone: Text, week: [Span], outside: Outside = .route) {
        self.zone = zone
        self.week = week
        self.outside = outside
    }
}

/// A project's hours as the log knows them.
public struct OpenTimes: Hashable, Sendable {
    /// One time of being open.
    public struct Span: Hashable, Sendable {
        /// From this moment on.
        public var from: LogTime
        /// Up to, not including, this one.
        public var to: LogTime
        /// A span of these parts.
        public init(from: LogTime, to: LogTime) {
            self.from = from
            self.to = to
        }
    }
    /// Ascending, apart from each other.
    public var spans: [Span]
    /// From here on nothing is known, and the project counts as open.
    public var end: LogTime
    /// The time zone data that these times were computed from; nil before level 4.
    public var edition: ZoneEdition?
    /// Times of these parts.
    public init(spans: [Span], end: LogTime, edition: ZoneEdition? = nil) {
        self.edition = edition
        self.spans = spans
        self.end = end
    }

    /// Whether it is open at a moment.
    public func isOpen(at time: LogTime) -> Bool {
        if end <= time { return true }
        let index = firstIndex(endingAfter: time)
        return index < spans.count && spans[index].from <= time
    }

    /// For how many milliseconds it is open between two moments.
    package func openMilliseconds(from start: LogTime, to time: LogTime) -> Int64 {
        func overlap(_ from: LogTime, _ to: LogTime) -> Int64 {
            max(0, min(to, time).milliseconds - max(from, start).milliseconds)
        }
        return spans.reduce(overlap(end, time)) { $0 + overlap($1.from, min($1.to, end)) }
    }

    /// When it opens next; nil: it is open.
    public func opens(after time: LogTime) -> LogTime? {
        if isOpen(at: time) { return nil }
        let index = firstIndex(endingAfter: time)
        return index < spans.count ? spans[index].from : end
    }

    /// The first moment after another at which it opens or closes; nil: it is not known to.
    package func nextTurn(after time: LogTime) -> LogTime? {
        let next = firstIndex(endingAfter: time)
        if next < spans.count { return time < spans[next].from ? spans[next].from : spans[next].to }
        return time < end ? end : nil
    }

    private func firstIndex(endingAfter time: LogTime) -> Int {
        var low = 0
        var high = spans.count
        while low < high {
            let middle = (low + high) / 2
            if spans[middle].to <= time { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// The most spans that are kept: two weeks of many short ones.
    public static let limit = 512
    /// How long a closed project waits at most for the resolution of new hours.
    package static let resolvingMilliseconds: Int64 = 60_000
}

extension OpenTimes {
    package var isAscending: Bool {
        var last: LogTime?
        for span in spans {
            if !(span.from < span.to) { return false }
            if let last, !(last < span.from) { return false }
            last = span.to
        }
        return true
    }
}

extension Hours {
    /// What can't be as it is.
    package var refusal: Text? {
        if zone.isEmpty || zone.utf8.count > FieldLimits.tag { return "zone" }
        if week.count > FieldLimits.weekSpans { return "week" }
        for span in week {
            let isEmpty = span.from == span.to && !span.endsNextDay
            if !(1...7).contains(span.day) || span.from >= 1440 || span.to > 1440 || isEmpty {
                return "week"
            }
        }
        func isLong(_ text: Text) -> Bool { text.utf8.count > Hours.maxTimeBytes }
        if holidays.count > Hours.maxHolidays || holidays.contains(where: { isLong($0.date) }) {
            return "holidays"
        }
        if closures.count > Hours.maxClosures
            || closures.contains(where: { isLong($0.from) || isLong($0.to) })
        {
            return "closures"
        }
        return nil
    }

    /// The lowest feature level that supports these hours.
    package var level: FeatureLevel {
        hasDates || week.contains(where: \.endsNextDay) ? .third : .second
    }

    private var hasDates: Bool { !holidays.isEmpty || !closures.isEmpty }

    /// The audit log's fields. Each date is a field of its own, because long values are truncated.
    func auditFacts(at level: FeatureLevel) -> [(field: Text, value: Text)] {
        let spans = week.map { span in
            level.has(.readableAuditValues)
                ? "\(Span.dayNames[Int(span.day) - 1]) \(Span.clock(span.from))-"
                    + Span.clock(span.to)
                : "\(span.day) \(span.from)-\(span.to)"
        }
        let words = [zone.string, "\(outside)"] + spans
        let dates =
            holidays.map { Text("holiday \($0.date)\($0.isYearly ? " yearly" : "")") }
            + closures.map { Text("closure \($0.from) to \($0.to)") }
        var facts: [(field: Text, value: Text)] = [("hours", Text(words.joined(separator: ", ")))]
        var seen: Set<Text> = []
        for date in dates where seen.insert(date).inserted { facts.append((date, "closed")) }
        return facts
    }
}

extension Hours: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(zone)
        writer.put(week)
        writer.u8(outside.rawValue, isLonger: hasDates)
        guard hasDates else { return }
        writer.put(holidays)
        writer.put(closures)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(zone: try reader.text(), week: try reader.take())
        let start = reader.offset
        let (number, isLonger) = try reader.u8OrLonger()
        guard let outside = Outside(rawValue: number) else {
            throw reader.unknown(number, at: start)
        }
        self.outside = outside
        guard isLonger else { return }
        holidays = try reader.take()
        closures = try reader.take()
        guard hasDates else { throw WireError(.badValue("hours"), offset: start) }
    }
}

extension Hours.Holiday: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(date)
        writer.bool(isYearly)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(date: try reader.text(), isYearly: try reader.bool())
    }
}

extension Hours.Closure: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(from)
        writer.text(to)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(from: try reader.text(), to: try reader.text())
    }
}

extension Hours.Span: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.u8(day)
        writer.put(from)
        writer.put(to)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(day: try reader.u8(), from: try reader.take(), to: try reader.take())
    }
}

extension OpenTimes: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(end)
        writer.put(spans)
        if let edition { writer.put(edition) }
    }
    /// Reads all but the edition. A command's tag, or a row's length, says whether one follows.
    package init(from reader: inout ByteReader) throws(WireError) {
        let end: LogTime = try reader.take()
        self.init(spans: try reader.take(), end: end)
    }
}

extension OpenTimes.Span: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(from)
        writer.put(to)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(from: try reader.take(), to: try reader.take())
    }
}
