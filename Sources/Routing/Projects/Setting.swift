import Wire

/// Something configured that one command replaces as a whole. Its *version* is the log index of
/// its last change: that of the command that made it, until somebody changes it.
public struct Setting: Hashable, Comparable, Sendable {
    /// The sorts of them.
    public enum Kind: UInt8, Sendable, CaseIterable {
        /// A project's rules, hours and timers.
        case project = 1
        /// A project's ordered list of members.
        case members = 2
        /// What a project's desk says and files by.
        case desk = 3
        /// What a project does not want said.
        case moderation = 4
        /// A named pool.
        case pool = 5
        /// A magic link.
        case link = 6
        /// An agent's account.
        case agent = 7
        /// An address that events are posted to.
        case hook = 8
        /// A project's menu: its draft, and what is published.
        case menu = 12
        /// The fields and tags of a project's customers.
        case customerSchema = 16
        /// A saved filter of customers.
        case segment = 17
        /// A broadcast.
        case broadcast = 22
        /// A project's outcome types.
        case outcomeTypes = 18
        /// A platform that conversions are sent to.
        case conversionDestination = 21
        /// A project's translation service and budget.
        case translation = 23
    }
    /// Which sort.
    public let kind: Kind
    /// The number of the project, pool, link, agent or hook.
    public let number: Int64

    /// A setting of a sort.
    public init(_ kind: Kind, of id: some Identifier) {
        self.kind = kind
        number = id.rawValue
    }
    private init(_ kind: Kind, number: Int64) {
        self.kind = kind
        self.number = number
    }

    /// The setting of a row's key.
    init(major: Int64, minor: Int64) throws(WireError) {
        guard let kind = UInt8(exactly: minor).flatMap(Kind.init) else {
            throw WireError(.unknownTag(UInt64(bitPattern: minor)), offset: 0)
        }
        self.init(kind, number: major)
    }

    /// By number, then sort, as their rows.
    public static func < (a: Setting, b: Setting) -> Bool {
        a.number != b.number ? a.number < b.number : a.kind.rawValue < b.kind.rawValue
    }
}

extension Command {
    /// The command without the condition that it has.
    var unconditional: Command {
        if case .ifUnchanged(_, let command) = self { command } else { asSeen?.action ?? self }
    }

    /// Whether a version can be asked for before it: once, and inside a token's.
    var mayBeConditional: Bool {
        switch self {
        case .through, .ifUnchanged: false
        default: setting != nil || answered != nil
        }
    }

    /// What has nothing with a version, and what has a condition already, is not read.
    init(ifUnchangedFrom r: inout ByteReader) throws(WireError) {
        let since: UInt64 = try r.take()
        let refusal = WireError(.badValue("command with a condition"), offset: r.offset)
        // Looked at before it is read: nothing nests deeper than once.
        var ahead = r
        let tag = try ahead.u8()
        guard tag != CommandTag.ifUnchanged.rawValue, tag != CommandTag.through.rawValue else {
            throw refusal
        }
        let command = try Command(from: &r)
        guard command.mayBeConditional else { throw refusal }
        self = .ifUnchanged(since: since, command)
    }
}

extension RoutingState {
    /// The log index of a setting's last change. Counted from the second feature level on; before
    /// it nobody may rely on one.
    public func version(of setting: Setting) -> UInt64? {
        guard level >= .second else { return nil }
        return UInt64(clamping: settingVersions[setting] ?? setting.number)
    }

    /// Who changed a setting last, and when; nil: the audit log has no line of it, or no longer.
    public func lastChange(of setting: Setting) -> (by: AgentID?, at: LogTime)? {
        version(of: setting).flatMap { trail.change(at: Int64(clamping: $0)) }
    }

    /// Does a command on a setting, or on a session that it would claim, that is still as its
    /// sender saw it.
    mutating func perform(_ command: Command, ifUnchangedSince seen: UInt64) -> Outcome {
        if let (id, agent) = command.answered {
            if let session = visible(id, to: agent), let conflict = conflict(session, seen),
                claimRefusal(session, by: agent, at: now.time) == nil
            {
                return .refused(conflict)
            }
            return perform(command)
        }
        guard command.mayBeConditional, let setting = command.setting,
            let version = version(of: setting)
        else { return .refused(.invalid("condition")) }
        guard version == seen else {
            return .refused(.versionConflict(owner: nil, version: version))
        }
        return perform(command)
    }

    /// A command was done: its setting is of this entry, also if it says what was there. The
    /// routing journal, which keeps no names, must come to the same versions.
    mutating func noteChange(by command: Command) {
        guard let setting = command.setting else { return }
        let isGone =
            switch setting.kind {
            case .pool: pool(PoolID(setting.number)) == nil
            case .hook: hook(HookID(setting.number)) == nil
            case .conversionDestination:
                conversionDestination(ConversionDestinationID(setting.number)) == nil
            case .segment: records.segments[SegmentID(setting.number)] == nil
            case .broadcast: broadcast(BroadcastID(setting.number)) == nil
            default: false  // Nothing else is ever removed.
            }
        settingVersions[setting] = isGone ? nil : now.index
        draft.applied.write(
            .settingVersion, setting.number, Int64(setting.kind.rawValue),
            as: isGone ? nil : now.index.encodedAlone())
    }
}
