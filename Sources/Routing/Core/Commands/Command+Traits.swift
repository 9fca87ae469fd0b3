import Wire

extension Command {
    /// The traits of the direct commands. A family declares its own.
    var traits: CommandTraits {
        typealias Traits = CommandTraits
        return switch self {
        case .family(let command): command.base.traits
        case .through(_, let command), .ifUnchanged(_, let command): command.traits.wrapped

        case .advance, .beginEpoch: Traits(.first, isIdempotent: true)
        // A raise is how a cluster reaches a level, so it is accepted below that level.
        case .raiseLevel(let level):
            Traits(
                max(level, .second), audit: (.raisedLevel, .cluster), isIdempotent: true,
                isForOperators: true)
        case .resetTime: Traits(.third, isIdempotent: true)

        case .update(let update): Traits(update.level, isIdempotent: true)
        case .clicks(let clicks) where clicks.haveTracking: Traits(.fourth, isIdempotent: true)
        case .clicks(let clicks):
            Traits(clicks.haveFingerprints ? .second : .first, isIdempotent: true)
        case .renewLeases(_, _, let leases):
            Traits(leases.reportTouches ? .eighth : leases.tellHiddenTimes ? .second : .first)
        case .closeConnections, .startSending: Traits(.first)
        case .finishSending(_, _, let result): Traits(result.level)
        case .forgetFiles: Traits(.second, isIdempotent: true)
        case .tellURL, .moveSignIn: Traits(.second)
        case .reportIntake(_, let report): Traits(report.level)
        case .resolveHours(_, let hours, let times):
            Traits(times.edition == nil ? hours.level : .fourth)

        case .send(let message): Traits(.fourth, by: message.author, on: .reply(message.session))
        case .reply(let id, let by, _): Traits(.first, by: by, on: .reply(id))
        case .claim(let id, let by, _), .transfer(let id, let by, _, _, _, _),
            .giveBack(let id, let by, _), .complete(let id, let by, _), .reopen(let id, let by, _):
            Traits(.first, by: by, on: .session(id))
        case .takeOver(let id, let by, _): Traits(.second, by: by, on: .session(id))
        case .signOut(let by, _), .setAway(let by, _), .resend(_, let by): Traits(.first, by: by)
        case .signIn(let by, _, _, _, let details): Traits(details?.level ?? .first, by: by)
        case .bar(_, _, let by, _, _), .addNote(_, let by, _), .addRemark(_, let by, _),
            .setTags(_, let by, _, _):
            Traits(.second, by: by)
        case .revise(_, let by, _, let revision, _), .reviseQueued(_, let by, let revision, _):
            Traits(revision.original == nil ? .second : .fourth, by: by)

        case .bootstrap: Traits(.first, audit: (.createdAgent, .agent(nil)))
        case .createAgent(let by, _, _, _, _, let key):
            Traits(key == nil ? .first : .third, by: by, audit: (.createdAgent, .agent(nil)))
        case .updateAgent(let id, let by, let change):
            Traits(
                change.level(by: by), by: by, audit: (.changedAgent, .agent(id)),
                on: .setting(Setting(.agent, of: id)))
        case .forceOffline(let id, let by):
            Traits(.second, by: by, audit: (.forcedOffline, .agent(id)))
        case .createToken(let by, _, _, _, _, _):
            Traits(.second, by: by, audit: (.createdToken, .token(nil)))
        case .revokeToken(let id, let by):
            Traits(.second, by: by, audit: (.revokedToken, .token(id)))

        case .createProject(let by, let settings):
            Traits(settings.level, by: by, audit: (.createdProject, .project(nil)))
        case .updateProject(let id, let by, let settings):
            Traits(
                settings.level, by: by, audit: (.changedProject, .project(id)),
                on: .setting(Setting(.project, of: id)))
        case .setMembers(let id, let by, let members, let successor):
            Traits(
                max(members.level, successor == nil ? .first : .second),
                by: by,
                audit: (.changedMembers, .project(id)), on: .setting(Setting(.members, of: id)))
        case .setDeskBook(let id, let by, let book):
            Traits(
                book.level, by: by, audit: (.changedDesk, .project(id)),
                on: .setting(Setting(.desk, of: id)))
        case .pointWebhook(let id, let point):
            Traits(
                point.ipAddress.isEmpty ? .second : .eighth, by: point.by,
                audit: (.changedWebhook, .project(id)))

        case .createPool(let by, _, let settings):
            Traits(settings.level, by: by, audit: (.createdPool, .pool(nil)))
        case .updatePool(let id, let by, let settings):
            Traits(
                settings.level, by: by, audit: (.changedPool, .pool(id)),
                on: .setting(Setting(.pool, of: id)))
        case .removePool(let id, let by):
            Traits(
                .second, by: by, audit: (.removedPool, .pool(id)),
                on: .setting(Setting(.pool, of: id)))

        case .createLink(let by, let settings):
            Traits(settings.routes ? .second : .first, by: by, audit: (.createdLink, .link(nil)))
        case .makeLink(let by, _, let terms):
            Traits(terms.level, by: by, audit: (.createdLink, .link(nil)))
        case .updateLink(let id, let by, let settings):
            Traits(
                settings.routes ? .second : .first, by: by, audit: (.changedLink, .link(id)),
                on: .setting(Setting(.link, of: id)))
        case .editLink(let id, let by, _, _, let terms):
            Traits(
                terms.level, by: by, audit: (.changedLink, .link(id)),
                on: .setting(Setting(.link, of: id)))
        }
    }
}

extension CommandTraits {
    /// The traits of a command inside `through` or `ifUnchanged`. Only a setting remains the
    /// target, so that a session's condition is not added twice.
    fileprivate var wrapped: CommandTraits {
        var traits = self
        traits.level = max(level, .second)
        switch target {
        case .setting, nil: break
        case .session, .reply: traits.target = nil
        }
        return traits
    }
}

extension AgentChange {
    fileprivate func level(by actor: AgentID?) -> FeatureLevel {
        handOver == nil && staying == nil && (actor != nil || passwordHash == nil)
            ? .first : .second
    }
}

extension [Member] {
    /// The lowest feature level that has these members.
    fileprivate var level: FeatureLevel {
        if contains(where: { $0.weight != Member.defaultWeight }) { return .seventh }
        if contains(where: { $0.permissions.contains(.broadcast) }) { return .fourth }
        return allSatisfy(\.tags.isEmpty) ? .first : .second
    }
}
