import Wire

// A broadcast's messages in the outbox. Each is one automatic message in its customer's latest
// session, and nobody can repeat it.
extension RoutingState {
    /// How many of a broadcast's messages are queued or being sent.
    public func pendingCount(of id: BroadcastID) -> Int { outgoing.count(of: id) }

    /// Those messages, oldest first.
    public func pendingMessages(of id: BroadcastID) -> [OutboxMessage] { outgoing.messages(of: id) }

    /// Whether a customer has unsubscribed or is blocked by the team.
    public func isExcludedFromBroadcasts(_ user: TelegramID, of project: ProjectID) -> Bool {
        isUnsubscribed(user, of: project) || isBarred(user, of: project)
    }

    mutating func queueBroadcast(
        _ id: BroadcastID, from: TelegramID, _ users: [TelegramID],
        _ excerpts: [EvictedSession] = [], readAt index: Int64 = 0
    ) -> Outcome {
        guard let broadcast = broadcast(id) else { return .refused(.notFound) }
        guard broadcast.state == .sending, broadcast.progress.next == from,
            pendingCount(of: id) < Broadcast.Limits.pending
        else { return .refused(.wrongState) }
        guard let first = users.first, let last = users.last, first >= from, last.isOfTelegram,
            users.count <= Broadcast.Limits.batch, zip(users, users.dropFirst()).allSatisfy(<)
        else { return .refused(.invalid("customers")) }
        let current = hasEvictedAgain(after: index) ? [] : excerpts.map(\.id)
        guard evictedRecipients(users, of: broadcast.project).allSatisfy(current.contains) else {
            return .refused(.wrongState)
        }
        var queued: Int64 = 0
        for user in users {
            if queue(broadcast, to: user, isTrial: false, excerpts) != nil {
                queued += 1
            } else {
                list(user, as: .skipped, in: id)
            }
        }
        changeProgress(of: id) {
            $0.next = TelegramID(last.rawValue + 1)
            $0.report.skipped += Int64(users.count) - queued
        }
        return .done(id: queued)
    }

    mutating func sendTrial(of id: BroadcastID, by: AgentID?, to user: TelegramID) -> Outcome {
        if let refusal = refusal(of: id, by: by, unless: [.draft, .scheduled, .sending, .paused]) {
            return .refused(refusal)
        }
        let broadcast = broadcast(id)!
        if let refusal = refusalToSend(in: broadcast.project) { return .refused(refusal) }
        guard let session = queue(broadcast, to: user, isTrial: true) else {
            return .refused(.invalid("telegramId"))
        }
        return .done(id: session.rawValue)
    }

    /// The text of a broadcast for a customer. Below level 6, it is cut if it is too long.
    func text(of broadcast: Broadcast, for session: Session) -> FormattedText {
        let own = broadcast.content.text.formatted(for: session.spokenLanguage)
        if level.has(.broadcastNameShortening) {
            let isCaption = broadcast.content.file != nil
            let whole = fitted(own, to: isCaption ? Menu.Limits.caption : Menu.Limits.text, session)
            return whole.messageParts.isEmpty
                ? FormattedText(isCaption ? "" : Self.blankPrompt) : whole
        }
        let first = automatic(own, for: session).first
        guard broadcast.content.file != nil else { return first ?? FormattedText(Self.blankPrompt) }
        let caption = first ?? FormattedText("")
        let starts = caption.text.utf8.indices.filter { caption.text.utf8[$0] & 0xc0 != 0x80 }
        guard starts.count > Menu.Limits.caption else { return caption }
        return caption.characterPrefix(bytes: starts[Menu.Limits.caption])
    }

    /// Fills in a text with the customer's whole name, its first word or no name, whichever fits.
    /// Part of a field's value would be a wrong code or amount, so a text that is still too long
    /// stays whole. Telegram refuses it, and the report counts the failure.
    private func fitted(_ text: FormattedText, to limit: Int, _ session: Session) -> FormattedText {
        var (named, result) = (session, filled(text, for: session))
        let firstWord = Text(Array(session.name.utf8.prefix { $0 != UInt8(ascii: " ") }))
        for name in [firstWord, ""] {
            guard result.text.utf8.count(where: { $0 & 0xc0 != 0x80 }) > limit else { break }
            named.name = name
            result = filled(text, for: named)
        }
        return result
    }

    /// Returns the session that has the message, or nil if the customer is skipped.
    private mutating func queue(
        _ broadcast: Broadcast, to user: TelegramID, isTrial: Bool,
        _ excerpts: [EvictedSession] = []
    ) -> SessionID? {
        let chat = Chat(project: broadcast.project, user: user)
        if level.has(.connectedChats), user.isOfConnectedChat { return nil }
        guard user.isOfTelegram, !isExcludedFromBroadcasts(user, of: chat.project),
            !outgoing.isFull(chat), let id = latestSession(project: chat.project, user: user)
        else { return nil }
        guard var session = sessions[id] else {
            guard var excerpt = excerpts.first(where: { $0.id == id })?.session,
                excerpt.chat == chat, !becameUnreachable(chat)
            else { return nil }
            excerpt.historyCount = OutboxMessage.noOrdinal
            keep(outboxMessage(of: broadcast, in: excerpt, isTrial: isTrial))
            return id
        }
        guard session.unreachable == nil else { return nil }
        if level.has(.broadcastsSkipBotOnly), !isTrial, session.isKnownOnlyFromBot { return nil }
        let message = outboxMessage(of: broadcast, in: session, isTrial: isTrial)
        keep(message)
        record(message.historyWhat, in: &session)
        didSendLaterMessage(in: &session)
        store(session)
        return id
    }

    private func outboxMessage(of broadcast: Broadcast, in session: Session, isTrial: Bool)
        -> OutboxMessage
    {
        let own = text(of: broadcast, for: session)
        var message = newMessage(own.text, number: usedParts, by: .automatic, in: session)
        message.entities = own.entities
        message.origin = BroadcastOrigin(id: broadcast.id, isTrial: isTrial)
        message.keyboard = broadcast.content.keyboard(of: broadcast.id, in: session.spokenLanguage)
        message.picture = broadcast.content.file
        message.isDocument = broadcast.content.file != nil && broadcast.content.isDocument
        return message
    }

    /// Pauses, releases or withdraws a broadcast's messages after its state has changed.
    mutating func alignMessages(with broadcast: Broadcast) {
        for var message in outgoing.messages(of: broadcast.id) {
            if broadcast.state.hasEnded {
                if message.state == .queued { settle(message.id, .withdrawn) }
            } else if message.isPaused != (broadcast.state != .sending) {
                message.isPaused.toggle()
                keep(message)
            }
        }
    }

    /// Withdraws the queued broadcasts and trials of a customer, in one session or in all.
    mutating func withdrawBroadcasts(to chat: Chat, in session: SessionID? = nil) {
        for message in outgoing.messages(of: chat)
        where message.origin != nil && message.state == .queued
            && message.session == session ?? message.session
        {
            settle(message.id, .withdrawn)
        }
    }

    /// Applies `BroadcastCommand.giveUp`. A message whose call has begun meanwhile stays.
    mutating func giveUp(_ messages: [OutboxID], ofBroadcast id: BroadcastID) -> Outcome {
        let failure = DeliveryResult.failed(reason: StoredReason.chatLimited, unreachable: nil)
        for each in messages {
            guard let message = outgoing[each], message.broadcast == id, message.state == .queued
            else { continue }
            finishSending(ofBroadcast: message, failure)
        }
        return .done(id: id.rawValue)
    }

    /// Applies the result of the call for a broadcast's message or a trial.
    mutating func finishSending(ofBroadcast message: OutboxMessage, _ result: DeliveryResult) {
        switch result {
        case .sent(let messageID): settle(message.id, .sent(messageID: messageID))
        case .sentFile(let messageID, let file):
            settle(message.id, .sent(messageID: messageID), file)
        case .sentAlbum: settle(message.id, .sent(messageID: 0))
        case .uncertain(let reason): settle(message.id, .uncertain(reason: reason))
        case .failed(let reason, let unreachable):
            settle(message.id, .failed(reason: reason))
            if let id = message.broadcast {
                let isWalletBlocked =
                    level.has(.walletBlockedBroadcasts) && reason == WalletRule.failure
                changeProgress(of: id) {
                    if isWalletBlocked { $0.report.walletBlocked += 1 }
                    if unreachable?.isFinal == true {
                        $0.report.blocked += 1
                    } else {
                        $0.report.failed += 1
                    }
                }
                list(message.chat, as: unreachable?.isFinal == true ? .blocked : .failed, in: id)
            }
            guard let unreachable else { return }
            if isEvicted(message.session) {
                if unreachable == .blockedBot { didFindBlock(byEvicted: message.address) }
                setEvictedResult(.unreachable, of: message.session, to: Int64(unreachable.rawValue))
            }
            // The mark would change an open session's routing or a due rating, which a replay
            // could not repeat. Those learn of it from Telegram's update or their next message.
            guard var session = sessions[message.session], session.state == .completed,
                session.rating.dueAt == nil
            else { return }
            mark(unreachable, on: &session, in: roomSlots[session.project]!)
            store(session)
        case .retry(let notBefore, _):
            guard message.origin.flatMap({ broadcast($0.id) })?.state.hasEnded == false,
                !isExcludedFromBroadcasts(message.chat, of: message.project)
            else { return settle(message.id, .withdrawn) }
            var message = message
            (message.state, message.notBefore) = (.queued, notBefore)
            keep(message)
        }
    }

    /// A broadcast's message has a result. `finishSending` counts failures, by their cause.
    mutating func broadcastSettled(_ message: OutboxMessage, of id: BroadcastID) {
        switch message.state {
        case .sent where message.interruptedAt != nil:
            changeProgress(of: id) {
                $0.report.uncertain -= 1
                $0.report.sent += 1
            }
            return listAsConfirmed(message.chat, in: id)
        case .sent:
            changeProgress(of: id) { $0.report.sent += 1 }
            list(message.chat, as: .sent, in: id)
        case .uncertain:
            changeProgress(of: id) { $0.report.uncertain += 1 }
            list(message.chat, as: .uncertain, in: id)
        case .withdrawn:
            changeProgress(of: id) { $0.report.skipped += 1 }
            return list(message.chat, as: .skipped, in: id)
        case .queued, .sending, .failed: return
        }
        if isEvicted(message.session) {
            setEvictedResult(.broadcast, of: message.session, to: id.rawValue)
            setEvictedResult(.time, of: message.session, to: now.time.milliseconds)
        }
        guard var session = latest[message.address].flatMap({ sessions[$0] }) else { return }
        session.broadcastMark.receipt = BroadcastReceipt(
            broadcast: id, at: now.time,
            session: message.isInHistory ? message.session : BroadcastReceipt.noSession)
        store(session)
    }

    /// Counts a broadcast's message that an erasure takes out of the outbox without a result.
    mutating func countDiscarded(_ message: OutboxMessage) {
        guard let id = message.broadcast, message.interruptedAt == nil else { return }
        changeProgress(of: id) {
            if message.state == .queued { $0.report.skipped += 1 } else { $0.report.uncertain += 1 }
        }
    }
}
