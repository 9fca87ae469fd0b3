import RoutingModel
import Wire

/// The half hours of the last week in which a member was present. It tells who usually works at a
/// time of day, so that nobody has to keep a schedule.
package struct Shift: Equatable, Sendable {
    private static let slotMilliseconds: Int64 = 1_800_000
    private static let slotsPerDay: Int64 = 48
    /// The days before today that are remembered.
    private static let pastDays: Int64 = 7

    /// Nil while the member is absent.
    private var presentSince: LogTime?
    /// The number of the day, in UTC, that `days` begins with.
    private var newestDay: Int64 = 0
    /// One bit for each half hour, newest day first. The present stay is not included.
    private var days: [UInt64] = []

    package init() {}

    package mutating func update(isPresent: Bool, at time: LogTime) {
        // Log time goes back only if it was wrong.
        if time < presentSince ?? time || Self.slot(of: time) / Self.slotsPerDay < newestDay {
            self = Shift()
        }
        guard !isPresent else { return presentSince = presentSince ?? time }
        guard let since = presentSince.take(), since < time else { return }
        let last = Self.slot(of: time.adding(milliseconds: -1))
        let today = max(newestDay, last / Self.slotsPerDay)
        let count = Int(Self.pastDays + 1)
        let new = [UInt64](
            repeating: 0, count: days.isEmpty ? count : min(count, Int(today - newestDay)))
        (days, newestDay) = (Array((new + days).prefix(count)), today)
        let first = max(Self.slot(of: since), (today - Self.pastDays) * Self.slotsPerDay, 0)
        for slot in stride(from: first, through: last, by: 1) {
            days[Int(today - slot / Self.slotsPerDay)] |= 1 << UInt64(slot % Self.slotsPerDay)
        }
    }

    /// Returns the members to expect during a period, or nil if nobody has worked at that time yet.
    ///
    /// They are those who are present, and those who were at the same time on one of two days. The
    /// days are the last on which somebody who is present now worked then, so that a weekend's team
    /// is compared with the last weekend.
    package static func expected(
        among shifts: [AgentID: Shift], from start: LogTime, length: Int64
    ) -> Set<AgentID>? {
        let period = slot(of: start)...slot(of: start.adding(milliseconds: max(0, length - 1)))
        let history = shifts.map {
            ($0.key, $0.value.presentSince != nil, $0.value.pastDays(in: period))
        }
        let ofPresent = history.reduce(0) { $0 | ($1.1 ? $1.2 : 0) }
        let known = ofPresent != 0 ? ofPresent : history.reduce(0) { $0 | $1.2 }
        guard known != 0 else { return nil }
        let withoutNewest = known & (known - 1)
        let newestTwo = known & ~(withoutNewest & (withoutNewest &- 1))
        return Set(history.filter { $1 || $2 & newestTwo != 0 }.map(\.0))
    }

    /// One bit for each past day on which the member was present at this time. Yesterday is lowest.
    private func pastDays(in period: ClosedRange<Int64>) -> UInt8 {
        (1...Self.pastDays).reduce(0) { bits, ago in
            let wasPresent = period.contains { isMarked($0 - ago * Self.slotsPerDay) }
            return bits | (wasPresent ? 1 << UInt8(ago - 1) : 0)
        }
    }

    private func isMarked(_ slot: Int64) -> Bool {
        let place = Int(newestDay - slot / Self.slotsPerDay)
        return slot >= 0 && days.indices.contains(place)
            && days[place] >> UInt64(slot % Self.slotsPerDay) & 1 == 1
    }

    private static func slot(of time: LogTime) -> Int64 { time.milliseconds / slotMilliseconds }
}

extension Shift: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(presentSince)
        writer.put(newestDay)
        writer.put(days)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        (presentSince, newestDay, days) = (try reader.take(), try reader.take(), try reader.take())
        guard days.isEmpty || days.count == Self.pastDays + 1 else {
            throw WireError(.badValue("shift"), offset: start)
        }
    }
}
