import Wire

/// What a click keeps for conversion reports (level 4).
public struct ClickTracking: Hashable, Sendable {
    /// The kinds of click IDs.
    public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
        /// Meta's.
        case fbclid = 0
        /// Google's.
        case gclid = 1
        /// Google's, from iOS web to app.
        case gbraid = 2
        /// Google's, from an iOS app to the web.
        case wbraid = 3
        /// TikTok's.
        case ttclid = 4
        /// The value of the project's `clickIdParameter`.
        case custom = 5

        /// The name in the API. Except for `custom`, it is also the query parameter.
        public var word: String {
            switch self {
            case .fbclid: "fbclid"
            case .gclid: "gclid"
            case .gbraid: "gbraid"
            case .wbraid: "wbraid"
            case .ttclid: "ttclid"
            case .custom: "custom"
            }
        }
    }

    /// The longest click ID, in bytes. A longer one is dropped, because a part of it is useless.
    public static let maxBytes = 2048
    /// The longest `clickIdParameter`, in bytes.
    public static let maxParameterBytes = 64

    /// Whether the visitor sent `Sec-GPC: 1`.
    public let hasOptedOut: Bool
    /// By `Kind`.
    private var ids = [Text](repeating: "", count: Kind.allCases.count)

    /// Tracking without click IDs.
    public init(hasOptedOut: Bool = false) { self.hasOptedOut = hasOptedOut }

    /// A click ID; empty if the click had none of this kind.
    public subscript(kind: Kind) -> Text {
        get { ids[Int(kind.rawValue)] }
        set { ids[Int(kind.rawValue)] = newValue }
    }

    /// The total length of the click IDs.
    public var bytes: Int { ids.reduce(0) { $0 + $1.utf8.count } }
}

extension ClickTracking: Coded {
    private static let extras = ExtraFields<ClickTracking>(
        Kind.allCases.map { .init(Int($0.rawValue) + 1, \.[$0], default: "") })

    package func encode(into writer: inout ByteWriter) {
        writer.bool(hasOptedOut)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(hasOptedOut: try reader.bool())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

extension [Click] {
    /// Whether any has tracking, which needs level 4.
    package var haveTracking: Bool { contains { $0.tracking != nil } }
}
