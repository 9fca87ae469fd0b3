import Wire

/// A project's business hours from one log entry until the next record (level 7).
public struct HoursRecord: Hashable, Sendable {
    /// The time of the entry.
    var at: LogTime
    /// The milliseconds for which the project had been open until then.
    var reading: Int64
    /// Nil if the project has no business hours.
    var times: OpenTimes?

    package init(at: LogTime, reading: Int64, times: OpenTimes?) {
        (self.at, self.reading) = (at, reading)
        self.times = times.map { OpenTimes(spans: $0.spans.filter { at < $0.to }, end: $0.end) }
    }

    /// The record in a row.
    public init(value: [UInt8]) throws(WireError) { try self.init(alone: value) }
}

extension HoursRecord: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(at)
        writer.put(reading)
        writer.put(times)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        (at, reading, times) = (try reader.take(), try reader.take(), try reader.take())
    }
}

/// The business hours that a project has had. Records never change, so new hours leave past
/// durations as they were, and every node computes the same ones.
public struct HoursHistory: Sendable {
    /// When a history item happened. The index finds its record even if log time was set back.
    struct Moment: Sendable {
        var at: LogTime
        var index: Int64
    }

    /// The part of a duration in which the project was open.
    enum Length {
        case open(milliseconds: Int64)
        /// The project was closed from its start to its end.
        case outside
    }

    private var records: [(index: Int64, record: HoursRecord)] = []

    /// No records.
    public init() {}

    /// The log index of the newest record; 0 if there is none.
    public var lastIndex: Int64 { records.last?.index ?? 0 }

    /// Adds a record that is newer than `lastIndex`.
    public mutating func append(_ record: HoursRecord, at index: Int64) {
        records.append((index, record))
    }

    /// Nil if no business hours are recorded for its start or for its end.
    func length(from start: Moment, to end: Moment) -> Length? {
        guard let first = clock(at: start), let last = clock(at: end) else { return nil }
        let passed = end.at.milliseconds - start.at.milliseconds
        let open = min(last.reading - first.reading, passed)
        return open > 0 || (passed <= 0 && last.isOpen) ? .open(milliseconds: open) : .outside
    }

    private func clock(at moment: Moment) -> (reading: Int64, isOpen: Bool)? {
        guard let record = records.last(where: { $0.index <= moment.index })?.record,
            let times = record.times
        else { return nil }
        let open = times.openMilliseconds(from: record.at, to: moment.at)
        return (record.reading + open, times.isOpen(at: moment.at))
    }
}
