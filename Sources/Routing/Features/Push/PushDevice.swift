import Wire

/// A browser's push subscription, and what its agent chose for it.
public struct PushRegistration: Hashable, Sendable {
    /// The language of a device's notifications.
    public enum Language: UInt8, Hashable, Sendable, CaseIterable {
        case en = 0
        case zh = 1
    }

    /// SHA-256 of the endpoint's URL, which identifies the subscription.
    public var endpointHash: [UInt8]
    /// A hash of the endpoint's origin. Devices of one push service share its connections.
    public var service: UInt32
    /// The endpoint's URL and the browser's keys, encrypted.
    public var sealed: [UInt8]
    /// The name in the agent's list of devices.
    public var name: Text
    /// Whether notifications include the customer's name and message.
    public var showsText: Bool
    /// The language of notifications.
    public var language: Language

    /// A registration of these parts.
    public init(
        endpointHash: [UInt8], service: UInt32, sealed: [UInt8], name: Text = "",
        showsText: Bool = false, language: Language = .en
    ) {
        (self.endpointHash, self.service, self.sealed) = (endpointHash, service, sealed)
        (self.name, self.showsText, self.language) = (name, showsText, language)
    }

    var isWithinLimits: Bool {
        endpointHash.count == 32 && sealed.count <= FieldLimits.secret
            && name.utf8.count <= PushDevice.Limits.nameBytes
    }

    /// Routing depends only on which devices exist.
    var forJournal: PushRegistration {
        PushRegistration(endpointHash: endpointHash.maskedHash, service: 0, sealed: [])
    }
}

extension PushRegistration: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.blob(endpointHash)
        writer.put(service)
        writer.blob(sealed)
        writer.put(name)
        writer.put(showsText)
        writer.put(language)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            endpointHash: try reader.blob(), service: try reader.take(), sealed: try reader.blob(),
            name: try reader.take(), showsText: try reader.take(), language: try reader.takeCase())
    }
}

/// A registered push subscription of an agent.
public struct PushDevice: Hashable, Sendable {
    /// Bounds of devices.
    public enum Limits {
        /// Devices of one agent.
        public static let perAgent = 10
        /// Bytes of a name.
        public static let nameBytes = 256
        /// Bytes of an endpoint's URL.
        public static let endpointBytes = 2048
        /// A device ends this long after its last registration.
        public static let lifetimeMilliseconds: Int64 = 30 * 86_400_000
        /// The refusal of a device beyond `perAgent`.
        public static let tooMany = Refusal.invalid("devices")
    }

    /// The log index of its first registration.
    public let id: PushDeviceID
    /// Its owner.
    public let agent: AgentID
    /// The time of its first registration.
    public let createdAt: LogTime
    /// When it ends unless it is registered again.
    public internal(set) var expiresAt: LogTime
    /// The sign-in that registered it last. The device outlives that sign-in's expiry.
    var signIn: Int64
    /// Its subscription and settings.
    public internal(set) var registration: PushRegistration
}

extension PushDevice {
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(agent)
        writer.put(createdAt)
        writer.put(expiresAt)
        writer.put(signIn)
        writer.put(registration)
        return writer.bytes
    }

    init(id: PushDeviceID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, agent: try reader.take(), createdAt: try reader.take(),
            expiresAt: try reader.take(), signIn: try reader.take(),
            registration: try reader.take())
        try reader.expectEnd()
    }
}

extension JournalBase {
    static func pushDevice(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var device = try PushDevice(id: PushDeviceID(row.major), value: row.value)
        device.registration = device.registration.forJournal
        return device.encoded()
    }
}
