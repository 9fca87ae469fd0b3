import APIModels
import Base
import Reports
import Routing
import Wire

/// The query parameters that all reports share.
extension APICall {
    /// A moment in the query, in milliseconds since 1970; nil: there is none.
    func moment(_ name: Text) throws(Problem) -> Int64? {
        guard let text = parameter(name) else { return nil }
        guard let at = RFC3339.milliseconds(text) else {
            throw .invalidParameter(
                "\(name)", .format,
                "must be a time such as 2026-12-31T00:00:00Z or 2026-12-31T00:00:00+01:00.")
        }
        return at
    }

    /// The week, month or year that the query names instead of giving the parameters `ends`.
    func calendarRange(
        at now: LogTime, insteadOf ends: [Text] = ["from", "to"]
    ) throws(Problem) -> CalendarRange? {
        let names = CalendarRange.Name.allCases
        guard let name = try choice("calendarRange", of: names, \.rawValue) else { return nil }
        if let end = ends.first(where: { parameter($0) != nil }) {
            throw .invalidParameter(
                "calendarRange", .conflict, "cannot be combined with the parameter \(end).")
        }
        return CalendarRange(name, at: now.milliseconds, in: try zone)
    }

    /// The calendar range, or that between `from` and `to`, which is open at an absent end.
    var span: Range<Int64> {
        get throws(Problem) {
            if let named = try calendarRange(at: logTime) { return named.span }
            return try range(from: moment("from") ?? .min, to: moment("to") ?? .max)
        }
    }

    /// The same for a report that ends now, and has this length, unless the query says otherwise.
    func span(milliseconds: Int64, until now: LogTime) throws(Problem) -> Range<Int64> {
        if let named = try calendarRange(at: now) { return named.span }
        // The end is exclusive, and the latest entry can have the present log time.
        let to = try moment("to") ?? now.milliseconds + 1
        return try range(from: moment("from") ?? to - milliseconds, to: to)
    }

    private func range(from: Int64, to: Int64) throws(Problem) -> Range<Int64> {
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        return from..<to
    }

    /// The agent to whom the query restricts the response.
    var agentFilter: AgentID? {
        get throws(Problem) { try id(named: "agent", is: "an agent's ID") }
    }

    /// The kind of chat to which the query restricts the response.
    var chatKind: ChatKind? {
        get throws(Problem) { try choice("kind", of: Array(ChatKind.allCases), \.word) }
    }

    /// The time zone in which the response groups and prints times.
    var zone: Zone {
        get throws(Problem) {
            guard let name = parameter("zone") else { return .utc }
            // The unescaped + of a name such as Etc/GMT+5 arrives as a space.
            guard let zone = Zone(named: String(name.map { $0 == " " ? "+" : $0 })) else {
                throw .invalidParameter(
                    "zone", .format, "must be an IANA time zone such as Europe/Vienna.")
            }
            return zone
        }
    }

    /// The interval of a series over a range; by default a day.
    func interval(over span: Range<Int64>) throws(Problem) -> SeriesInterval {
        guard let interval = SeriesInterval(rawValue: parameter("interval") ?? "day") else {
            throw .invalidParameter("interval", .choice, "must be hour, day, week or month.")
        }
        let (length, overflow) = span.upperBound.subtractingReportingOverflow(span.lowerBound)
        let unit: SeriesInterval = interval == .hour ? .hour : .day
        guard !overflow, length <= SeriesInterval.maxPeriods * unit.milliseconds else {
            throw .invalid(
                "A series covers at most \(SeriesInterval.maxPeriods) \(unit.rawValue)s. Move "
                    + "the parameters from and to closer together.", .range, field: "from")
        }
        return interval
    }

    /// The requested form of CSV, or nil if the response is JSON.
    var csv: CSV.Form? {
        get throws(Problem) {
            let format = parameter("format") ?? "json"
            guard format == "json" || format == "csv" else {
                throw .invalidParameter("format", .choice, "must be json or csv.")
            }
            let bom = try number("bom", default: 0, in: 0...1)
            guard format == "csv" else { return nil }
            return bom == 1 ? .withByteOrderMark : .plain
        }
    }
}
