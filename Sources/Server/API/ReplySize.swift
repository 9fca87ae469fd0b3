import Routing
import Wire

/// Size limits of an agent's text, checked before it is moderated or split into messages.
enum ReplySize {
    /// The most bytes that the messages of one reply can hold.
    static let maxTextBytes = Int(OutboxMessage.partsPerReply) * OutboxMessage.codePointLimit * 4
    /// A long entity's URL is stored with every message that the entity spans. This bounds the
    /// bytes of these copies.
    static let maxRepeatedBytes = 32 << 10

    /// Throws if the text, or what its entities expand to, is too large.
    static func check(_ text: Text, _ entities: [TextEntity]) throws(Problem) {
        guard text.utf8.count <= maxTextBytes else {
            throw .invalid(
                "The field text has \(text.utf8.count) bytes; the limit is \(maxTextBytes).",
                hint: "Send the text as several replies or as a file.")
        }
        let units = entities.isEmpty ? 0 : text.utf16Units
        // A message holds at most two UTF-16 units per code point.
        let repeated = entities.filter { $0.fits(units) }.reduce(0) {
            $0 + $1.value.utf8.count * (Int($1.length) / (2 * OutboxMessage.codePointLimit))
        }
        guard repeated <= maxRepeatedBytes else {
            throw .invalid(
                "The field entities has links that span several messages and would repeat "
                    + "\(repeated) bytes of URLs; the limit is \(maxRepeatedBytes).",
                hint: "Put each link on a shorter part of the text.")
        }
    }
}
