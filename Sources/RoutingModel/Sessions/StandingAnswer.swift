import Wire

/// The messages with which agents ended the customer's latest wait. If all of them fail, are in
/// doubt, or are withdrawn or deleted, the wait resumes. From level 4 on.
package struct StandingAnswer: Hashable, Sendable {
    /// When the first was written. The routing journal keeps times, but not history ordinals.
    package var at: LogTime
    /// How many of them the customer has or will get.
    package var messages: UInt32
    /// `Session.unread` before the answer.
    package var unread: UInt32

    package init(at: LogTime, messages: UInt32, unread: UInt32) {
        (self.at, self.messages, self.unread) = (at, messages, unread)
    }
}

extension StandingAnswer: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(at)
        writer.put(messages)
        writer.put(unread)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(at: try reader.take(), messages: try reader.take(), unread: try reader.take())
    }
}
