import Wire

extension Text {
    /// The text cut into what fits one message each, in order; empty if there is nothing to see.
    ///
    /// A part ends after the last line break of its second half, else after the last space there,
    /// else where it is full, but not within a joined emoji or before a combining mark; nothing but
    /// white space between parts is lost. What would be more messages than a reply may have is cut
    /// nearer to where its parts are full.
    ///
    /// The level is fixed, because `apply` depends on the result at released levels.
    public var messageParts: [Text] {
        parts(at: Behaviour.messageSplitting.level) { part, _ in part }
    }

    /// The same, each part with those of the entities that reach into it, counted from where the
    /// part begins. At the first level a part ended after its last line break wherever that was,
    /// else after its last space.
    package func messageParts(
        _ entities: [TextEntity], at level: FeatureLevel
    ) -> [(text: Text, entities: [TextEntity])] {
        if entities.isEmpty {
            let plain = parts(at: level) { part, _ in part }
            return plain.map { ($0, []) }
        }
        var units: UInt32 = 0
        var counted = 0
        return parts(at: level) { part, start in
            units += UInt32(utf8[counted..<start].utf16Units)
            counted = start
            let end = units + UInt32(part.utf16Units)
            return (part, entities.within(units..<end))
        }
    }

    /// `messageParts` of the concatenated pieces, but at most one more than a reply may have. Only
    /// one piece and a window of the text are in memory at a time, and the rest is never read.
    package static func leadingMessageParts(of pieces: [ArraySlice<UInt8>]) -> [Text] {
        var found: [Text] = []
        for length in shortestParts {
            found = leadingParts(of: pieces, breaksFrom: length)
            if found.count <= OutboxMessage.partsPerReply { break }
        }
        return found
    }

    private static func leadingParts(
        of pieces: [ArraySlice<UInt8>], breaksFrom length: Int
    ) -> [Text] {
        // Several parts of the longest kind, so that little is scanned twice.
        let windowBytes = 16 * OutboxMessage.codePointLimit
        var found: [Text] = []
        var window: Text = ""
        for (number, piece) in pieces.enumerated() {
            window.utf8 += piece
            let isLast = number == pieces.count - 1
            guard isLast || window.utf8.count >= windowBytes else { continue }
            var start = 0
            while start < window.utf8.count {
                let end = window.partEnd(from: start, breaksFrom: length, keepsCharacters: true)
                // A part that reaches the end of the window may continue in the next piece.
                guard isLast || end < window.utf8.count else { break }
                let part = Text(Array(window.utf8[start..<end]))
                if !part.isBlank { found.append(part) }
                if found.count > OutboxMessage.partsPerReply { return found }
                start = end
            }
            window.utf8.removeFirst(start)
        }
        return found
    }

    /// How many code points a part needs before white space may end it, in the order of attempts.
    private static let shortestParts = [4, 7, 8].map { OutboxMessage.codePointLimit / 8 * $0 }

    /// Whether there is nothing but ASCII white space.
    var isBlank: Bool {
        utf8.allSatisfy { $0 == 0x20 || (0x09...0x0d).contains($0) }
    }

    /// Makes something of each part and the byte at which it begins.
    private func parts<Part>(at level: FeatureLevel, _ make: (Text, Int) -> Part) -> [Part] {
        guard utf8.count > OutboxMessage.codePointLimit else {
            return isBlank ? [] : [make(self, 0)]
        }
        let shortest = !level.has(.messageSplitting) ? [0] : Self.shortestParts
        var found: [Range<Int>] = []
        for length in shortest {
            found = ranges(breaksFrom: length, keepsCharacters: level.has(.messageSplitting))
            if found.count <= OutboxMessage.partsPerReply { break }
        }
        return found.map { make(Text(Array(utf8[$0])), $0.lowerBound) }
    }

    /// Where the parts are that show something. White space ends a part that has at least so many
    /// code points.
    private func ranges(breaksFrom length: Int, keepsCharacters: Bool) -> [Range<Int>] {
        var found: [Range<Int>] = []
        var start = 0
        while start < utf8.count {
            let end = partEnd(from: start, breaksFrom: length, keepsCharacters: keepsCharacters)
            if !Text(Array(utf8[start..<end])).isBlank { found.append(start..<end) }
            start = end
        }
        return found
    }

    /// Where the part that begins at `start` ends.
    private func partEnd(from start: Int, breaksFrom length: Int, keepsCharacters: Bool) -> Int {
        var points = 0
        var line: Int?
        var word: Int?
        var index = start
        while index < utf8.count {
            let byte = utf8[index]
            if byte & 0xc0 != 0x80 {
                if points == OutboxMessage.codePointLimit {
                    return line ?? word ?? (keepsCharacters ? characterStart(near: index) : index)
                }
                points += 1
            }
            index += 1
            guard points >= length else { continue }
            if byte == UInt8(ascii: "\n") { line = index }
            if byte == UInt8(ascii: " ") { word = index }
        }
        return utf8.count
    }
}

// What is shown as one character, as far as cutting needs it: the standard library's own rules
// change with its release, and every node must cut alike.
extension Text {
    /// The most code points that are looked back over for the beginning of a character.
    private static let longestCharacter = 64

    /// The text, or its beginning of at most `limit` bytes without half a character at the end.
    package func characterPrefix(bytes limit: Int) -> Text {
        let end = prefix(bytes: limit).utf8.count
        return prefix(bytes: end > 0 && end < utf8.count ? characterStart(near: end) : end)
    }

    /// The last place up to `end` at which a cut tears nothing apart; `end` itself in a run that
    /// can't be cut well.
    private func characterStart(near end: Int) -> Int {
        var place = end
        for _ in 0..<Self.longestCharacter {
            var before = place - 1
            while before > 0, utf8[before] & 0xc0 == 0x80 { before -= 1 }
            guard before > 0 else { return end }
            if !belongTogether(codePoint(at: before), codePoint(at: place)) { return place }
            place = before
        }
        return end
    }

    /// Whether a cut between two code points would tear apart what is shown as one.
    private func belongTogether(_ previous: UInt32, _ next: UInt32) -> Bool {
        if previous == 0x200d { return true }
        switch next {
        case 0x200d, 0x0300...0x036f, 0x20d0...0x20ff, 0xfe00...0xfe0f, 0x1f3fb...0x1f3ff,
            0xe0020...0xe007f:
            return true
        case 0x1f1e6...0x1f1ff: return (0x1f1e6...0x1f1ff).contains(previous)
        default: return false
        }
    }

    /// The code point that begins at a byte.
    private func codePoint(at start: Int) -> UInt32 {
        let rest = utf8[(start + 1)...].prefix(3).prefix { $0 & 0xc0 == 0x80 }
        guard !rest.isEmpty else { return UInt32(utf8[start]) }
        let head = UInt32(utf8[start]) & (0x7f >> UInt32(rest.count + 1))
        return rest.reduce(head) { $0 << 6 | UInt32($1 & 0x3f) }
    }
}
