import Wire

/// Identifies the time zone data from which a node computed a calendar, so that a node with older
/// data does not replace it.
public struct ZoneEdition: Hashable, Sendable {
    /// The tzdata release, such as `2026b`; empty if unknown.
    public var release: Text
    /// When the zone's file was written, in milliseconds since 1970; 0 for the built-in data.
    public var modified: Int64

    /// An edition of these parts.
    public init(release: Text, modified: Int64) {
        self.release = release
        self.modified = modified
    }

    /// Compares the releases, of which an unknown one is the oldest, and then the file times. The
    /// order must be total, or three nodes could replace each other's calendars in a circle.
    public func isNewer(than other: ZoneEdition) -> Bool {
        (other.release, other.modified) < (release, modified)
    }
}

extension ZoneEdition: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(release)
        writer.put(modified)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(release: try reader.text(), modified: try reader.take())
    }
}
