import Wire

/// A named pool: which members may be given the sessions of the links that name it.
public struct PoolID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The pool with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A pool's settings.
public struct PoolSettings: Hashable, Sendable {
    /// Name for people.
    public var name: Text
    /// Nobody but these; while none of them is active, everybody.
    public var only: MemberRule
    /// After a session has waited this long the whole project may have it; nil: never.
    public var untilMilliseconds: Int64?
    /// Whether agents can transfer sessions to it (level 7).
    public var acceptsTransfers: Bool
    /// Settings of these parts.
    public init(
        name: Text, only: MemberRule, untilMilliseconds: Int64? = nil,
        acceptsTransfers: Bool = false
    ) {
        self.acceptsTransfers = acceptsTransfers
        self.name = name
        self.only = only
        self.untilMilliseconds = untilMilliseconds
    }
}

/// A pool, as the console shows it.
public struct Pool: Hashable, Sendable {
    /// The log index that created it.
    public let id: PoolID
    /// Whose members it names.
    public let project: ProjectID
    /// Name and rule.
    public package(set) var settings: PoolSettings
    /// Whether a member that it names is active and may answer. While nobody is, it is as if the
    /// whole project were named.
    public package(set) var isManned = false

    package init(id: PoolID, project: ProjectID, settings: PoolSettings) {
        (self.id, self.project, self.settings) = (id, project, settings)
    }

    /// How many a project has at most: one bit each, and one for the project's own.
    package static let limit = 48
}

extension PoolID: Coded {}

extension PoolSettings: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(name)
        writer.put(only)
        writer.put(addition: acceptsTransfers, default: false)
        writer.put(untilMilliseconds)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.text(), only: try reader.take())
        acceptsTransfers = try reader.takeAddition(default: false)
        untilMilliseconds = try reader.take()
    }
}

extension Pool {
    package func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 64)
        writer.put(project)
        writer.put(settings)
        return writer.bytes
    }
    package init(id: PoolID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(id: id, project: try reader.take(), settings: try reader.take())
        try reader.expectEnd()
    }
}

extension PoolSettings {
    /// The lowest feature level that has these settings.
    package var level: FeatureLevel { acceptsTransfers ? .seventh : .second }

    /// What can't be as it is.
    package var refusal: Text? {
        if name.isEmpty || name.utf8.count > FieldLimits.name { return "name" }
        if only.isEmpty { return "only" }
        if let untilMilliseconds,
            !(0...ProjectSettings.longestSpan).contains(untilMilliseconds)
        {
            return "until"
        }
        return only.refusal
    }
}
