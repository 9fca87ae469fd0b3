import Wire

/// Declares the shape shared by identifiers: the log index at which the thing was created.
public protocol Identifier: RawRepresentable, ShardKey, Comparable, Sendable,
    CustomStringConvertible
where RawValue == Int64 {
    /// The identifier with this number.
    init(_ rawValue: Int64)
}

extension Identifier {
    /// Order of the numbers, which is the order of creation.
    @inlinable public static func < (a: Self, b: Self) -> Bool { a.rawValue < b.rawValue }
    /// The number.
    public var description: String { "\(rawValue)" }
    /// Its number.
    @inlinable public var shardBits: UInt64 { UInt64(bitPattern: rawValue) }
    /// See `numberHash`.
    @inlinable public func _rawHashValue(seed: Int) -> Int {
        numberHash(UInt64(bitPattern: rawValue), seed: seed)
    }
    /// Every number is an identifier.
    @inlinable public init(rawValue: Int64) { self.init(rawValue) }
}

/// A project: one bot with its routing rules.
public struct ProjectID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The project with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// An agent: a person with one account.
public struct AgentID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The agent with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A session: one conversation of one Telegram user with one project.
public struct SessionID: Identifier {
    /// The log index that opened it.
    public let rawValue: Int64
    /// The session with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
    /// Sessions that open one after the other share a shard, which is in the processor's cache.
    @inlinable public var shardBits: UInt64 { UInt64(bitPattern: rawValue) >> 8 }
}

/// A magic link.
public struct LinkID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The link with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A message to a customer, in the outbox.
public struct OutboxID: Identifier {
    /// The log index that queued it.
    public let rawValue: Int64
    /// The message with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A Telegram user or chat, in Telegram's own numbers.
public struct TelegramID: Identifier {
    /// Telegram's number.
    public let rawValue: Int64
    /// The user or chat with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A moment of log time: milliseconds since 1970 by the log's own clock (never a node's).
public struct LogTime: Hashable, Comparable, Sendable {
    /// Milliseconds since 1970-01-01T00:00Z.
    public var milliseconds: Int64
    /// The moment this many milliseconds after 1970.
    @inlinable public init(milliseconds: Int64) { self.milliseconds = milliseconds }
    /// Order in time.
    @inlinable public static func < (a: LogTime, b: LogTime) -> Bool {
        a.milliseconds < b.milliseconds
    }
    /// The moment this many milliseconds later.
    @inlinable public func adding(milliseconds more: Int64) -> LogTime {
        LogTime(milliseconds: milliseconds + more)
    }
}

/// An API token.
public struct APITokenID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The token with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension APITokenID: Coded {}

/// Identifies a broadcast.
public struct BroadcastID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The broadcast with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension BroadcastID: Coded {}

/// Identifies a conversion destination.
public struct ConversionDestinationID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The destination with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension ConversionDestinationID: Coded {}

/// Identifies a stored file.
public struct StoredFileID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The file with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension StoredFileID: Coded {}

/// A hook: an address outside that a project's events are posted to.
public struct HookID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The hook with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension HookID: Coded {}

/// A browser that receives Web Push notifications.
public struct PushDeviceID: Identifier, Coded {
    /// The log index that created it.
    public let rawValue: Int64
    /// The device with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A customer's private chat with a project's bot.
public struct Chat: ShardKey, Comparable, Sendable {
    /// Whose bot.
    public var project: ProjectID
    /// Which customer.
    public var user: TelegramID
    /// A chat of these parts.
    public init(project: ProjectID, user: TelegramID) {
        self.project = project
        self.user = user
    }
    /// The customer's number: the projects are few.
    @inlinable public var shardBits: UInt64 { user.shardBits }
    /// See `numberHash`.
    @inlinable public func _rawHashValue(seed: Int) -> Int {
        user._rawHashValue(seed: project._rawHashValue(seed: seed))
    }
    /// By project, then user.
    public static func < (a: Chat, b: Chat) -> Bool {
        a.project != b.project ? a.project < b.project : a.user < b.user
    }
}

/// The log index and log time of the entry that is being applied.
package struct Moment: Equatable, Sendable {
    /// The log index.
    package var index: Int64 = 0
    /// Log time.
    package var time = LogTime(milliseconds: 0)

    package init(index: Int64 = 0, time: LogTime = LogTime(milliseconds: 0)) {
        (self.index, self.time) = (index, time)
    }
}
