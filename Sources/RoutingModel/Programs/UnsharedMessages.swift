import Wire

/// The ranges of a private chat's message IDs that are kept from a bot program (level 6).
///
/// Not every such ID is known, so a range stays open until the program gets the customer's next
/// message. A chat in which the program got everything has no range.
package struct UnsharedMessages: Equatable, Sendable {
    /// The most ranges. Beyond that, the oldest two are joined.
    package static let maxRanges = 100

    /// The highest ID that the program has got or sent, or that an agent's reply has.
    private var newestKnown: Int64 = 0
    /// Each range's first ID and the ID after its last, ascending. An open range lacks the latter.
    private var bounds: [Int64] = []

    package var isEmpty: Bool { bounds.isEmpty }
    private var isOpen: Bool { !bounds.count.isMultiple(of: 2) }

    package func contains(_ id: Int64) -> Bool {
        !bounds.prefix { $0 <= id }.count.isMultiple(of: 2)
    }

    /// Adds a message and opens a range for those that follow. `id` is 0 if it is not known.
    package mutating func insert(from id: Int64) {
        if !isOpen { toggle(max(id, newestKnown + 1, bounds.last ?? 0)) }
        if id > 0, id < .max, !contains(id) { flip(id) }
    }

    /// Adds an agent's reply, whose confirmation can overtake the customer's earlier messages.
    package mutating func insert(reply id: Int64) {
        insert(from: id)
        if id < .max { newestKnown = max(newestKnown, id) }
    }

    /// The program has got or sent a message. Only a customer's new message may end the open range,
    /// because only those arrive in order, and only if no later message is known.
    package mutating func remove(_ id: Int64, endsRange: Bool = false) {
        guard id > 0, id < .max else { return }
        newestKnown = max(newestKnown, id)
        if endsRange, id == newestKnown, isOpen, let start = bounds.last, start <= id { toggle(id) }
        if contains(id) { flip(id) }
    }

    /// Adds the ranges that another history has for the same chat.
    package mutating func formUnion(_ other: UnsharedMessages) {
        let own = self
        (newestKnown, bounds) = (max(newestKnown, other.newestKnown), [])
        for bound in (own.bounds + other.bounds).sorted() {
            let isHidden = own.contains(bound) || other.contains(bound)
            if isHidden != isOpen { bounds.append(bound) }
        }
    }

    private mutating func flip(_ id: Int64) {
        toggle(id)
        toggle(id + 1)
    }

    private mutating func toggle(_ bound: Int64) {
        let place = bounds.firstIndex { $0 >= bound } ?? bounds.count
        if place < bounds.count, bounds[place] == bound {
            bounds.remove(at: place)
        } else {
            bounds.insert(bound, at: place)
        }
    }

    fileprivate init(packed: [UInt8]) {
        var reader = ByteReader(packed)
        // Only `packed` writes these bytes, so reading fails only at their end.
        newestKnown = (try? reader.zigzag()) ?? 0
        while let distance = try? reader.zigzag() { bounds.append((bounds.last ?? 0) &+ distance) }
    }

    fileprivate var packed: [UInt8] {
        var kept = bounds
        while kept.count > 2 * Self.maxRanges { kept.removeSubrange(1...2) }
        var writer = ByteWriter(capacity: 2 * kept.count + 8)
        writer.zigzag(newestKnown)
        for (previous, bound) in zip([0] + kept, kept) { writer.zigzag(bound &- previous) }
        return writer.bytes
    }
}

extension Session {
    /// What a program must not see of this and the customer's earlier sessions.
    package var unsharedMessages: UnsharedMessages {
        get {
            var messages = UnsharedMessages(packed: packedUnshared)
            // An agent's reply can still be delivered after the chat has returned to the program.
            if !isBotOnly || (packedUnshared.isEmpty && withheldThrough != 0) {
                messages.insert(from: 0)
            }
            return messages
        }
        set { if newValue != unsharedMessages { packedUnshared = newValue.packed } }
    }

    /// Continues the ranges of the customer's previous session.
    package mutating func inheritUnsharedMessages(from previous: Session) {
        if !previous.packedUnshared.isEmpty { packedUnshared = previous.unsharedMessages.packed }
    }
}
