import Wire

/// An ordered set of integer pairs that takes a few bytes per pair. A key may have several values.
///
/// The pairs lie in pages, which are stored as rows and loaded without being decoded. A page is its
/// number of pairs, then each pair's differences from the one before. A key never spans two pages.
struct PackedPairs: Equatable, Sendable {
    typealias Pair = (key: Int64, value: Int64)
    /// Receives a changed page with its first key; nil bytes: no page begins with that key now.
    typealias Change = (_ firstKey: Int64, _ bytes: [UInt8]?) -> Void

    private struct Page: Equatable, Sendable {
        let firstKey: Int64
        let bytes: [UInt8]

        /// Visits the pairs in order while `visit` returns true. Stops at malformed bytes.
        @inline(__always) func forEach(_ visit: (Pair) -> Bool) {
            var reader = ByteReader(bytes)
            var pair: Pair = (firstKey, 0)
            guard (try? reader.varint()) != nil else { return }
            while !reader.isAtEnd, let step = try? reader.varint(), let rise = try? reader.zigzag()
            {
                pair = (pair.key &+ Int64(bitPattern: step), pair.value &+ rise)
                guard visit(pair) else { return }
            }
        }

        var pairs: [Pair] {
            var pairs: [Pair] = []
            pairs.reserveCapacity(bytes.count / 2)
            forEach {
                pairs.append($0)
                return true
            }
            return pairs
        }

        init(firstKey: Int64, bytes: [UInt8]) { (self.firstKey, self.bytes) = (firstKey, bytes) }

        init(_ pairs: ArraySlice<Pair>) {
            firstKey = pairs[pairs.startIndex].key
            var writer = ByteWriter(capacity: 2 * PackedPairs.maxPageBytes)
            writer.varint(UInt64(pairs.count))
            var last: Pair = (firstKey, 0)
            for pair in pairs {
                writer.varint(UInt64(bitPattern: pair.key &- last.key))
                writer.zigzag(pair.value &- last.value)
                last = pair
            }
            // A copy has no spare capacity.
            bytes = writer.bytes.withUnsafeBytes { Array($0) }
        }
    }

    /// Four rows of this size fit into a page of state.db.
    private static let maxPageBytes = 990

    private var pages: [Page] = []
    /// The number of pairs.
    private(set) var count = 0

    var isEmpty: Bool { pages.isEmpty }
    var firstKey: Int64? { pages.first?.firstKey }
    /// The first key of each page.
    var pageKeys: [Int64] { pages.map(\.firstKey) }

    /// The values of a key, ascending.
    func values(of key: Int64) -> [Int64] {
        var values: [Int64] = []
        guard let place = place(of: key) else { return values }
        pages[place].forEach { pair in
            if pair.key == key { values.append(pair.value) }
            return pair.key <= key
        }
        return values
    }

    /// The keys that have a value, ascending. Reads every page.
    func keys(of value: Int64) -> [Int64] {
        pages.flatMap { $0.pairs.filter { $0.value == value }.map(\.key) }
    }

    /// Visits every pair in order.
    func forEach(_ visit: (Pair) -> Void) {
        for page in pages {
            page.forEach {
                visit($0)
                return true
            }
        }
    }

    /// At most `limit` keys in ascending order, from the start or from after a key.
    func ascending(after: Int64?, limit: Int) -> [Int64] {
        var keys: [Int64] = []
        for page in pages[(after.flatMap(place) ?? 0)...] {
            guard keys.count < limit else { break }
            keys += page.pairs.map(\.key).drop { key in after.map { key <= $0 } ?? false }
        }
        return Array(keys.prefix(limit))
    }

    /// At most `limit` pairs that follow a pair, in order.
    func pairs(after start: Pair, limit: Int) -> [Pair] {
        var found: [Pair] = []
        for page in pages[(place(of: start.key) ?? 0)...] {
            guard found.count < limit else { break }
            found += page.pairs.drop { $0 <= start }
        }
        return Array(found.prefix(limit))
    }

    /// At most `limit` keys in descending order, from the end or from before a key.
    func descending(before: Int64?, limit: Int) -> [Int64] {
        var keys: [Int64] = []
        guard let last = place(of: before ?? .max) else { return keys }
        for page in pages[...last].reversed() {
            guard keys.count < limit else { break }
            keys += page.pairs.map(\.key).reversed().drop { key in
                before.map { key >= $0 } ?? false
            }
        }
        return Array(keys.prefix(limit))
    }

    /// Adds a pair unless it is there.
    mutating func insert(_ pair: Pair, changed: Change) {
        let place = place(of: pair.key) ?? 0
        var pairs = pages.isEmpty ? [] : pages[place].pairs
        let position = pairs.firstIndex { $0 >= pair } ?? pairs.count
        if position < pairs.count, pairs[position] == pair { return }
        pairs.insert(pair, at: position)
        count += 1
        var new = [Page(pairs[...])]
        if new[0].bytes.count > Self.maxPageBytes {
            // Ascending insertions leave full pages behind.
            let isAppended = position == pairs.count - 1 && place == pages.count - 1
            let key = pairs[isAppended ? position : pairs.count / 2].key
            let cut =
                key == pairs[0].key
                ? pairs.firstIndex { $0.key > key } : pairs.firstIndex { $0.key == key }
            if let cut { new = [Page(pairs[..<cut]), Page(pairs[cut...])] }
        }
        replace(place..<min(place + 1, pages.count), with: new, changed)
    }

    /// Removes a pair if it is there.
    mutating func remove(_ pair: Pair, changed: Change) {
        guard let place = place(of: pair.key) else { return }
        var pairs = pages[place].pairs
        guard let position = pairs.firstIndex(where: { $0 == pair }) else { return }
        pairs.remove(at: position)
        count -= 1
        replace(place..<place + 1, with: pairs.isEmpty ? [] : [Page(pairs[...])], changed)
    }

    /// Gives a key one value or none, and writes each changed page once, under its first key.
    mutating func set(
        _ key: Int64, to value: Int64?, rows: (table: RowTable, major: Int64),
        in applied: inout Applied
    ) {
        var changed: [Int64: [UInt8]?] = [:]
        for old in values(of: key) { remove((key, old)) { changed[$0] = .some($1) } }
        if let value { insert((key, value)) { changed[$0] = .some($1) } }
        for first in changed.keys.sorted() {
            applied.write(rows.table, rows.major, first, as: changed[first]!)
        }
    }

    /// Appends a stored page. Pages come in ascending order.
    mutating func load(firstKey: Int64, bytes: [UInt8]) throws(WireError) {
        var reader = ByteReader(bytes)
        let pairs = try reader.count(limit: bytes.count / 2)
        guard pairs > 0, pages.last.map({ $0.firstKey < firstKey }) ?? true else {
            throw WireError(.badValue("page"), offset: 0)
        }
        pages.append(Page(firstKey: firstKey, bytes: bytes))
        count += pairs
    }

    /// The first value of a stored page.
    static func firstValue(in bytes: [UInt8]) throws(WireError) -> Int64 {
        var reader = ByteReader(bytes)
        _ = (try reader.varint(), try reader.varint())
        return try reader.zigzag()
    }

    private mutating func replace(_ range: Range<Int>, with new: [Page], _ changed: Change) {
        for page in pages[range] { changed(page.firstKey, nil) }
        for page in new { changed(page.firstKey, page.bytes) }
        pages.replaceSubrange(range, with: new)
    }

    /// The last page that begins at or before a key.
    private func place(of key: Int64) -> Int? {
        let next = pages.partitionPoint { $0.firstKey <= key }
        return next > 0 ? next - 1 : nil
    }
}
