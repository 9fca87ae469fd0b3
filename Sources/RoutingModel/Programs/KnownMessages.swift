import Wire

// The messages of a private chat that a bot program has got or sent (level 6). Their IDs are listed
// one by one: a range could include a message that Roundhouse never stored, or whose ID it never
// learnt.
extension Session {
    /// The most IDs. A further one replaces the one that was added first.
    package static let maxKnownMessages = 200

    /// The Telegram IDs, in the order in which they were added.
    package var knownMessages: [Int64] {
        var reader = ByteReader(packedKnownMessages)
        var ids: [Int64] = []
        // Only `addKnownMessage` writes these bytes, and a shorter list would disclose nothing.
        while !reader.isAtEnd, let distance = try? reader.zigzag() {
            ids.append((ids.last ?? 0) &+ distance)
        }
        return ids
    }

    package mutating func addKnownMessage(_ id: Int64) {
        var ids = knownMessages
        guard id > 0, !ids.contains(id) else { return }
        ids.append(id)
        var writer = ByteWriter(capacity: packedKnownMessages.count + 10)
        var previous: Int64 = 0
        for next in ids.suffix(Self.maxKnownMessages) {
            writer.zigzag(next &- previous)
            previous = next
        }
        packedKnownMessages = writer.bytes
    }
}
