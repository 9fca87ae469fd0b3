import Glibc

/// Identifies a message inside any text, as `~CONVERSATION.ROUND`. Searching for markers is much
/// cheaper than parsing every frame that the consoles receive.
struct Marker: CustomStringConvertible {
    var conversation: Int
    /// Round 0 is the customer's `/start`. Its marker is in the customer's name.
    var round: Int

    var description: String { "~\(conversation).\(round)" }

    /// Calls `body` for each marker in the bytes.
    static func forEach(in bytes: [UInt8], _ body: (Marker) -> Void) {
        bytes.withUnsafeBytes { buffer in
            guard let base = buffer.baseAddress else { return }
            var position = 0
            func number() -> Int? {
                let start = position
                var value = 0
                while position < min(buffer.count, start + 9), buffer[position] &- 0x30 < 10 {
                    value = value * 10 + Int(buffer[position] - 0x30)
                    position += 1
                }
                return position > start ? value : nil
            }
            while let found = memchr(base + position, 0x7e, buffer.count - position) {
                position = base.distance(to: UnsafeRawPointer(found)) + 1
                guard let conversation = number(), position < buffer.count else { continue }
                position += 1
                if let round = number() { body(Marker(conversation: conversation, round: round)) }
            }
        }
    }
}
