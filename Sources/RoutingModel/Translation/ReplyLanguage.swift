import Wire

/// The language into which a session's replies are translated (level 5).
public struct ReplyLanguage: Hashable, Sendable {
    /// The choice that turns translation off.
    public static let off: Text = "off"

    /// The language that the customer writes; empty until a message has been translated.
    public package(set) var detected: Text = ""
    /// An agent's choice, which is a language or `off`; empty if replies follow `detected`.
    public package(set) var chosen: Text = ""

    /// Nothing is detected or chosen.
    public init() {}
}

extension ReplyLanguage: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(detected)
        writer.put(chosen)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (detected, chosen) = (try reader.take(), try reader.take())
    }
}
