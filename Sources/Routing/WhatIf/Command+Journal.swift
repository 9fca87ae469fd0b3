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
            .tellURL,
            .pointWebhook, .setModeration, .refuseReply, .reportIntake:
            .advance
        }
    }
}

extension Text {
    /// A number in place of a name: the same for the same name. It has 32 bits, so that it does not
    /// tell the name; empty stays empty.
    var masked: Text {
        guard !isEmpty else { return self }
        var digest = Digest64()
        digest.absorb(utf8)
        return Text(String((digest.value ^ digest.value >> 32) & 0xffff_ffff, radix: 16))
    }

    /// A mask for names that `apply` also compares without case: two masks differ only in case if
    /// the names do. The letters after the number spell the bits of the exact name's digest.
    var maskedKeepingCase: Text {
        guard !isEmpty else { return self }
        var digest = Digest64()
        digest.absorb(utf8)
        let letters = (0..<32).map { UInt8(ascii: digest.value >> $0 & 1 == 0 ? "x" : "X") }
        return Text(lowercased.masked.utf8 + letters)
    }

    /// A text that is sent in as many messages.
    var placeholder: Text {
        let parts = messageParts.count
        guard parts > 1 else { return parts == 0 ? "" : "x" }
        let points = OutboxMessage.codePointLimit * (parts - 1) + 1
        return Text(Array(repeating: UInt8(ascii: "x"), count: points))
    }

    /// A text where there is one.
    var presence: Text { isEmpty ? "" : "x" }
}

extension [UInt8] {
    /// Another hash in place of one, of the same length as a SHA-256.
    var maskedHash: [UInt8] {
        var digest = Digest64()
        digest.absorb(self)
        var writer = ByteWriter(capacity: 32)
        writer.u64(digest.value)
        writer.raw([UInt8](repeating: 0, count: Swift.max(0, count - 8)))
        return writer.bytes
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

extension ProjectSettings {
    var forJournal: ProjectSettings {
        var settings = self
        settings.name = name.presence
        settings.botUsername = botUsername.maskedKeepingCase
        settings.sealedToken = []
        settings.sealedSecret = []
        for field in Self.fields { field.redact(&settings) }
        return settings
    }
}

extension PoolSettings {
    var forJournal: PoolSettings {
        PoolSettings(name: name.masked, only: only, untilMilliseconds: untilMilliseconds)
    }
}

extension LinkSettings {
    var forJournal: LinkSettings {
        var settings = self
        settings.code = code.maskedKeepingCase
        settings.name = ""
        return settings
    }
}

extension LinkTerms {
    var forJournal: LinkTerms {
        let rules = rules.map {
            Rule(
                name: $0.name.presence, value: "", project: $0.project, pool: $0.pool,
                language: $0.language)
        }
        return LinkTerms(rules: rules, addresses: addresses)
    }
}

extension DeskBook {
    var forJournal: DeskBook {
        var book = DeskBook()
        for message in AutomaticMessage.allCases {
            book[message] = self[message].map(\.automaticPresence)
        }
        return book
    }
}

extension Text {
    /// An automatic text where there is one; one that says nothing while the expected wait is
    /// unknown still does so.
    fileprivate var automaticPresence: Text {
        if messageParts.isEmpty { return "" }
        return withoutLines(of: "minutes").messageParts.isEmpty ? "{minutes}" : "x"
    }
}

extension InboundUpdate {
    var forJournal: InboundUpdate {
        let kept: Content =
            switch content {
            // A text that was blocked opened nothing, and is told in a history alone.
            case .message where verdict?.action == .block: .unsupported(kind: "")
            case .message(let message): .message(message.forJournal(keepsID: reading != nil))
            case .blocked: content
            // A correction makes an answered session unanswered.
            case .edit(let message) where message.isCorrection && verdict?.action != .block:
                .edit(
                    InboundMessage(user: message.user, name: "", messageID: 0, kind: "", text: ""))
            // The data of a menu or rating button has only numbers.
            case .callback(let user, let data) where ButtonPress(data: data) != nil:
                .callback(user: user, data: ButtonPress(data: data)!.forJournal.data)
            // They join a history, which no decision looks at, and count apart from messages.
            case .edit, .callback, .unsupported: .unsupported(kind: "")
            }
        var update = InboundUpdate(project: project, updateID: updateID, content: kept)
        update.reading = reading?.forJournal
        if case .callback = kept { update.presser = presser?.forJournal }
        return update
    }
}

extension InboundMessage {
    /// In a menu, the ID shows whether the message was written after a question.
    fileprivate func forJournal(keepsID: Bool) -> InboundMessage {
        var payload = start
        if case .text = start { payload = .plain }
        if case .code(let code) = start { payload = .code(CodeStart(link: code.link)) }
        var message = InboundMessage(
            user: user, name: "", language: language, messageID: keepsID ? messageID : 0, kind: "",
            text: "", start: payload)
        if let target = commentTarget { (message.kind, message.extras.replyTo) = (kind, target) }
        // The parts of an album count as one towards the flood limit.
        message.extras.album = extras.album.masked
        // The flood limit counts a late message by its time of writing.
        if let writtenAt = extras.context?.writtenAt {
            var context = MessageContext()
            context.writtenAt = writtenAt
            message.extras.context = context
        }
        return message
    }
}

extension DeliveryResult {
    fileprivate var forJournal: DeliveryResult {
        switch self {
        // A replay recognises a comment on a rating and a menu's answer by the ID of the prompt.
        case .sent: self
        case .sentFile(let id, _): .sent(messageID: id)
        case .sentAlbum: .sent(messageID: 0)
        case .failed(_, let why): .failed(reason: "", unreachable: why)
        case .retry(let notBefore, _): .retry(notBefore: notBefore, reason: "")
        case .uncertain: .uncertain(reason: "")
        }
    }
}
