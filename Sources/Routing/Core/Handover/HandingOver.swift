import Wire

// A chat changes between the bot and a person only here, and by completion.
extension RoutingState {
    /// Names the field of a request that a project cannot accept; nil if it is valid.
    public func refusal(of request: HandoverRequest, in project: ProjectID) -> Refusal? {
        if let id = request.pool, poolRooms[id] != roomSlots[project] { return .invalid("pool") }
        guard request.tags.count <= DeskBook.Limits.tagsPerSession,
            request.tags.allSatisfy({ deskBook(of: project).tags.contains($0) })
        else { return .invalid("tags") }
        guard request.language.isEmpty || request.language.isLanguage else {
            return .invalid("language")
        }
        guard request.headStartSeconds <= HeadStart.maxSeconds else { return .invalid("headStart") }
        return request.note.utf8.count <= PrivateNote.maxBytes ? nil : .invalid("note")
    }

    /// Routes a chat to a person, unless one has it. Its latest session must be in memory.
    ///
    /// Call it once per entry, which can open only one session and greet only one customer.
    @discardableResult
    mutating func handOver(_ chat: Chat, _ request: HandoverRequest, presser: Presser? = nil)
        -> Outcome
    {
        guard let slot = roomSlots[chat.project], chat.user.rawValue > 0 else {
            return .refused(.notFound)
        }
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        // The button outlives the program that sent it.
        let isPress = level.has(.agentButtonWithoutProgram) && request.cause == .button
        // So do a message that the program never took, an edit of an answer to a menu, and a
        // menu's message that was blocked.
        let isStranded =
            level.has(.strandedHandovers)
            && [.unreachable, .freeText, .undelivered].contains(request.cause)
        guard hasBot(chat.project) || isPress || isStranded else { return .refused(.wrongState) }
        if let refusal = refusal(of: request, in: chat.project) { return .refused(refusal) }
        guard !rooms[slot].barred.contains(chat.user) else { return .refused(.forbidden) }
        let known = latest[chat].flatMap { sessions[$0] }
        guard known?.chatKind ?? .bot == .bot else { return .refused(.wrongState) }
        if let known, isWithPerson(chat) {
            if level.has(.repeatedHandoverRequests), request.cause == .program {
                noteRequestForPerson(in: chat, byBot: true)
            }
            return .done(id: known.id.rawValue)
        }
        // A press proves that the customer exists and has not blocked the bot.
        if request.cause != .button {
            guard let known else { return .refused(.notFound) }
            guard !known.isOutOfReach else { return .refused(.wrongState) }
        }
        // A new session would get the ID of the holder that this entry has created.
        if let known, known.isHolder, known.id.rawValue == now.index {
            return .refused(.wrongState)
        }
        var session: Session
        if let known, known.state == .bot {
            session = known
        } else if isStranded || request.cause == .unreachable, known?.hadOnlyBotConversation == true
        {
            // The agent needs the session that has the message, whatever the time for reopening.
            session = beginWithBot(chat, after: known, isContinued: true, in: slot)
        } else if !level.has(.strandedHandovers), request.cause == .unreachable {
            return .refused(.wrongState)
        } else {
            let isContinued = known.map { mayReopen($0, nil, in: slot) } ?? false
            session = beginWithBot(
                chat, after: known, isContinued: isContinued, presser: presser, in: slot)
            session.unreachable = nil
        }
        if isPress || (isStranded && request.cause == .undelivered), session.menuPlace != nil {
            leaveBot(&session, request.cause)
        } else {
            route(&session, as: request, in: slot)
        }
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// Routes a session of the bot with the pool, language and tags of a valid request.
    mutating func route(_ session: inout Session, as request: HandoverRequest, in slot: Int) {
        if let pool = request.pool {
            (session.pool, session.prefer, session.routingTag) = (pool, MemberRule(), nil)
        }
        if request.headStartSeconds > 0 { session.lead.headStartSeconds = request.headStartSeconds }
        if !request.language.isEmpty { setLanguage(request.language, of: &session) }
        let added = addTags(request.tags, to: session)
        route(&session, Handover(request.cause, tags: added, note: request.note), in: slot)
    }

    /// Takes a session from the bot, and assigns or queues it like a new one.
    mutating func route(_ session: inout Session, _ handover: Handover, in slot: Int) {
        let isFirst =
            session.isBotOnly && session.earlierOwner == nil && !botGreets(session.project)
        beginHandover(&session, handover.cause, in: slot)
        let decision = arrive(
            &session, cause: .handover, lastOwner: session.lastOwner ?? session.earlierOwner,
            in: slot)
        record(.handover(handover), decision, in: &session)
        switch handover.cause {
        case .command, .button, .program, .unreachable, .menu, .freeText, .invalidAnswer:
            greet(&session, isNew: isFirst, decision)
        // One entry hands over many.
        case .disabled, .timeout, .undelivered:
            let waits = decision.chosen == nil || decision.way == .offline
            if waits, records.books[session.project] != nil { noteUntold(&session) }
        // The agent's own reply follows.
        case .agent: break
        }
    }

    /// An agent takes a session of the bot; the caller assigns it.
    mutating func takeFromBot(_ session: inout Session, by agent: AgentID, in slot: Int) {
        beginHandover(&session, .agent, by: agent, in: slot)
        record(.handover(Handover(.agent, by: agent)), in: &session)
        draft.applied.events.append(.sessionAssigned(in: session.project, waitedMilliseconds: 0))
    }

    /// Every handover passes here. The customer's wait begins now, unless an agent takes back a
    /// session in which an agent wrote last.
    private mutating func beginHandover(
        _ session: inout Session, _ cause: HandoverCause, by agent: AgentID? = nil, in slot: Int
    ) {
        if session.state == .bot { unlistWithBot(&session, in: slot) }
        rooms[slot].sessions.insert(session.id)
        // The preview can show an edit of an old message, which is too early for a first boundary.
        let keepsWithholdingAll = level.has(.withheldHandoverMessages) && session.withholdsAllEdits
        session.isBotOnly = false
        session.refusedCalls = []
        session.place = now.time
        if cause != .agent || !session.isAnswered {
            (session.isAnswered, session.answer) = (false, nil)
            session.unread = max(1, session.unread)
            beginWait(&session)
        }
        if !keepsWithholdingAll, session.last?.from != .agent {
            session.withhold(through: session.lastKey ?? 0)
        }
        willHandOver(&session, cause)
        didReachAgents(session.chat)
        draft.applied.events.append(.handedOver(in: session.project, cause))
        didHandOver(session, cause, by: agent)
    }

    /// Adds the tags that a session lacks and has room for, and returns those.
    private mutating func addTags(_ wanted: [Text], to session: Session) -> [Text] {
        let id = session.id
        let before = tags(of: id)
        var after = before
        for tag in wanted where after.count < DeskBook.Limits.tagsPerSession { after.note(tag) }
        guard after != before else { return [] }
        records.tags[id] = after
        draft.applied.write(.tags, id.rawValue, as: after.encodedAlone())
        didTag(session, by: nil, before: before)
        return Array(after[before.count...])
    }

    /// Hands over some sessions of the bots that were switched off. It runs after the drain, so
    /// that they cannot overtake the queue. The rest is due in the next entry.
    mutating func handOverFromDisabledBots() {
        var budget = Limits.requeuesPerEntry
        for slot in draft.withoutBot {
            let project = rooms[slot].project.id
            while budget > 0, let first = botSessions[project]?.byActivity.first {
                budget -= decisionCost(in: slot)
                var session = sessions[first.session]!
                leaveBot(&session, .disabled)
                store(session)
            }
            scheduleBot(slot)
        }
        draft.withoutBot.removeAll()
    }

    /// The owner or a manager gives an open session to the bot. Replies that are still queued are
    /// sent, and failed ones are treated as on completion.
    mutating func returnToBot(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        guard session.state == .assigned || session.state == .unassigned else {
            return .refused(.wrongState)
        }
        guard session.owner == agent || isManager(agent, of: session.project) else {
            return .refused(session.owner.map { .ownedBy($0) } ?? .forbidden)
        }
        let slot = roomSlots[session.project]!
        guard hasBot(session.project), !session.isOutOfReach, session.chatKind == .bot else {
            return .refused(.wrongState)
        }
        returnToBot(&session, by: agent, in: slot)
        return .done(id: id.rawValue)
    }

    /// Gives the bot a session that is queued or assigned, for an agent or (nil) at the bot's own
    /// request, and stores it.
    mutating func returnToBot(_ session: inout Session, by agent: AgentID?, in slot: Int) {
        if session.state == .assigned { release(&session) } else { dequeue(&session, in: slot) }
        session.forgetHandover()
        session.leaveAgents()
        session.leaveQueue()
        session.forgetNeglect(byHand: false)
        (session.wokeAt, session.editedAt) = (nil, nil)
        giveToBot(&session, in: slot)
        carryOverUndelivered(in: &session)
        record(.returnedToBot(by: agent ?? .automatic), in: &session)
        didReturnToBot(&session, by: agent, in: slot)
        store(session)
    }
}
