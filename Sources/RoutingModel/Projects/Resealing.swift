import Wire

/// One stored secret, encrypted again with another key.
public struct Resealing: Hashable, Sendable {
    /// Where a secret is stored.
    public enum Owner: UInt8, Sendable {
        /// A project's bot token and webhook secrets.
        case project = 0
        /// An outgoing webhook's secret.
        case hook = 1
        /// An account's two-factor secret.
        case agent = 2
        /// The webhook of a project's bot program.
        case program = 3
        /// A conversion destination's URL template or access token.
        case destination = 4
        /// The API key of a project's translation service.
        case translation = 5
        /// The cluster's VAPID key.
        case cluster = 6
        /// A device's push subscription.
        case device = 7
        /// The client secret of company sign-in (ID 0), or an account's refresh token.
        case sso = 8
    }
    /// The most secrets in one command.
    public static let maxCount = 64

    /// The kind of object that holds the secret.
    public var owner: Owner
    /// That object's ID.
    public var id: Int64
    /// The stored bytes. A secret that has been changed since is left alone.
    public var old: [UInt8]
    /// The bytes to store instead.
    public var new: [UInt8]

    /// A replacement of these parts.
    public init(_ owner: Owner, id: Int64, old: [UInt8], new: [UInt8]) {
        (self.owner, self.id, self.old, self.new) = (owner, id, old, new)
    }

    package func applied(to stored: [UInt8]) -> [UInt8] { stored == old ? new : stored }
}

extension Resealing: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(owner)
        writer.put(id)
        writer.blob(old)
        writer.blob(new)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.takeCase(), id: try reader.take(), old: try reader.blob(),
            new: try reader.blob())
    }
}
