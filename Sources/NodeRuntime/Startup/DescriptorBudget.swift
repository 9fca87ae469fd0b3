import Base
import Glibc
import Peers

/// Divides the process's file descriptors, so that connections to one listener can't take those
/// that storage, peers and the other listeners need.
struct DescriptorBudget: Hashable {
    /// For the databases, snapshots, the event loop and the listening sockets.
    static let files = 64
    /// The lowest limit that leaves every listener a few connections.
    static let minimum = 96
    /// The most connections on the operations listener.
    static let maxOperations = 1024
    /// For dialled peers, hooks and the smaller Bot API pools, beside `limits.botConnections`.
    static let otherOutgoing = 256
    /// Without `limits.botConnections`: the connections for messages that are always allowed, that
    /// are set aside before the public listener's, and that are allowed at most.
    static let defaultBotConnections = (least: 16, reserved: 256, most: 8192)
    /// The highest `botPoolScale`, at which the smaller Bot API pools fit into `otherOutgoing`.
    static let maxBotPoolScale = 8
    /// The kernel's default ceiling; an unlimited hard limit is taken as this.
    private static let ceiling: rlim_t = 1 << 20

    /// The process's limit.
    let limit: Int
    /// Connections that the peer listener accepts at a time.
    let peers: Int
    /// Connections that the operations listener accepts at a time.
    let operations: Int
    /// Connections that the public listener accepts at a time.
    let publicConnections: Int
    /// Connections to the Bot API for the messages of all bots.
    let botConnections: Int
    /// The size of the smaller Bot API pools, as a multiple of one bot's limit.
    let botPoolScale: Int
    private let configured: Int

    /// The shares of `limit` descriptors.
    init(limit: Int, _ limits: NodeLimits) throws(ConfigurationError) {
        guard limit >= Self.minimum else {
            throw ConfigurationError(
                file: "RLIMIT_NOFILE", path: "",
                detail: "the file descriptor limit is \(limit) and a node needs at least "
                    + "\(Self.minimum); \(Self.advice(for: limits.connections))")
        }
        let spare = limit - Self.files
        self.limit = limit
        configured = limits.connections
        peers = min(max(spare / 8, 8), PeerLinks.maxAccepted)
        operations = min(max(spare / 16, 4), Self.maxOperations)
        let bot = Self.defaultBotConnections
        let outgoing = min(
            max(spare / 8, 8), (limits.botConnections ?? bot.reserved) + Self.otherOutgoing)
        publicConnections = min(limits.connections, spare - peers - operations - outgoing)
        let left = spare - peers - operations - publicConnections
        let other = min(left / 2, Self.otherOutgoing)
        botConnections = limits.botConnections ?? min(max(left - other, bot.least), bot.most)
        botPoolScale = max(1, Self.maxBotPoolScale * other / Self.otherOutgoing)
    }

    /// Raises the soft limit to the hard limit and returns the limit in force.
    static func raiseLimit() -> Int {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var current = rlimit()
        getrlimit(resource, &current)
        var raised = rlimit(rlim_cur: min(current.rlim_max, ceiling), rlim_max: current.rlim_max)
        if raised.rlim_cur > current.rlim_cur, setrlimit(resource, &raised) == 0 {
            current = raised
        }
        return Int(min(current.rlim_cur, ceiling))
    }

    /// Says why the public listener accepts less than `limits.connections`; nil if it doesn't.
    var shortage: String? {
        guard publicConnections < configured else { return nil }
        return "the file descriptor limit of \(limit) allows \(publicConnections) public "
            + "connections instead of the \(configured) of limits.connections; "
            + Self.advice(for: configured)
    }

    private static func advice(for connections: Int) -> String {
        let enough = max(65_536, connections + 4096)
        return "raise the hard limit (systemd: LimitNOFILE=\(enough))"
    }
}
