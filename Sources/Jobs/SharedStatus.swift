import Base
import Replica
import Wire

/// Whether a node reaches the Bot API, by its latest probe.
package enum BotReach: UInt8 {
    /// The node is not probing.
    case unknown = 0
    case reachable = 1
    case unreachable = 2
    /// A probe is overdue, but the one before did not fail. The route is slow or has just failed.
    case late = 3

    /// Whether this is a reason for every node to probe.
    package var isDoubtful: Bool { self == .unreachable || self == .late }
}

/// A fault of one node, for which it is unready and gives up its leadership.
package enum NodeFault: UInt8 {
    /// Its disk completes no writes.
    case disk = 1
    /// Its certificate has expired, and a peer's has not.
    case certificate = 2
    /// It cannot reach the Bot API, and a peer can.
    case telegram = 3
    /// It cannot decrypt the cluster's secrets, and a peer has the key that it lacks.
    case key = 4

    /// The body of `/readyz`. The console compares it.
    package var reason: String {
        switch self {
        case .disk: "disk writes do not complete"
        case .certificate: "certificate expired"
        case .telegram: "cannot reach Telegram"
        case .key: "cannot decrypt the cluster's secrets"
        }
    }
}

/// The monitoring data that a node passes to its peers. A later release may append fields.
package struct SharedStatus {
    /// A leader, and when a node first saw it in its term.
    package struct Election {
        package var term: UInt64
        package var leader: UInt64
        package var milliseconds: Int64

        package init(term: UInt64, leader: UInt64, milliseconds: Int64) {
            (self.term, self.leader, self.milliseconds) = (term, leader, milliseconds)
        }
    }
    /// So many elections fit into `PeerStatus.maxBytes` with room to spare.
    package static let maxElections = 20
    /// The same for the bytes of `reason`.
    private static let maxReasonBytes = 256

    package var version: String
    package var room: Room
    package var freeBytes: UInt64?
    package var isReady: Bool
    /// Newest first.
    package var elections: [Election]
    /// The fingerprints of the keys in the key file, the active one first.
    package var keys: [[UInt8]] = []
    package var isDraining = false
    package var botReach = BotReach.unknown
    /// Whether `botReach` rests on successes that have not lasted yet.
    package var isBotReachBrief = false
    /// See `RefusalWatch.isRefusing`.
    package var isRefusingUpdates = false
    /// See `WebhookCertificates.ownDigest`.
    package var certificateDigest: [UInt8] = []
    /// Why the node is not ready; empty if it is.
    package var reason = ""
    package var fault: NodeFault?
    /// See `HealthWatch.certificateExpiry`.
    package var certificateExpiry: Int64?
    package var backup = BackupHealth(.unknown)
    /// Whether this node's off-site copies are up to date.
    package var copiesOffSite = false
    /// See `OffSiteWatch.lastSeen`.
    package var offSiteSeenAt: Int64 = 0
    /// See `LevelRaiser.upgradedAt`.
    package var upgradedAt: Int64?

    /// Whether the node has no lasting trouble, so that a peer may leave its work to it.
    package var canTakeOver: Bool { fault == nil && !isDraining && room != .full }

    package init(
        version: String, room: Room, freeBytes: UInt64?, isReady: Bool, elections: [Election]
    ) {
        (self.version, self.room, self.freeBytes) = (version, room, freeBytes)
        (self.isReady, self.elections) = (isReady, elections)
    }
}

extension SharedStatus {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.text(Text(version))
        writer.u8(room.rawValue)
        writer.bool(freeBytes != nil)
        if let freeBytes { writer.varint(freeBytes) }
        writer.bool(isReady)
        writer.varint(UInt64(elections.count))
        for election in elections {
            writer.varint(election.term)
            writer.varint(election.leader)
            writer.zigzag(election.milliseconds)
        }
        writer.varint(UInt64(keys.count))
        for key in keys { writer.blob(key) }
        writer.bool(isDraining)
        writer.u8(botReach.rawValue)
        writer.bool(isRefusingUpdates)
        writer.blob(certificateDigest)
        writer.blob(Array(reason.utf8.prefix(Self.maxReasonBytes)))
        writer.u8(fault?.rawValue ?? 0)
        writer.bool(certificateExpiry != nil)
        if let certificateExpiry { writer.zigzag(certificateExpiry) }
        writer.u8(backup.state.rawValue)
        writer.bool(backup.newest != nil)
        if let newest = backup.newest { writer.zigzag(newest) }
        writer.bool(copiesOffSite)
        writer.zigzag(offSiteSeenAt)
        writer.bool(isBotReachBrief)
        writer.bool(upgradedAt != nil)
        if let upgradedAt { writer.zigzag(upgradedAt) }
        return writer.bytes
    }

    /// Nil if the bytes are incomplete, as they are while the peer starts.
    package init?(_ bytes: [UInt8]) {
        var reader = ByteReader(bytes)
        do throws(WireError) {
            version = try reader.text().string
            guard let room = Room(rawValue: try reader.u8()) else { return nil }
            self.room = room
            freeBytes = try reader.bool() ? try reader.varint() : nil
            isReady = try reader.bool()
            elections = []
            for _ in 0..<(try reader.count(limit: Self.maxElections)) {
                elections.append(
                    Election(
                        term: try reader.varint(), leader: try reader.varint(),
                        milliseconds: try reader.zigzag()))
            }
            for _ in 0..<(try reader.count()) { keys.append(try reader.blob()) }
            isDraining = try reader.bool()
            botReach = BotReach(rawValue: try reader.u8()) ?? .unknown
            isRefusingUpdates = try reader.bool()
            certificateDigest = try reader.blob()
            reason = String(decoding: try reader.blob(), as: UTF8.self)
            fault = NodeFault(rawValue: try reader.u8())
            certificateExpiry = try reader.bool() ? try reader.zigzag() : nil
            let state = BackupHealth.State(rawValue: try reader.u8()) ?? .unknown
            backup = BackupHealth(state, newest: try reader.bool() ? try reader.zigzag() : nil)
            (copiesOffSite, offSiteSeenAt) = (try reader.bool(), try reader.zigzag())
            isBotReachBrief = try reader.bool()
            // The status of release 0.6.0 ends here.
            if !reader.isAtEnd, try reader.bool() { upgradedAt = try reader.zigzag() }
        } catch {
            return nil
        }
    }
}
