import Wire

/// How many messages of one customer came in the present minute.
package struct Flood: Hashable, Sendable {
    /// When the minute began; nil: none has.
    package private(set) var since: LogTime?
    /// Messages in it, counted up to one more than allowed.
    package private(set) var count: UInt32 = 0
    /// Whether the history says that it was too much.
    package var isRecorded = false
    /// The album that was counted last; empty: what was counted last is part of none.
    package private(set) var album: Text = ""
    /// Its parts so far; 0 without one.
    package private(set) var parts: UInt32 = 0

    package init(since: LogTime? = nil, count: UInt32 = 0) {
        (self.since, self.count) = (since, count)
    }

    /// The minute.
    package static let windowMilliseconds: Int64 = 60_000
    /// How much older than the present minute a message may be and still count in it.
    private static let jitterMilliseconds: Int64 = 10_000
    /// The most parts that Telegram gives an album; what says that it is one more counts anew.
    static let albumLimit: UInt32 = 10

    /// The time at which a late message counts: when it was written, but never in the future. A
    /// prompt message counts at its arrival, so the next one may seem slightly older than the
    /// present minute; it must not start a new one.
    package func countingTime(writtenAt: LogTime, now: LogTime) -> LogTime {
        let time = min(writtenAt, now)
        guard let since, time < since, since <= now,
            since.adding(milliseconds: -Self.jitterMilliseconds) <= time
        else { return time }
        return since
    }

    /// Takes in a message. A further part of the album counted last fares as its first part did,
    /// also when the minute has ended since.
    package mutating func note(at time: LogTime, limit: UInt32, album: Text) {
        if !album.isEmpty, album == self.album, parts < Self.albumLimit {
            parts += 1
            return
        }
        defer { (self.album, parts) = (album, album.isEmpty ? 0 : 1) }
        if let since, since <= time, time < since.adding(milliseconds: Self.windowMilliseconds) {
            count = min(count + 1, limit + 1)
        } else {
            self = Flood(since: time, count: 1)
        }
    }

    /// As the routing journal has it.
    package var forJournal: Flood {
        var flood = self
        flood.album = album.masked
        return flood
    }
}

extension Flood: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(count)
        writer.u8(isRecorded ? 1 : 0, isLonger: !album.isEmpty)
        if !album.isEmpty {
            writer.text(album)
            writer.put(parts)
        }
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        since = try reader.take()
        count = try reader.take()
        let start = reader.offset
        let (number, isLonger) = try reader.u8OrLonger()
        guard number <= 1 else { throw WireError(.badValue("flood"), offset: start) }
        isRecorded = number == 1
        guard isLonger else { return }
        album = try reader.text()
        parts = try reader.take()
        if album.isEmpty { throw WireError(.badValue("flood"), offset: start) }
    }
}
