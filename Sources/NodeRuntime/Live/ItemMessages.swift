/// The history items of one push to the consoles, each encoded once for all of them.
struct ItemMessages {
    /// The most that one push encodes. A decision among 1,000 members has about 100 KB, and the
    /// time to encode grows with the size; consoles that need more are told to reload.
    static let maxBytes = 512 << 10

    private var messages: [LiveChanges.ItemKey: [UInt8]] = [:]
    private var bytes = 0

    /// Whether no further item may be encoded.
    var isFull: Bool { bytes >= ItemMessages.maxBytes }

    /// The message of an item that has been encoded.
    subscript(key: LiveChanges.ItemKey) -> [UInt8]? { messages[key] }

    /// Keeps a message for the other consoles.
    mutating func add(_ message: [UInt8], for key: LiveChanges.ItemKey) {
        messages[key] = message
        bytes += message.count
    }
}
