import Wire

/// What happened to an agent's message, as far as its session's wait and preview depend on it.
struct ReplyChange: Sendable {
    enum Kind: Sendable {
        /// It failed, or may not have arrived.
        case undelivered
        /// It was withdrawn before it was sent, or deleted afterwards.
        case removed
        /// It was withdrawn after it had failed.
        case givenUp
        /// It was in doubt, and has arrived after all.
        case confirmed
        /// Its text is now that of `message`.
        case edited
    }
    var kind: Kind
    /// The message, or the edit or deletion of it.
    var message: OutboxMessage
    /// Whether an undelivered message may have arrived.
    private(set) var isInDoubt = false

    /// The history ordinal and the time of the message concerned.
    var subject: (ordinal: Int64, at: LogTime) {
        message.act.target.map { ($0.ordinal, $0.at) } ?? (message.ordinal, message.at)
    }

    /// The change when a message takes a new state; nil if its session is not affected.
    init?(_ message: OutboxMessage, becoming state: DeliveryState) {
        guard message.agent != .automatic else { return nil }
        self.message = message
        if let target = message.act.target {
            guard case .sent = state else { return nil }
            kind = message.act == .delete(target) ? .removed : .edited
            return
        }
        switch (state, message.state.isStuck) {
        case (.failed, false): kind = .undelivered
        case (.uncertain, false): (kind, isInDoubt) = (.undelivered, true)
        case (.withdrawn, false): kind = .removed
        case (.withdrawn, true): kind = .givenUp
        case (.sent, true): kind = .confirmed
        case (.failed, true), (.uncertain, true), (.sent, false), (.queued, _), (.sending, _):
            return nil
        }
    }
}

extension RoutingState {
    /// The `kind` of a preview whose message was deleted or withdrawn.
    static let deletedKind: Text = "deleted"

    /// An agent's message, written at a moment, ends the wait of an unanswered session.
    mutating func endWait(_ session: inout Session, by agent: AgentID, writtenAt: LogTime) {
        guard level.has(.standingAnswers), !session.isAnswered else { return }
        judgeAnswer(&session, by: agent)
        session.answer = StandingAnswer(at: writtenAt, messages: 0, unread: session.unread)
        session.editedAt = nil
    }

    /// An agent repeats a message. That is an answer, whatever the customer wrote meanwhile.
    mutating func noteResending(_ message: OutboxMessage, by agent: AgentID) {
        guard level.has(.standingAnswers), message.agent != .automatic, message.act.target == nil,
            var session = sessions[message.session]
        else { return }
        // What the customer has written to the bot since then is not the agent's to answer.
        if level.has(.resendKeepsBotSession), session.state == .bot, session.last?.from != .agent {
            return
        }
        if !session.isAnswered, session.last?.from == .customer {
            session.last = Session.Preview(
                of: message.text, kind: message.file?.kind.word ?? "text", at: now.time,
                from: .agent, level: level)
            session.lastKey = message.ordinal
        }
        countAgain(message, by: agent, in: &session)
        didSendReply(message, in: &session)
        store(session)
    }

    /// Updates the sessions whose replies changed in this entry. It runs after the command, which
    /// may also have found that the customer is unreachable.
    mutating func followReplies() {
        for change in draft.replyChanges {
            guard var session = sessions[change.message.session], !isForgotten(session) else {
                continue
            }
            let before = session
            showInPreview(change, of: &session)
            let isOfAnswer = session.answer.map { $0.at <= change.subject.at } ?? false
            switch change.kind {
            case .undelivered, .removed:
                if isOfAnswer { discount(in: &session) }
                if !change.isInDoubt { didLoseReply(change.subject.ordinal, in: &session) }
            case .confirmed:
                if isOfAnswer { countAgain(change.message, by: change.message.agent, in: &session) }
                didSendReply(change.message, in: &session)
            case .givenUp, .edited: break
            }
            followUndelivered(change, in: &session)
            if session != before { store(session) }
        }
        draft.replyChanges.removeAll(keepingCapacity: true)
    }

    private func showInPreview(_ change: ReplyChange, of session: inout Session) {
        switch change.kind {
        case .undelivered, .confirmed: break
        case .removed, .givenUp:
            showReply(change.subject, as: "", kind: Self.deletedKind, in: &session)
        case .edited: showReply(change.subject, as: change.message.text, in: &session)
        }
    }

    /// Gives the preview a reply's new text, if it shows that reply.
    func showReply(
        _ reply: (ordinal: Int64, at: LogTime), as text: Text, kind: Text? = nil,
        in session: inout Session
    ) {
        // A preview from before level 4 has no key.
        guard level.has(.previewUpdates), let last = session.last, last.from == .agent,
            session.lastKey.map({ $0 == reply.ordinal }) ?? (last.at == reply.at)
        else { return }
        session.last = Session.Preview(
            of: text, kind: kind ?? last.kind, at: last.at, from: .agent, level: level)
        session.last?.messageID = last.messageID
    }

    /// Gives the preview a customer's edited message, if it shows that message or a reply.
    func showEdit(_ message: InboundMessage, _ verdict: Verdict?, in session: inout Session) {
        let last = session.last
        let isShown =
            last?.from == .customer && (session.lastKey ?? message.messageID) == message.messageID
        guard isShown || last?.from != .customer else { return }
        session.last = Session.Preview(
            of: message, verdict, at: isShown ? last!.at : now.time, level: level)
        session.lastKey = message.messageID
        // Telegram can deliver an edit after the program has deleted its message.
        if session.deletedMessages.contains(message.messageID) {
            session.withholdPreview(of: message.messageID)
        }
    }

    /// An earlier message answers the session after all, and the auto-complete timer starts.
    mutating func restoreAnswer(in session: inout Session) {
        let slot = roomSlots[session.project]!
        // An earlier message is not the answer of the colleague who was asked for.
        let goesOn = session.awaitsPerson && level.has(.unifiedReassignment)
        markAnswered(&session, in: slot, endsWait: !goesOn)
        session.restsFrom = now.time
        rest(session, in: slot)
    }

    /// The customer has none of the answer, so their wait resumes and a snooze ends.
    mutating func loseAnswer(in session: inout Session, unread: UInt32) {
        markUnanswered(&session, unread: unread, in: roomSlots[session.project]!)
        wakeForCustomer(&session, by: .lostAnswer)
    }

    private mutating func discount(in session: inout Session) {
        guard let answer = session.answer, answer.messages > 0 else { return }
        session.answer?.messages -= 1
        // Nobody can answer a customer who has blocked the bot.
        guard answer.messages == 1, session.isAnswered, !session.isOutOfReach else { return }
        loseAnswer(in: &session, unread: answer.unread)
    }

    private mutating func countAgain(
        _ message: OutboxMessage, by agent: AgentID, in session: inout Session
    ) {
        if !session.isAnswered {
            endWait(
                &session, by: agent, writtenAt: min(message.at, session.answer?.at ?? message.at))
            restoreAnswer(in: &session)
        }
        if let answer = session.answer, answer.at <= message.at { session.answer?.messages &+= 1 }
    }
}
