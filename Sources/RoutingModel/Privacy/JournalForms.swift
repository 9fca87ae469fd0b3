import Wire

extension Text {
    /// A number in place of a name: the same for the same name. It has 32 bits, so that it does not
    /// tell the name; empty stays empty.
    package var masked: Text {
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
    package var placeholder: Text {
        let parts = messageParts.count
        guard parts > 1 else { return parts == 0 ? "" : "x" }
        let points = OutboxMessage.codePointLimit * (parts - 1) + 1
        return Text(Array(repeating: UInt8(ascii: "x"), count: points))
    }

    /// A text where there is one.
    package var presence: Text { isEmpty ? "" : "x" }
}

extension [UInt8] {
    /// Another hash in place of one, of the same length as a SHA-256.
    package var maskedHash: [UInt8] {
        var digest = Digest64()
        digest.absorb(self)
        var writer = ByteWriter(capacity: 32)
        writer.u64(digest.value)
        writer.raw([UInt8](repeating: 0, count: Swift.max(0, count - 8)))
        return writer.bytes
    }
}

extension ProjectSettings {
    package var forJournal: ProjectSettings {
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
    package var forJournal: PoolSettings {
        var settings = self
        settings.name = name.masked
        return settings
    }
}

extension LinkSettings {
    package var forJournal: LinkSettings {
        var settings = self
        settings.code = code.maskedKeepingCase
        settings.name = ""
        return settings
    }
}

extension LinkTerms {
    package var forJournal: LinkTerms {
        let rules = rules.map {
            Rule(
                name: $0.name.presence, value: "", project: $0.project, pool: $0.pool,
                language: $0.language)
        }
        var terms = LinkTerms(rules: rules, addresses: addresses)
        terms.headStartSeconds = headStartSeconds
        return terms
    }
}

extension DeskBook {
    package var forJournal: DeskBook {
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
    package var forJournal: InboundUpdate {
        let kept: Content =
            switch content {
            // A text that was blocked opened nothing, and is told in a history alone.
            case .message where verdict?.action == .block: .unsupported(kind: "")
            case .message(let message): .message(message.forJournal(keepsID: reading != nil))
            case .blocked: content
            // A correction makes an answered session unanswered, or opens one.
            case .edit(let message) where message.isCorrection && verdict?.action != .block:
                .edit(message.forJournal(keepsID: reading != nil))
            // The data of a menu or rating button has only numbers.
            case .callback(let user, let data) where ButtonPress(data: data) != nil:
                .callback(user: user, data: ButtonPress(data: data)!.forJournal.data)
            case .staff(let message, let sender, false):
                .staff(message.staffForJournal, sender, isEdit: false)
            // They join a history, which no decision looks at, and count apart from messages.
            case .edit, .callback, .unsupported, .staff, .deletion: .unsupported(kind: "")
            }
        var update = InboundUpdate(project: project, updateID: updateID, content: kept)
        update.reading = reading?.forJournal
        if case .callback = kept { update.presser = presser?.forJournal }
        if case .message = kept { update.stop = stop }
        return update
    }
}

extension InboundMessage {
    /// The kind only shows whether the message can be an answer.
    fileprivate var staffForJournal: InboundMessage {
        var message = forJournal(keepsID: false)
        message.kind = AnswerRule.hasAnsweringContent(self) ? "text" : ""
        return message
    }

    /// In a menu, the ID shows whether the message was written after a question.
    fileprivate func forJournal(keepsID: Bool) -> InboundMessage {
        var payload = start
        if case .text = start { payload = .plain }
        if case .code(let code) = start {
            var kept = CodeStart(link: code.link)
            kept.clickHash = code.clickHash
            payload = .code(kept)
        }
        var message = InboundMessage(
            user: user, name: "", language: language, messageID: keepsID ? messageID : 0, kind: "",
            text: "", start: payload)
        if let target = commentTarget { (message.kind, message.extras.replyTo) = (kind, target) }
        // The parts of an album count as one towards the flood limit.
        message.extras.album = extras.album.masked
        // The flood limit counts a late message by its time of writing, and by its author.
        if let whole = extras.context {
            var context = MessageContext()
            (context.writtenAt, context.chatKind) = (whole.writtenAt, whole.chatKind)
            context.author = whole.author.map { Author(id: Int64($0.floodKey), name: "") }
            (context.addressing, context.originalAt) = (whole.addressing, whole.originalAt)
            message.extras.context = context
        }
        return message
    }
}

extension DeliveryResult {
    package var forJournal: DeliveryResult {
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

extension Session {
    package var forJournal: Session {
        var session = self
        session.name = ""
        session.username = ""
        if hasProfile { session.profile.values = [] }
        (session.packedOutcomes, session.packedAgents) = ([], [])
        // When it was says since when an answered session rests.
        session.last?.forgetAuthor()
        session.last?.messageID = 0
        session.last?.isForwarded = false
        (session.topic, session.lastKey, session.withheldThrough) = (0, nil, 0)
        (session.translatedThrough, session.replyLanguage, session.noteChangedIndex) = (0, nil, 0)
        (session.deletedMessages, session.packedUnshared) = (DeletedMessages(), [])
        (session.recentBotMessages, session.hasMessageUnseenByProgram) = (.init(), false)
        session.menuProgress = menuProgress?.forJournal
        (session.reportedClickAt, session.changedAt, session.suggestion) = (nil, nil, nil)
        if hasBroadcastMark { session.broadcastMark.receipt = nil }
        // What joins a history is in no journal.
        (session.flood, session.asides, session.moving) = (flood.forJournal, Flood(), nil)
        return session
    }

    /// Whether it has tags, a dedicated agent or a language for the customer's next session, or a
    /// question that they may answer.
    package func affectsNextSession(at time: LogTime) -> Bool {
        !profile.tags.isEmpty || !chosenLanguage.isEmpty || rating.request?.isOpen(at: time) == true
            || (chatKind == .group && !language.isEmpty) || profile.dedicatedAgent != nil
    }
}

extension OutboxMessage.Act {
    fileprivate var forJournal: OutboxMessage.Act {
        switch self {
        case .send, .sendFile: .send
        case .edit(let target), .editCaption(let target): .edit(target.forJournal)
        case .delete(let target): .delete(target.forJournal)
        }
    }
}

extension SentMessage {
    /// Without Telegram's number.
    package var forJournal: SentMessage {
        SentMessage(ordinal: ordinal, messageID: MessageNumber.forJournal(messageID), at: at)
    }
}

extension OutboxMessage {
    package var forJournal: OutboxMessage {
        var message = OutboxMessage(
            id: id, session: session, ordinal: ordinal, project: project, chat: chat, agent: agent,
            at: at, text: "x")
        message.attempts = attempts
        message.notBefore = notBefore
        message.feature = feature
        message.state =
            switch state {
            case .queued, .sending: state
            case .sent: .sent(messageID: 0)
            case .failed: .failed(reason: "")
            case .uncertain: .uncertain(reason: "")
            case .withdrawn: .withdrawn
            }
        message.act = act.forJournal
        (message.album, message.companions) = (album, companions)
        return message
    }
}

extension TelegramID {
    package static let firstAlias: Int64 = 1 << 60

    /// Whether it is neither a pseudonym nor an alias.
    public var isOfTelegram: Bool { (1..<Self.firstAlias).contains(rawValue) }
}

extension Menu.Destination {
    package var forJournal: Menu.Destination {
        Menu.Destination(
            pool: pool, language: language, whenClosed: whenClosed.masked,
            headStartSeconds: headStartSeconds)
    }
}

extension ButtonPress {
    /// The same press for the journal, whose menus have each step's hash as its ID.
    var forJournal: ButtonPress {
        guard feature == .menu, (4...5).contains(numbers.count) else { return self }
        let keys = numbers[2...].map { Menu.key(of: Text(String($0, radix: 16))) }
        return ButtonPress(feature, numbers[..<2] + keys)
    }
}
