import Wire

/// A person with one account, as the console shows it.
public struct Agent: Hashable, Sendable {
    /// The log index that created it.
    public let id: AgentID
    /// What is typed at sign-in.
    public package(set) var login: Text
    /// Display name.
    public package(set) var name: Text
    /// Encoded scrypt hash.
    public package(set) var passwordHash: Text
    /// Whether the agent administers the whole installation.
    public package(set) var isAdmin: Bool
    /// A deactivated agent is given nothing and can't sign in.
    public package(set) var isActive = true
    /// Open sessions over all projects; 0 is no limit.
    public package(set) var openLimit: UInt32 = Agent.defaultOpenLimit
    /// New sessions a minute over all projects; 0 is no limit.
    public package(set) var newPerMinute: UInt32 = Agent.defaultNewPerMinute
    /// Declared availability: the agent said that they take nothing now.
    public package(set) var isAway = false
    /// The last sign-in; nil before the first.
    public package(set) var lastSignIn: LogTime?
    /// When the last console connection went; nil while one lives, and before the first.
    public package(set) var offlineSince: LogTime?
    /// Since when they are online; nil while they are not, and before the second level.
    public package(set) var onlineSince: LogTime?
    /// How long they were online before that, in milliseconds.
    public package(set) var onlineMilliseconds: Int64 = 0
    /// The client networks of the latest sign-ins; empty before level 3.
    public package(set) var networks = KnownNetworks()
    /// A hash that look-alike logins share; nil for accounts from before level 3 and for the first.
    /// The proposing node computes it, so that `apply` does not depend on Unicode tables.
    package var loginKey: UInt64?
    /// Whether the holder of an API token may be able to sign in, because a token or another such
    /// account created the account, set its password or made it an administrator. From level 4 on.
    public package(set) var isTokenManaged = false
    /// A deleted account is inactive for good, and has no login or password.
    package var isDeleted = false

    package init(id: AgentID, login: Text, name: Text, passwordHash: Text, isAdmin: Bool) {
        (self.id, self.login, self.name, self.passwordHash) = (id, login, name, passwordHash)
        self.isAdmin = isAdmin
    }

    /// A deactivated account counts as archived.
    public var lifecycle: Lifecycle { isDeleted ? .deleted : isActive ? .active : .archived }

    /// Open sessions of a new account.
    public static let defaultOpenLimit: UInt32 = 20
    /// New sessions a minute of a new account.
    public static let defaultNewPerMinute: UInt32 = 6
}

/// A browser that signed in.
public struct SignIn: Hashable, Sendable {
    /// How often a node reports the sign-in of an open console as used (level 6).
    public static let reportMilliseconds: Int64 = 600_000

    /// The log index of the sign-in; unique for the agent.
    public let id: Int64
    /// Whose.
    public let agent: AgentID
    /// SHA-256 of the cookie.
    public let tokenHash: [UInt8]
    /// When.
    public let at: LogTime
    /// When it was last used, as far as the log knows.
    public package(set) var lastUsed: LogTime
    /// It ends after this long without use; an open console counts as use.
    public let idleMilliseconds: Int64
    /// It ends here in any case.
    public let endsAt: LogTime
    /// The browser or program; nil for a sign-in from before level 3.
    public package(set) var client: SignInClient?

    package init(
        id: Int64, agent: AgentID, tokenHash: [UInt8], at: LogTime, lastUsed: LogTime,
        idleMilliseconds: Int64, endsAt: LogTime, client: SignInClient? = nil
    ) {
        (self.id, self.agent, self.tokenHash, self.at) = (id, agent, tokenHash, at)
        (self.lastUsed, self.idleMilliseconds, self.endsAt) = (lastUsed, idleMilliseconds, endsAt)
        self.client = client
    }

    /// When it ends if nothing more happens.
    public var expires: LogTime {
        min(endsAt, lastUsed.adding(milliseconds: idleMilliseconds))
    }
}

/// The browser or program that signed in, for its owner's list of sign-ins.
public struct SignInClient: Hashable, Sendable {
    /// The `User-Agent` header.
    public let userAgent: Text
    /// The IP address at the time of the sign-in.
    public let address: Text

    /// The longest field.
    public static let maxBytes = 256

    /// A client of these parts.
    public init(userAgent: Text, address: Text) {
        self.userAgent = userAgent
        self.address = address
    }

    package var isWithinLimits: Bool {
        max(userAgent.utf8.count, address.utf8.count) <= Self.maxBytes
    }
}

extension SignInClient: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(userAgent)
        writer.put(address)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(userAgent: try reader.take(), address: try reader.take())
    }
}

extension Agent {
    /// How long the agent was online, up to a moment, in milliseconds.
    public func onlineMilliseconds(at time: LogTime) -> Int64 {
        guard let onlineSince else { return onlineMilliseconds }
        return onlineMilliseconds + max(0, time.milliseconds - onlineSince.milliseconds)
    }
}
