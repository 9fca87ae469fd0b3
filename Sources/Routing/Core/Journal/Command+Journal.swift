import Wire

// What the routing journal keeps of commands: enough to repeat every decision, and no word that
// anybody wrote, no name and no secret.
extension Command {
    /// The command as the journal keeps it. What decides nothing becomes `advance`: its entry lets
    /// deadlines fire all the same.
    public var forJournal: Command {
        switch self {
        case .family(let command): command.base.forJournal
        case .advance, .renewLeases, .closeConnections, .setAway, .claim, .giveBack, .takeOver,
            .bar, .resolveHours, .complete, .reopen, .beginEpoch, .startSending, .resend,
            .raiseLevel, .resetTime, .forceOffline, .removePool, .setMembers:
            self
        case .bootstrap(let login, _, _):
            .bootstrap(login: login.masked, name: "", passwordHash: "")
        case .createAgent(let by, let login, _, _, let isAdmin, _):
            .createAgent(
                by: by, login: login.masked, name: "", passwordHash: "", isAdmin: isAdmin)
        case .updateAgent(let id, let by, let change):
            .updateAgent(id, by: by, change.forJournal)
        case .signIn(let id, let hash, let idle, let absolute, let details):
            .signIn(
                id, tokenHash: hash.maskedHash, idleMilliseconds: idle,
                absoluteMilliseconds: absolute, details: details?.forJournal)
        case .moveSignIn(let old, let new):
            .moveSignIn(from: old.maskedHash, to: new.maskedHash)
        case .signOut(let id, let hash): .signOut(id, tokenHash: hash.maskedHash)
        case .createProject(let by, let settings): .createProject(by: by, settings.forJournal)
        case .updateProject(let id, let by, let new): .updateProject(id, by: by, new.forJournal)
        case .createPool(let by, let project, let settings):
            .createPool(by: by, project, settings.forJournal)
        case .updatePool(let id, let by, let settings):
            .updatePool(id, by: by, settings.forJournal)
        case .createLink(let by, let settings): .createLink(by: by, settings.forJournal)
        case .updateLink(let id, let by, let settings):
            .updateLink(id, by: by, settings.forJournal)
        case .makeLink(let by, let settings, let terms):
            .makeLink(by: by, settings.forJournal, terms.forJournal)
        case .editLink(let id, let by, let version, let settings, let terms):
            .editLink(id, by: by, version: version, settings.forJournal, terms.forJournal)
        case .update(let update): .update(update.forJournal)
        case .reply(let id, let by, let text): .reply(id, by: by, text: text.placeholder)
        case .send(let message): message.forJournal
        case .revise(let id, let by, let target, let revision, let verdict):
            if verdict?.action != .block, let revision = revision.forJournal {
                .revise(id, by: by, target.forJournal, revision, nil)
            } else {
                .advance
            }
        case .reviseQueued(let id, let by, let revision, let verdict):
            if verdict?.action != .block, let revision = revision.forJournal {
                .reviseQueued(id, by: by, revision, nil)
            } else {
                .advance
            }
        case .transfer(let id, let by, let to, let version, let remark, let confirmed):
            // One that is too long was refused.
            remark.utf8.count > FieldLimits.remark
                ? .advance
                : .transfer(
                    id, by: by, to: to, version: version, remark: "", confirmed: confirmed)
        case .finishSending(let id, let epoch, let result):
            .finishSending(id, epoch: epoch, result.forJournal)
        case .setDeskBook(let id, let by, let book): .setDeskBook(id, by: by, book.forJournal)
        // Whose token it was decides nothing.
        case .through(_, let command): command.forJournal
        case .ifUnchanged(let since, let command):
            command.forJournal.mayBeConditional
                ? .ifUnchanged(since: since, command.forJournal) : .advance
        case .clicks, .forgetFiles, .createToken, .revokeToken, .addNote, .addRemark, .setTags,
            .tellURL, .pointWebhook, .reportIntake:
            .advance
        }
    }
}

extension AgentChange {
    fileprivate var forJournal: AgentChange {
        var change = self
        if name != nil { change.name = "" }
        if passwordHash != nil { change.passwordHash = "" }
        change.staying = staying?.maskedHash
        return change
    }
}
