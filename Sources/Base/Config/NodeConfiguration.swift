import Crypto
import Raft
import Transport
import Wire

/// The settings of one node: a JSON file, checked whole before anything starts. An unknown key or a
/// bad value is a `ConfigurationError` with its path. See docs/reference/node-configuration.md.
public struct NodeConfiguration: Sendable {
    /// The cluster's name, 1 to 64 characters of `[A-Za-z0-9_-]`; the same on every node.
    public var cluster = Text("roundhouse")
    /// This node's number.
    public var node = NodeID(1)
    /// Where log.db, state.db and spool.db live.
    public var dataDirectory = "roundhouse-data"
    /// The manual's static site; nil: `../share/roundhouse/manual` from the program's directory.
    public var manualDirectory: String?
    /// The file with the cluster's key: 64 hexadecimal characters, readable by its owner alone.
    public var clusterKeyFile: String
    /// Where browsers and Telegram connect.
    public var publicListener: PublicListener
    /// Where operators' tools connect.
    public var operationsListen: HostPort
    /// Where other nodes connect; nil in a cluster of one.
    public var peerListen: HostPort?
    /// What protects the connections between nodes; nil only on loopback, and only when asked.
    public var peerTLS: TLSPeerContext.Files?
    /// Where to ask for the members, for a node that joins a cluster; empty for one that founds it.
    public var join: [HostPort] = []
    /// Every node of the cluster at its first start, this one included.
    public var members: [NodeID: HostPort]
    /// Whether a first start needs only a majority of `members`. A flag of `serve` and no setting,
    /// because it must not outlast that start.
    public var allowsMissingFounders = false
    /// The Bot API.
    public var telegram = TelegramSettings()
    /// Where events are posted to hooks.
    public var hooks = HookSettings()
    /// Whether the provider of company sign-in may be on this machine or in a private network.
    public var ssoAllowsPrivate = false
    /// Scheduled backups; nil if they are turned off.
    public var backup: BackupSettings?
    /// Addresses of reverse proxies whose `X-Forwarded-For` is believed.
    public var trustedProxies: [IPRange] = []
    /// Further proxies whose `X-Forwarded-For` is believed, but only for clicks. A plain tunnel
    /// passes on a forged header, which must not reach sign-ins or the audit log.
    public var clickProxies = ["127.0.0.0/8", "::1"].compactMap { IPRange($0) }
    /// How long the node keeps serving after SIGTERM while it reports that it is not ready.
    public var drainSeconds = 0
    /// Whether a node without peers replaces a damaged evicted session with a substitute.
    public var rebuildsDamagedSessions = false
    /// How much is logged.
    public var logLevel = LogLevel.info
    /// The first administrator, made once when there is no agent.
    public var bootstrap: Bootstrap?
    /// The highest feature level that the node applies: its release's, unless the file holds it
    /// back.
    public var newestLevel = FeatureLevel.newest
    /// Bounds.
    public var limits = NodeLimits()

    /// The public listener.
    public struct PublicListener: Sendable {
        /// Address and port.
        public var listen: HostPort
        /// How browsers reach this node, without a final slash; nil: the address as it is.
        public var url: String?
        /// PEM certificate chain; with `keyFile` the listener speaks HTTPS.
        public var certificateFile: String?
        /// PEM private key.
        public var keyFile: String?

        /// The base of links to this node.
        public var baseURL: String {
            if let url { return url }
            // Browsers cannot open a wildcard address.
            let authority = listen.isWildcard ? "127.0.0.1:\(listen.port)" : "\(listen)"
            return (certificateFile == nil ? "http" : "https") + "://\(authority)"
        }
    }
    /// The Bot API.
    public struct TelegramSettings: Sendable {
        /// Base URL, without a final slash.
        public var apiURL = "https://api.telegram.org"
        /// Whether that is Telegram's own server.
        package var isOfficial: Bool { apiURL == TelegramSettings().apiURL }
        /// The base of links that open a bot, without a final slash.
        public var linkURL = "https://t.me"
        /// A PEM file with authorities to trust beside the system's; nil: the system's only.
        public var caFile: String?
        /// A PEM file to upload with webhooks, for certificates that no node holds.
        public var webhookCertificateFile: String?
        /// How connections to the Bot API are made.
        public var proxy = ProxySetting.fromEnvironment
        /// The working directory of a Bot API server in `--local` mode, as this node sees it.
        public var filesDirectory: String?
        /// The same directory as that server sees it; nil: the same path.
        public var serverFilesDirectory: String?
    }
    /// The value of `telegram.proxy`.
    public enum ProxySetting: Sendable {
        /// Unset: `HTTPS_PROXY` and `NO_PROXY` decide.
        case fromEnvironment
        /// `"none"`.
        case direct
        /// A proxy URL.
        case through(ProxyURL)
    }
    /// Posting events to hooks.
    public struct HookSettings: Sendable {
        /// Whether hooks may be on this machine and in private networks; else managers could have
        /// a node ask what only it can reach.
        public var allowsPrivate = false
        /// Nil: direct connections, whatever `telegram.proxy` and the environment say.
        public var proxy: ProxyURL?
        /// A PEM file with authorities to trust beside the system's; nil: the system's only.
        public var caFile: String?
        /// The base URL of Meta's Conversions API, with its version.
        public var metaURL = "https://graph.facebook.com/v27.0"
        /// The operator's address for push services; nil: the node's public URL.
        public var pushContact: String?
    }
    /// The first administrator.
    public struct Bootstrap: Sendable {
        /// The login.
        public var login: Text
        /// A file whose first line is the password; nil: one is made and printed once.
        public var passwordFile: String?
    }
}

/// The bounds of a node, each with a name in the configuration under `limits`.
public struct NodeLimits: Sendable, Hashable {
    /// `connections`: open connections on the public listener.
    public var connections = 10_000
    /// `connectionsPerAddress`: those of one client address; nil: derived from `connections`.
    public var connectionsPerAddress: Int?
    /// The limit in force.
    package var connectionsOfOneAddress: Int {
        connectionsPerAddress ?? max(256, connections * 3 / 4)
    }
    /// `headBytes`: request line and headers.
    public var headBytes = 16 << 10
    /// `bodyBytes`: body of an API request.
    public var bodyBytes = 256 << 10
    /// `webhookBodyBytes`: body of a webhook.
    public var webhookBodyBytes = 1 << 20
    /// `requestSeconds`: from a request's first byte to its last.
    public var requestSeconds = 10
    /// `idleSeconds`: between two requests of one connection.
    public var idleSeconds = 75
    /// `writeSeconds`: a client may leave an answer unread this long.
    public var writeSeconds = 20
    /// `commandSeconds`: a request waits this long for the cluster, then gets 503.
    public var commandSeconds = 5
    /// `consoles`: console connections of one node.
    public var consoles = 2_000
    /// The most that can be set: the leases of all of them are renewed in one entry of the log.
    static let mostConsoles = 20_000
    /// `consolesPerAccount`: console connections of one account on one node.
    public var consolesPerAccount = 32
    /// The limit in force: one account never gets more than half of `consoles`, or two.
    package var consolesOfOneAccount: Int { min(consolesPerAccount, max(2, consoles / 2)) }
    /// `consoleQueueBytes`: unread bytes of one console before it is told to refresh.
    public var consoleQueueBytes = 1 << 20
    /// `stateRows`: rows waiting for state.db before ingress answers 503.
    public var stateRows = 200_000
    /// `signInsPerMinute`: failed sign-ins per login at one address; see `PasswordGate`.
    public var signInsPerMinute = 10
    /// `passwordChecks`: scrypt computations at a time (128 MiB each).
    public var passwordChecks = 2
    /// `passwordCost`: what a password's hash costs, as the power of two that is scrypt's N.
    public var passwordCost = 17
    /// `botConnections`: connections to the Bot API; nil derives them from the descriptor limit.
    public var botConnections: Int?
    /// `transferStallSeconds`: a file transfer with the Bot API may make no progress this long.
    public var transferStallSeconds = 30
    /// `trailingEntries`: so many entries stay in the log behind what every start needs.
    public var trailingEntries = 200_000
    /// `trailingMiB`: unless they are more than this.
    public var trailingMiB = 512
    /// `snapshotMiBPerSecond`: as fast a snapshot is sent.
    public var snapshotMiBPerSecond = 64
    /// `scrubMiBPerSecond`: as fast the rows of state.db are read through, once a day.
    public var scrubMiBPerSecond = 1
    /// `diskReserveMiB`: with less room another node leads, with half of it nothing new is taken.
    public var diskReserveMiB = 256
    /// `journalDays`: how far back the routing journal goes, for what-if.
    public var journalDays = 8
    /// `journalMiB`: with more it goes less far back.
    public var journalMiB = 1_024
    /// `erasureMinutes`: so long after a customer was erased the log is cut behind that.
    public var erasureMinutes = 60
    /// `evictionSeconds`: how long a completed session stays in memory; 0: while it can reopen.
    public var evictionSeconds = 0
    /// `clickSweepSeconds`: how often the leader looks for clicks that are too old.
    public var clickSweepSeconds = 3600
    /// `electionTimeoutMilliseconds`: the shortest election timeout.
    public var electionTimeoutMilliseconds = 150
    /// `clockJumpHours`: the longest downtime that a single node skips by its own clock alone.
    public var clockJumpHours = 168
    /// `clickDetailKiBPerDay`: click detail that one node stores for one client address.
    public var clickDetailKiBPerDay = 2_048
    /// The defaults.
    public init() {}

    /// How new passwords are hashed.
    package var scrypt: Scrypt { Scrypt(cost: 1 << UInt64(passwordCost)) }

    /// `diskReserveMiB` in bytes.
    package var diskReserveBytes: UInt64 { UInt64(diskReserveMiB) << 20 }
}

/// What is wrong with a configuration, where, and what would be right.
public struct ConfigurationError: Error, Hashable, CustomStringConvertible {
    /// The file, or what stands for it.
    public var file: String
    /// The JSON path, such as `$.public.listen`; empty when the file as a whole is wrong.
    public var path: String
    /// What is wrong and what would be right.
    public var detail: String

    package init(file: String, path: String, detail: String) {
        self.file = file
        self.path = path
        self.detail = detail
    }

    /// All of it in a line.
    public var description: String {
        path.isEmpty ? "\(file): \(detail)" : "\(file): \(path): \(detail)"
    }
}
