import Wire

/// Counts the milliseconds in which a project is open (level 4). It stores one reading, and later
/// ones follow from the project's `OpenTimes`, so `apply` needs no time zone. A new reading is
/// stored before those times change: time that has been counted stays counted.
struct BusinessClock: Equatable, Sendable {
    /// The reading at `at`.
    var reading: Int64 = 0
    var at = LogTime(milliseconds: 0)
    /// The reading at which the reply target was last turned on.
    var targetFrom: Int64 = 0
}

extension BusinessClock: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(reading)
        writer.put(at)
        writer.put(targetFrom)
    }
    init(from reader: inout ByteReader) throws(WireError) {
        self.init(reading: try reader.take(), at: try reader.take(), targetFrom: try reader.take())
    }
}

extension ProjectRoom {
    /// The business clock's reading at a moment. The clock stands until new hours are resolved.
    func businessTime(at time: LogTime) -> Int64 {
        guard project.settings.hours != nil else {
            return clock.reading + max(0, time.milliseconds - clock.at.milliseconds)
        }
        return clock.reading + (openTimes?.openMilliseconds(from: clock.at, to: time) ?? 0)
    }

    /// The first moment at which the business clock shows a reading; nil while it stands.
    func moment(ofBusinessTime reading: Int64) -> LogTime? {
        var left = reading - clock.reading
        guard left > 0, project.settings.hours != nil else {
            return clock.at.adding(milliseconds: max(0, left))
        }
        guard let openTimes else { return nil }
        for span in openTimes.spans {
            let from = max(span.from, clock.at)
            let length = max(0, min(span.to, openTimes.end).milliseconds - from.milliseconds)
            if left <= length { return from.adding(milliseconds: left) }
            left -= length
        }
        return max(openTimes.end, clock.at).adding(milliseconds: left)
    }
}

extension RoutingState {
    /// Records the business clock for reports. Call it after the hours or open times have changed.
    mutating func recordHours(_ slot: Int) {
        guard level.has(.hoursHistory) else { return }
        let project = rooms[slot].project
        let closed = OpenTimes(spans: [], end: LogTime(milliseconds: .max))
        let record = HoursRecord(
            at: now.time, reading: rooms[slot].businessTime(at: now.time),
            times: project.settings.hours == nil ? nil : rooms[slot].openTimes ?? closed)
        draft.applied.write(.hours, project.id.rawValue, now.index, as: record.encodedAlone())
    }

    /// Stores the business clock's present reading. Call it before the hours or open times change.
    mutating func storeBusinessTime(_ slot: Int, startsTarget: Bool = false) {
        guard level.has(.replyTarget) else { return }
        var clock = rooms[slot].clock
        (clock.reading, clock.at) = (rooms[slot].businessTime(at: now.time), now.time)
        if startsTarget { clock.targetFrom = clock.reading }
        guard clock != rooms[slot].clock else { return }
        rooms[slot].clock = clock
        let project = rooms[slot].project
        draft.applied.write(.businessClock, project.id.rawValue, as: clock.encodedAlone())
        // Consoles must read the sessions' deadlines again.
        if project.settings.replyTargetMilliseconds != nil {
            draft.applied.events.append(.projectChanged(project.id))
        }
    }
}
