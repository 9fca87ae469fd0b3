import Wire

/// The latest rotation of the cluster key. It names keys only by fingerprint, and holds earlier
/// keys encrypted with the active one.
public struct KeyRotation: Hashable, Sendable {
    /// An earlier cluster key.
    public struct Retired: Hashable, Sendable {
        /// Identifies the key.
        public var fingerprint: [UInt8]
        /// The key, encrypted with the active key.
        public var sealed: [UInt8]
        /// When the key was replaced.
        public var at: LogTime

        /// A retired key of these parts.
        public init(fingerprint: [UInt8], sealed: [UInt8], at: LogTime) {
            (self.fingerprint, self.sealed, self.at) = (fingerprint, sealed, at)
        }
    }
    /// The most earlier keys that are kept.
    public static let maxRetired = 4

    /// 1 for the first rotation.
    public var number: UInt64
    /// The fingerprint of the active key.
    public var fingerprint: [UInt8]
    /// Newest first.
    public var retired: [Retired]

    /// A rotation of these parts.
    public init(number: UInt64, fingerprint: [UInt8], retired: [Retired]) {
        (self.number, self.fingerprint, self.retired) = (number, fingerprint, retired)
    }
}

extension KeyRotation: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(number)
        writer.blob(fingerprint)
        writer.put(retired)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            number: try reader.take(), fingerprint: try reader.blob(), retired: try reader.take())
    }
}

extension KeyRotation.Retired: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.blob(fingerprint)
        writer.blob(sealed)
        writer.put(at)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(fingerprint: try reader.blob(), sealed: try reader.blob(), at: try reader.take())
    }
}
