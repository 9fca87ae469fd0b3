import Base
import Crypto
import NodeRuntime
import Raft
import Transport

/// The membership that `restore` and `recover` write: one node, which may be on another host than
/// before.
struct SoleMember {
    let configuration: Configuration
    private let id: NodeID
    private let address: HostPort?

    /// The node of these settings, as the successor of `members`.
    init(_ settings: NodeConfiguration, after members: Configuration) {
        let id = settings.node
        let stored = members.address(of: id).flatMap {
            HostPort(String(decoding: $0, as: UTF8.self))
        }
        let listed = settings.members[id]
        var known = members.hasUpdatedAddress(id) ? [stored, listed] : [listed, stored]
        // A node with a new ID has no known address, but its certificate names its host.
        if let listen = settings.peerListen, listen.isWildcard, let tls = settings.peerTLS,
            let host = (try? Certificate.read(tls.certificate))?.first?.hosts.first
        {
            known.append(HostPort("\(host.contains(":") ? "[\(host)]" : host):\(listen.port)"))
        }
        // The nodes that join a rehearsal must not dial the production node that it copies.
        if RehearsalMark.exists(in: settings.dataDirectory) { known = [] }
        let address = Self.choose(among: known.compactMap(\.self), listen: settings.peerListen)
        configuration = Configuration(
            voters: [id],
            addresses: address.map { [.init(id: id, bytes: Array("\($0)".utf8))] } ?? [],
            highestUsed: members.highestUsed)
        (self.id, self.address) = (id, address)
    }

    /// The first known address that leads to the listener, or else the listener's own.
    private static func choose(among known: [HostPort], listen: HostPort?) -> HostPort? {
        guard let listen else { return known.first }
        // Other nodes cannot dial a wildcard, which says nothing about the host.
        if listen.isWildcard { return known.first { $0.port == listen.port } ?? known.first }
        // A name that does not resolve matches only itself.
        let own = Set((try? listen.resolve()) ?? [])
        return known.first { $0 == listen || !own.isDisjoint(with: (try? $0.resolve()) ?? []) }
            ?? listen
    }

    /// What the operator does next in a rehearsal.
    var rehearsalSteps: String {
        """
        Start this node, and leave production's nodes as they are. Any further nodes of the
        rehearsal need empty data directories and IDs above \(configuration.highestUsed).
        """
    }

    /// What the operator does next.
    var nextSteps: String {
        """
        Start this node, then join the others as new nodes, with empty data directories and
        IDs above \(configuration.highestUsed).
        The node's peer address is \(address?.description ?? "not set"). To change it, run
        `roundhouse members update \(id) ADDRESS`.
        """
    }
}
