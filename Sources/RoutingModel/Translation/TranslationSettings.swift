import Wire

/// A project's translation service and budget (level 4).
public struct TranslationSettings: Hashable, Sendable {
    /// The bounds of the settings.
    public enum Limits {
        /// The bytes of a URL or an API key.
        public static let secret = 1_024
        /// The bytes of a model's name.
        public static let model = 200
        /// The daily budget.
        public static let dailyCharacters: ClosedRange<Int64> = 1...1_000_000_000
    }

    /// Whether texts are sent to the service.
    public var isEnabled = false
    /// The protocol.
    public var service = TranslationService.openAI
    /// The base URL. For DeepL, an empty one stands for the host that the key belongs to.
    public var url: Text = ""
    /// The model of an OpenAI-compatible service.
    public var model: Text = ""
    /// The most code points that are sent to the service in one UTC day.
    public var dailyCharacters: Int64 = 100_000

    /// The settings of a project that has never saved any.
    public init() {}

    /// Whether a key that was given for `other` would go to the same service and server.
    public func hasSameRecipient(as other: TranslationSettings) -> Bool {
        service == other.service && origin == other.origin
    }

    /// The URL's scheme, and its host with the port.
    private var origin: [ArraySlice<UInt8>] {
        Array(url.utf8.split(separator: UInt8(ascii: "/")).prefix(2))
    }

    package var isWithinLimits: Bool {
        url.utf8.count <= Limits.secret && model.utf8.count <= Limits.model
            && Limits.dailyCharacters.contains(dailyCharacters)
    }
}

extension TranslationSettings: Coded {
    private static let extras = ExtraFields<TranslationSettings>([
        .init(1, \.url, default: ""), .init(2, \.model, default: ""),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(isEnabled)
        writer.put(service)
        writer.put(dailyCharacters)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        isEnabled = try reader.take()
        service = try reader.takeCase()
        dailyCharacters = try reader.take()
        try Self.extras.decode(into: &self, from: &reader)
    }
}
