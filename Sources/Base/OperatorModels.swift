// The bodies that operators' commands and the operations listener exchange.

/// The body of `/status`.
package struct StatusView: Codable {
    package struct Member: Codable {
        package var id: UInt64
        package var match: UInt64
        package var lag: UInt64

        package init(id: UInt64, match: UInt64, lag: UInt64) {
            self.id = id
            self.match = match
            self.lag = lag
        }
    }
    /// How far a node's wall clock is ahead of the cluster's time.
    package struct Clock: Codable {
        package var node: UInt64
        package var skewMilliseconds: Int64

        package init(node: UInt64, skewMilliseconds: Int64) {
            self.node = node
            self.skewMilliseconds = skewMilliseconds
        }
    }
    /// The log index through which each derived file is complete.
    package struct Indexed: Codable {
        package var search: UInt64
        package var reports: UInt64
        package var journal: UInt64

        package init(search: UInt64, reports: UInt64, journal: UInt64) {
            self.search = search
            self.reports = reports
            self.journal = journal
        }
    }
    /// Who takes part, by the newest entry in this node's log that says so.
    package struct Membership: Codable {
        package var node: UInt64
        package var peer: String?
        package var isVoter: Bool
        package var isReachable: Bool
        /// The highest feature level that it applies, as far as the node asked can tell.
        package var newestLevel: UInt32?
        /// Whether it is a voter whose data directory does not count yet.
        package var isRejoining: Bool
        /// Absent if the member is unreachable.
        package var isReady: Bool?
        /// Why it is not ready.
        package var reason: String?
        /// Present only while a certificate needs to be renewed.
        package var certificateExpiresAt: String?

        package init(
            node: UInt64, peer: String? = nil, isVoter: Bool, isReachable: Bool,
            newestLevel: UInt32? = nil, isRejoining: Bool
        ) {
            self.node = node
            self.isRejoining = isRejoining
            self.peer = peer
            self.isVoter = isVoter
            self.isReachable = isReachable
            self.newestLevel = newestLevel
        }
    }
    package var cluster: String
    package var node: UInt64
    package var version: String
    package var role: String
    package var leader: UInt64?
    package var term: UInt64
    package var commit: UInt64
    package var applied: UInt64
    package var durable: UInt64
    package var last: UInt64
    /// Just before the first entry of the log.
    package var base: UInt64
    package var digest: String
    package var stateWritten: UInt64
    package var statePendingRows: Int
    package var spooledClicks: Int
    package var waitingRequests: Int
    package var consoles: Int
    package var connections: Int
    package var reachablePeers: [UInt64]
    package var members: [Member]
    package var membership: [Membership]
    package var isMembershipCommitted: Bool
    /// The lowest ID that a new member may have. Nil until the node knows the members.
    package var nextNode: UInt64?
    /// The room of the disk: ok, low or full.
    package var disk: String
    package var diskFreeBytes: UInt64?
    /// What is wrong with the disk, or with the rows on it.
    package var storageNotes: [String]
    package var ready: Bool
    package var reason: String?
    package var logTime: String
    package var publicURL: String
    /// The feature level in force, and the highest that this node applies.
    package var level: UInt32
    package var newestLevel: UInt32
    /// When the level rises by itself, which ends the time for a rollback. Nil unless every member
    /// is connected and supports a higher level.
    package var levelRisesAt: String?
    /// Up to which log index nothing erased is in this node's files, and up to where customers
    /// were erased.
    package var erasedThrough: Int64
    package var lastErasure: Int64
    package var electionTimeoutMilliseconds: Int64
    package var clocks: [Clock]
    package var logTimeSkewMilliseconds: Int64?
    package var clockNotes: [String]
    /// True if the node belongs to a rehearsal, and otherwise nil.
    package var isRehearsal: Bool?
    package var indexed = Indexed(search: 0, reports: 0, journal: 0)
    package var queuedLogLines = 0
    /// The whole cluster's backups. Nil in a rehearsal.
    package var backup: BackupHealth.View?
    /// This node's `ArchiveHealth`; nil unless it archives its log.
    package var archive: String?
    /// The earliest time from which this node's archive can restore any minute.
    package var restorableSince: String?

    package init(
        cluster: String, node: UInt64, version: String, role: String, leader: UInt64? = nil,
        term: UInt64, commit: UInt64, applied: UInt64, durable: UInt64, last: UInt64, base: UInt64,
        digest: String, stateWritten: UInt64, statePendingRows: Int, spooledClicks: Int,
        waitingRequests: Int, consoles: Int, connections: Int, reachablePeers: [UInt64],
        members: [Member], membership: [Membership], isMembershipCommitted: Bool,
        disk: String, diskFreeBytes: UInt64? = nil, storageNotes: [String],
        ready: Bool, reason: String? = nil, logTime: String, publicURL: String,
        level: UInt32, newestLevel: UInt32, erasedThrough: Int64, lastErasure: Int64,
        electionTimeoutMilliseconds: Int64, clocks: [Clock], logTimeSkewMilliseconds: Int64? = nil,
        clockNotes: [String]
    ) {
        self.cluster = cluster
        self.node = node
        self.version = version
        self.role = role
        self.leader = leader
        self.term = term
        self.commit = commit
        self.applied = applied
        self.durable = durable
        self.last = last
        self.base = base
        self.digest = digest
        self.stateWritten = stateWritten
        self.statePendingRows = statePendingRows
        self.spooledClicks = spooledClicks
        self.waitingRequests = waitingRequests
        self.consoles = consoles
        self.connections = connections
        self.reachablePeers = reachablePeers
        self.members = members
        self.membership = membership
        self.isMembershipCommitted = isMembershipCommitted
        self.disk = disk
        self.diskFreeBytes = diskFreeBytes
        self.storageNotes = storageNotes
        self.ready = ready
        self.reason = reason
        self.logTime = logTime
        self.publicURL = publicURL
        self.level = level
        self.newestLevel = newestLevel
        self.erasedThrough = erasedThrough
        self.lastErasure = lastErasure
        self.electionTimeoutMilliseconds = electionTimeoutMilliseconds
        self.clocks = clocks
        self.logTimeSkewMilliseconds = logTimeSkewMilliseconds
        self.clockNotes = clockNotes
    }
}

/// The body of `POST /members`.
package struct MembersRequest: Codable {
    /// A member and its peer address.
    package struct Addition: Codable {
        package var node: UInt64
        package var peer: String

        package init(node: UInt64, peer: String) {
            self.node = node
            self.peer = peer
        }
    }
    package var add: Addition?
    package var update: Addition?
    package var remove: UInt64?

    package init(add: Addition? = nil, update: Addition? = nil, remove: UInt64? = nil) {
        self.add = add
        self.update = update
        self.remove = remove
    }
}

/// The body of `POST /transfer`.
package struct TransferRequest: Codable {
    package var to: UInt64?

    package init(to: UInt64? = nil) {
        self.to = to
    }
}

/// The body of `POST /level`; without a level the highest that the node asked applies.
package struct LevelRequest: Codable {
    package var to: UInt32?

    package init(to: UInt32? = nil) {
        self.to = to
    }
}

/// The body of `POST /password`. The tool hashes: the password itself passes no wire.
package struct PasswordRequest: Codable {
    package var login: String
    package var passwordHash: String
    /// Whether the account's second factor is removed too.
    package var resetTwoFactor: Bool?

    package init(login: String, passwordHash: String, resetTwoFactor: Bool? = nil) {
        self.login = login
        self.passwordHash = passwordHash
        self.resetTwoFactor = resetTwoFactor
    }
}

/// What a finished `POST /password` says.
package struct PasswordAnswer: Codable {
    package var login: String
    package var isAdmin: Bool
    /// Whether the account still has a second factor.
    package var hasTwoFactor: Bool
    package var index: UInt64
    /// The logins that can use a password; absent if this account can.
    package var emergencyAdmins: [String]?

    package init(
        login: String, isAdmin: Bool, hasTwoFactor: Bool, index: UInt64, emergencyAdmins: [String]?
    ) {
        self.emergencyAdmins = emergencyAdmins
        self.login = login
        self.isAdmin = isAdmin
        self.hasTwoFactor = hasTwoFactor
        self.index = index
    }
}

/// What a finished `POST /level` says.
package struct LevelAnswer: Codable {
    package var level: UInt32
    package var index: UInt64

    package init(level: UInt32, index: UInt64) {
        self.level = level
        self.index = index
    }
}

/// The response to `POST /clock`.
package struct ClockAnswer: Codable {
    package var logTime: String
    package var index: UInt64

    package init(logTime: String, index: UInt64) {
        self.logTime = logTime
        self.index = index
    }
}

/// What a finished request says: which member it was about, or which one leads now.
package struct OperatorAnswer: Codable {
    package var node: UInt64
    package var index: UInt64

    package init(node: UInt64, index: UInt64) {
        self.node = node
        self.index = index
    }
}
