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
    package private(set) var album: Text {
        get { if case .some(let album, _) = box { album } else { "" } }
        set { if !newValue.isEmpty || box != .none { box = Box(newValue, authors) } }
    }
    /// Its parts so far; 0 without one.
    package private(set) var parts: UInt32 = 0

    /// The counter of one author in a group.
    fileprivate struct OfAuthor: Hashable, Sendable {
        /// `Author.floodKey`.
        var key: UInt32
        var flood: Flood
    }
    /// One reference for the rare parts, because every copy of a session copies its counters.
    private enum Box: Hashable, Sendable {
        case none
        indirect case some(album: Text, authors: [OfAuthor])

        init(_ album: Text, _ authors: [OfAuthor]) {
            self = album.isEmpty && authors.isEmpty ? .none : .some(album: album, authors: authors)
        }
    }
    private var box = Box.none
    /// In a group, the counters that take the place of this one (level 5).
    private var authors: [OfAuthor] {
        get { if case .some(_, let authors) = box { authors } else { [] } }
        set { box = Box(album, newValue) }
    }

    package init(since: LogTime? = nil, count: UInt32 = 0) {
        (self.since, self.count) = (since, count)
    }

    /// The minute.
    package static let windowMilliseconds: Int64 = 60_000
    /// How much older than the present minute a message may be and still count in it.
    private static let jitterMilliseconds: Int64 = 10_000
    /// The most parts that Telegram gives an album; what says that it is one more counts anew.
    static let albumLimit: UInt32 = 10
    /// The most authors of a group that are counted. The one with the fewest messages makes room.
    package static let authorLimit = 16

    /// The counter of the author with this `Author.floodKey`.
    package subscript(author key: UInt32) -> Flood {
        get { authors.first { $0.key == key }?.flood ?? Flood() }
        set {
            let oldest = newValue.since?.adding(milliseconds: -Self.windowMilliseconds)
            var others = authors.filter { other in
                guard let oldest, let since = other.flood.since else { return other.key != key }
                return other.key != key && oldest < since
            }
            if others.count >= Self.authorLimit,
                let quietest = others.indices.min(by: {
                    others[$0].flood.count < others[$1].flood.count
                })
            {
                others.remove(at: quietest)
            }
            authors = others + [OfAuthor(key: key, flood: newValue)]
        }
    }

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
        flood.box = Box(
            album.masked, authors.map { OfAuthor(key: $0.key, flood: $0.flood.forJournal) })
        return flood
    }
}

extension Flood: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(count)
        guard case .some(let album, let authors) = box else { return writer.bool(isRecorded) }
        writer.u8((isRecorded ? 1 : 0) | (authors.isEmpty ? 0 : 2), isLonger: !album.isEmpty)
        if !authors.isEmpty { writer.varint(UInt64(authors.count)) }
        for author in authors {
            writer.put(author.key)
            writer.put(author.flood)
        }
        if !album.isEmpty {
            writer.text(album)
            writer.put(parts)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        try self.init(from: &reader, isOfAuthor: false)
    }

    private init(from reader: inout ByteReader, isOfAuthor: Bool) throws(WireError) {
        since = try reader.take()
        count = try reader.take()
        let start = reader.offset
        let (number, isLonger) = try reader.u8OrLonger()
        guard number <= (isOfAuthor ? 1 : 3) else {
            throw WireError(.badValue("flood"), offset: start)
        }
        isRecorded = number & 1 != 0
        if number & 2 != 0 {
            for _ in 0..<(try reader.count(limit: Self.authorLimit)) {
                let key: UInt32 = try reader.take()
                authors.append(
                    OfAuthor(key: key, flood: try Flood(from: &reader, isOfAuthor: true)))
            }
            if authors.isEmpty { throw WireError(.badValue("flood"), offset: start) }
        }
        guard isLonger else { return }
        album = try reader.text()
        parts = try reader.take()
        if album.isEmpty { throw WireError(.badValue("flood"), offset: start) }
    }
}
