import Wire

/// Something that a destination is told about, and what the platform calls it.
public struct ConversionRule: Hashable, Sendable {
    /// What counts as a conversion.
    public enum Trigger: Hashable, Sendable {
        /// The visitor of a click started the bot.
        case started
        /// An agent was assigned to the customer for the first time after the click.
        case reachedPerson
        /// An outcome of the type with this key was recorded.
        case outcome(Text)
    }

    /// The event that Meta accepts only with an amount.
    public static let metaPurchase: Text = "Purchase"

    /// What counts as a conversion.
    public var trigger: Trigger
    /// The status or event name that the platform receives.
    public var name: Text

    /// A rule of these parts.
    public init(_ trigger: Trigger, name: Text) { (self.trigger, self.name) = (trigger, name) }
}

/// What managers set of a destination, apart from its secret.
public struct ConversionSettings: Hashable, Sendable {
    /// How conversions reach the platform.
    public enum Kind: UInt8, Sendable, CaseIterable {
        /// A GET request to a URL template, which is the secret.
        case postback = 0
        /// Meta's Conversions API. The access token is the secret.
        case meta = 1
        /// A file that a manager downloads for Google Ads. Nothing is sent.
        case google = 2

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .postback: "postback"
            case .meta: "meta"
            case .google: "google"
            }
        }
    }

    /// Unique in the project.
    public var name: Text
    /// It never changes.
    public var kind: Kind
    /// Each trigger has at most one rule.
    public var events: [ConversionRule]
    /// A disabled destination's queue waits, and takes only a postback's refunds and corrections.
    public var isEnabled = true
    /// Whether the customer's email address, phone number and Telegram ID may be sent.
    public var sendsContactDetails = false
    /// The host of a postback URL, which is not secret.
    public var host: Text = ""
    /// Meta's ID of the pixel or dataset.
    public var pixelID: Text = ""
    /// Makes test events appear in Meta's Events Manager.
    public var testEventCode: Text = ""
    /// Whether the postback URL has net amounts. It then gets every change of an order.
    public var sendsNetAmounts = false

    /// The feature level that these settings need.
    var level: FeatureLevel { sendsNetAmounts ? .fifth : .fourth }

    /// Enabled settings of these parts.
    public init(name: Text, kind: Kind, events: [ConversionRule]) {
        (self.name, self.kind, self.events) = (name, kind, events)
    }

    /// The platform's name for a trigger; nil if the destination is not told about it.
    public func name(of trigger: ConversionRule.Trigger) -> Text? {
        events.first { $0.trigger == trigger }?.name
    }
}

/// An ad platform or tracker that a project reports conversions to.
public struct ConversionDestination: Hashable, Sendable {
    /// Bounds of destinations.
    public enum Limits {
        /// Destinations of one project.
        public static let perProject = 8
        /// The refusal of one more.
        public static let tooMany = Refusal.invalid("the number of conversion destinations")
        /// Rules of one destination.
        public static let events = 1...32
        /// Bytes of the name of a destination or an event.
        public static let name = 1...100
        /// Bytes of a host, a pixel ID or a test event code.
        public static let detail = 255
        /// Bytes of a URL template or an access token.
        public static let secret = 2048
        /// Bytes of a sealed secret.
        static let sealedSecret = secret + 64
        /// Conversions that wait for one destination.
        public static let pending = 10_000
        /// The refusal to resend one more.
        public static let queueIsFull = Refusal.invalid("the number of waiting conversions")
        /// Visitors can cause any number of starts, so the rest of a queue is kept for outcomes.
        static let pendingBeforeOutcomes = pending / 2
    }

    /// The log index that created it.
    public let id: ConversionDestinationID
    /// The project whose conversions it gets.
    public let project: ProjectID
    /// When it was created.
    public let createdAt: LogTime
    /// What managers set.
    public internal(set) var settings: ConversionSettings
    /// The encrypted URL template or access token; empty if there is none.
    public internal(set) var sealedSecret: [UInt8]
    /// Counts changes by managers. A change ends every backoff.
    var edition: UInt32 = 0
    /// Conversions that the platform accepted.
    public internal(set) var delivered: UInt64 = 0
    /// Conversions that could not or must not be sent.
    public internal(set) var skipped: UInt64 = 0
    /// Conversions that the platform refused, or that failed for too long.
    public internal(set) var givenUp: UInt64 = 0
    /// Conversions that found the queue full.
    public internal(set) var dropped: UInt64 = 0
}

extension ConversionRule.Trigger: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .started: writer.u8(0)
        case .reachedPerson: writer.u8(1)
        case .outcome(let key):
            writer.u8(2)
            writer.put(key)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        switch try reader.u8() {
        case 0: self = .started
        case 1: self = .reachedPerson
        case 2: self = .outcome(try reader.take())
        case let tag: throw reader.unknown(tag, at: start)
        }
    }
}

extension ConversionRule: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(trigger)
        writer.put(name)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), name: try reader.take())
    }
}

extension ConversionSettings: Coded {
    private static let extras = ExtraFields<ConversionSettings>([
        .init(1, \.isEnabled, default: true), .init(2, \.sendsContactDetails, default: false),
        .init(3, \.host, default: ""), .init(4, \.pixelID, default: ""),
        .init(5, \.testEventCode, default: ""), .init(6, \.sendsNetAmounts, default: false),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(name)
        writer.put(kind)
        writer.put(events)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.take(), kind: try reader.takeCase(), events: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

extension ConversionDestination {
    private static let extras = ExtraFields<ConversionDestination>([
        .init(1, \.edition, default: 0), .init(2, \.delivered, default: 0),
        .init(3, \.skipped, default: 0), .init(4, \.givenUp, default: 0),
        .init(5, \.dropped, default: 0),
    ])

    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(project)
        writer.put(createdAt)
        writer.put(settings)
        writer.blob(sealedSecret)
        Self.extras.encode(self, into: &writer)
        return writer.bytes
    }

    init(id: ConversionDestinationID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: try reader.take(), createdAt: try reader.take(),
            settings: try reader.take(), sealedSecret: try reader.blob())
        try Self.extras.decode(into: &self, from: &reader)
        try reader.expectEnd()
    }
}
