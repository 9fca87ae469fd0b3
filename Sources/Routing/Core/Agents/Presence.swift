import Wire

/// Whether an agent may be given new sessions now, in one word for the console.
public enum Presence: UInt8, Hashable, Sendable, CaseIterable {
    /// Signed in, a console page visible (or hidden for less than the grace), not away.
    case receiving = 0
    /// Connected, every page hidden for longer than the grace, or stale.
    case hidden = 1
    /// The agent said so.
    case away = 2
    /// No console connection, or not signed in.
    case offline = 3
    /// At a visible page, but has done nothing while a customer waited.
    case idle = 4
}

/// A console connection and its lease.
public struct Connection: Hashable, Sendable {
    /// Its name over the whole cluster.
    public struct Key: Hashable, Comparable, Sendable {
        /// The incarnation of the node that holds it.
        public var incarnation: UInt64
        /// That node's number for it.
        public var number: UInt64
        /// A key of these parts.
        public init(incarnation: UInt64, number: UInt64) {
            self.incarnation = incarnation
            self.number = number
        }
        /// By incarnation, then number.
        public static func < (a: Key, b: Key) -> Bool {
            (a.incarnation, a.number) < (b.incarnation, b.number)
        }
    }
    /// Its name.
    public let key: Key
    /// The node that holds it.
    public let node: UInt64
    /// Whose.
    public let agent: AgentID
    /// When every fact about it lapses unless renewed.
    public internal(set) var expires: LogTime
    /// Since when its page is hidden; nil while it is visible.
    public internal(set) var hiddenSince: LogTime?
    /// Whether the browser grants notifications.
    public internal(set) var mayNotify: Bool
    /// The last log index that the page showed; 0: it does not tell.
    public internal(set) var shownIndex: UInt64
    /// Since when the page lags behind what its agent was given; nil: it does not, or is hidden.
    public internal(set) var behindSince: LogTime?

    /// A lease lives this long after a renewal: three pings of ten seconds and some.
    public static let leaseMilliseconds: Int64 = 35_000
}

extension Connection {
    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 24)
        writer.varint(node)
        writer.put(agent)
        writer.put(expires)
        writer.put(hiddenSince)
        writer.bool(mayNotify)
        writer.varint(shownIndex)
        if let behindSince { writer.put(behindSince) }
        return writer.bytes
    }

    init(key: Key, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            key: key, node: try reader.take(), agent: try reader.take(),
            expires: try reader.take(), hiddenSince: try reader.take(),
            mayNotify: try reader.take(), shownIndex: try reader.take())
        if reader.remaining > 0 { behindSince = try LogTime(from: &reader) }
        try reader.expectEnd()
    }
}
