import Wire

extension Command {
    /// The command without the condition that it has.
    var unconditional: Command {
        if case .ifUnchanged(_, let command) = self {
            command
        } else {
            of(SeenCommand.self)?.action ?? self
        }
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
        guard level.has(.settingVersions) else { return nil }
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
            setting.kind == .pool ? pool(PoolID(setting.number)) == nil : isRemoved(setting)
        settingVersions[setting] = isGone ? nil : now.index
        draft.applied.write(
            .settingVersion, setting.number, Int64(setting.kind.rawValue),
            as: isGone ? nil : now.index.encodedAlone())
    }
}
