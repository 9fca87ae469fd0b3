import Wire

// What customers and the bot say while no person has their chat.
extension RoutingState {
    /// A customer whom a person has asks for one. As with a message, neither a Complete that is on
    /// its way nor auto-complete or a snooze may bury that.
    mutating func noteRequestForPerson(
        in chat: Chat, recordsPress: Bool = false, byBot: Bool = false
    ) {
        var session = sessions[latest[chat]!]!
        let slot = roomSlots[chat.project]!
        // A program that repeats its call can still take the chat back.
        let staysSilent = byBot && session.isSilentSinceHandover && !session.isAnswered
        let isNews = session.isAnswered || session.isSnoozed
        noteWriting(in: &session)
        session.isSilentSinceHandover = staysSilent
        if recordsPress, !isFloodingAside(&session, writtenAt: nil, in: slot) {
            record(.callback(data: BotButton.agent), in: &session)
        }
        awaitNewAnswer(&session, in: slot)
        wakeForCustomer(&session)
        if isNews, let owner = session.owner { notify(owner, of: .message, in: session) }
        store(session)
    }

    /// A message of a customer without an open session begins a conversation with the bot.
    mutating func openForBot(
        _ arrival: Arrival, _ chat: Chat, after previous: Session?, in slot: Int
    ) -> SessionID {
        let isContinued = previous.map { mayReopen($0, arrival.touch, in: slot) } ?? false
        var session = beginWithBot(
            chat, after: previous, isContinued: isContinued, touch: arrival.touch, in: slot)
        if previous?.withholdsAllEdits == true, !arrival.isEdit {
            session.withhold(before: arrival.message)
        }
        if session.flood == Flood() { _ = isFlooding(&session, arrival.message.extras, in: slot) }
        if session.historyCount == 0 { session.language = arrival.message.language }
        if let touch = arrival.touch { apply(touch, arrival.message, to: &session) }
        take(arrival, opening: .bot, nil, into: &session)
        store(session)
        return session.id
    }

    /// A message joins a session in the state `bot`. A link in it applies to a later handover.
    mutating func joinBot(_ arrival: Arrival, _ session: inout Session, in slot: Int) {
        if let touch = arrival.touch { apply(touch, arrival.message, to: &session) }
        if session.withholdsAllEdits { session.withhold(before: arrival.message) }
        noteActivity(in: &session, slot)
        take(arrival, opening: .none, nil, into: &session)
    }

    /// Returns a session in the state `bot` for a customer without an open one; the caller stores
    /// it. A continued conversation reopens the previous session if no person had that. Otherwise
    /// it takes over what a reopening would keep: the pool, the language and the agent.
    mutating func beginWithBot(
        _ chat: Chat, after previous: Session?, isContinued: Bool, touch: Touch? = nil,
        presser: Presser? = nil, in slot: Int
    ) -> Session {
        if isContinued, var session = previous, session.hadOnlyBotConversation {
            unlistCompleted(session, in: slot)
            giveToBot(&session, in: slot)
            didReopenWithBot(session)
            return session
        }
        var session = newBotSession(chat, after: previous, in: slot)
        if previous == nil { presser?.describe(&session) }
        if isContinued, let previous {
            (session.pool, session.prefer) = (previous.pool, previous.prefer)
            session.routingTag = previous.routingTag
            session.fixedLanguage = previous.fixedLanguage
            session.earlierOwner = previous.lastOwner
        }
        giveToBot(&session, in: slot)
        didOpen(session, by: touch)
        return session
    }

    private mutating func newBotSession(
        _ chat: Chat, after previous: Session?, in slot: Int
    ) -> Session {
        var session = Session(
            id: SessionID(now.index), project: chat.project, user: chat.user,
            name: previous?.name ?? "", username: previous?.username ?? "",
            language: previous?.language ?? "", openedAt: now.time, place: now.time)
        session.isBotOnly = true
        if chat.user.isOfConnectedChat { session.chatKind = connectedChat(of: chat)?.kind ?? .bot }
        session.isImported = previous?.isImported ?? false
        session.withheldThrough = previous?.withheldThrough ?? 0
        if level.has(.withheldHandoverMessages), previous?.withholdsAllEdits == true {
            session.withholdAllEdits()
        }
        makeLatest(&session, after: previous)
        return session
    }

    /// Adds what the bot did to a chat's latest session, which must not be evicted. A chat without
    /// one gets a completed session. This affects no routing, so the journal need not have it.
    /// Returns nil, and records nothing, unless the project is active and the chat is private or
    /// has a session.
    @discardableResult mutating func recordForBot(
        _ what: HistoryItem.What, preview: (text: Text, kind: Text)?, in chat: Chat
    ) -> SessionID? {
        guard let slot = roomSlots[chat.project], rooms[slot].project.lifecycle == .active,
            chat.user.rawValue > 0,
            !level.has(.connectedChats) || !chat.user.isOfConnectedChat || latest[chat] != nil
        else { return nil }
        var session = latest[chat].flatMap { sessions[$0] } ?? newHolder(chat, after: nil, in: slot)
        if let preview, session.previewsBot {
            session.last = Session.Preview(
                of: preview.text, kind: preview.kind, at: now.time, from: .bot, level: level)
            session.unread = 0
        }
        if case .bot(let message) = what { willRecord(message, in: session) }
        if preview != nil { didSendLaterMessage(in: &session) }
        record(what, in: &session)
        if case .bot(let message) = what { didRecord(message, in: &session) }
        store(session)
        return session.id
    }

    /// Changes what is kept from the bot in a private chat that has a session (level 6).
    mutating func changeUnsharedMessages(in chat: Chat?, _ change: (inout UnsharedMessages) -> Void)
    {
        guard level.has(.unsharedMessages), let chat, !chat.user.isOfConnectedChat,
            var session = latest[chat].flatMap({ sessions[$0] })
        else { return }
        let before = session.packedUnshared
        change(&session.unsharedMessages)
        if session.packedUnshared != before { store(session) }
    }

    /// A program that is off may know the message, but not what the customer now tells the team.
    mutating func hideEditFromAbsentBot(_ edit: InboundMessage, in chat: Chat?) {
        guard edit.isCorrection, let chat, !botGetsEdits(in: chat) else { return }
        changeUnsharedMessages(in: chat) { if !$0.isEmpty { $0.insert(from: edit.messageID) } }
    }

    /// Returns a session that is completed from the start; the caller stores it.
    mutating func newHolder(_ chat: Chat, after previous: Session?, in slot: Int) -> Session {
        var session = newBotSession(chat, after: previous, in: slot)
        session.importedActiveAt = previous?.importedActiveAt
        session.state = .completed
        session.completedAt = now.time
        listCompleted(session.id, lastOwner: nil, isBotOnly: true, in: slot)
        return session
    }
}
