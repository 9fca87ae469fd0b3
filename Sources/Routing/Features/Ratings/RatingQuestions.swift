import Wire

// Asking for a rating. A completion only schedules the question. It is queued at the end of a later
// entry, which leaves time for Undo and spreads mass completions over several entries.
extension RoutingState {
    /// Notes an agent's reply, so that the session can be rated.
    func noteReplyToRate(in session: inout Session, by agent: AgentID, _ slot: Int) {
        guard rooms[slot].project.settings.ratings.enabled, session.chatKind == .bot else { return }
        session.rating.repliedBy = agent
    }

    /// Schedules the question for a session that was just completed, if a person answered in it.
    mutating func scheduleRating(of session: inout Session, in slot: Int) {
        guard rooms[slot].project.settings.ratings.enabled, session.chatKind == .bot else { return }
        // The reply may be from before ratings were switched on.
        if session.rating.repliedBy == nil, !session.wasAskedForRating, session.isAnswered {
            session.rating.repliedBy = session.lastOwner
        }
        guard session.rating.repliedBy != nil else { return }
        let delay = Int64(rooms[slot].project.settings.ratings.delaySeconds) * 1000
        setRatingDue(now.time.adding(milliseconds: delay), of: &session)
    }

    /// Sets or clears the time of a session's question.
    mutating func setRatingDue(_ time: LogTime?, of session: inout Session) {
        unlistRatingDue(of: session)
        session.rating.dueAt = time
        listRatingDue(of: session)
    }

    /// Adds a session to the index, if its question is scheduled.
    mutating func listRatingDue(of session: Session) {
        guard let time = session.rating.dueAt else { return }
        features.ratings.due.insert(QueuePlace(since: time, session: session.id))
    }

    /// Removes a session from the index.
    mutating func unlistRatingDue(of session: Session) {
        guard let time = session.rating.dueAt else { return }
        features.ratings.due.remove(QueuePlace(since: time, session: session.id))
    }

    /// When the next question is due.
    var nextRatingDue: LogTime? { features.ratings.due.first?.since }

    /// Queues the questions that are due, as far as the entry has outbox IDs. An entry with
    /// messages of its own leaves them to the next: the journal may shorten those messages, and a
    /// replay must give each question the same ID.
    mutating func askForRatings() {
        guard usedParts == 0 else { return }
        for _ in 0..<RatingLimits.duePerEntry {
            guard let due = features.ratings.due.first, due.since <= now.time,
                freeParts > Int(OutboxMessage.partsPerReply) / 4
            else { return }
            var session = sessions[due.session]!
            setRatingDue(nil, of: &session)
            if mayAskForRating(in: session) { askForRating(in: &session) }
            store(session)
        }
    }

    private func mayAskForRating(in session: Session) -> Bool {
        let slot = roomSlots[session.project]!
        let wasAskedToday = session.rating.request?
            .isYounger(than: RatingLimits.intervalMilliseconds, at: now.time)
        return rooms[slot].project.settings.ratings.enabled
            && rooms[slot].project.lifecycle == .active && session.state == .completed
            && latest[session.chat] == session.id && !session.isOutOfReach
            && !rooms[slot].barred.contains(session.user) && wasAskedToday != true
            && session.undelivered == nil
    }

    private mutating func askForRating(in session: inout Session) {
        guard let agent = session.rating.repliedBy else { return }
        let number = session.rating.questions + 1
        let buttons = RatingLimits.scores.map { score in
            let press = ButtonPress(.rating, [session.id.rawValue, number, Int64(score)])
            return BotMessage.Button(text: Text("\(score) ★"), data: press.data)
        }
        let question = Prompt(
            text: ratingText(\.question, for: session), keyboard: .inline([buttons]),
            feature: .rating)
        guard say(question, in: &session) != nil else { return }
        var request = RatingRequest(
            session: session.id, number: number, agent: agent, askedAt: now.time)
        if level.has(.ratingCommentWindow) { request.promptVersion = session.version }
        session.rating = SessionRating(questions: number, request: request)
        let link = session.customersLastTouch?.link
        record(.rating(RatingItem(step: .asked, agent: agent, link: link)), in: &session)
    }

    /// The project's text in the session's language, or the built-in one if it would be empty.
    func ratingText(_ path: KeyPath<RatingSettings, Localized>, for session: Session) -> Text {
        let settings = rooms[roomSlots[session.project]!].project.settings.ratings
        let own = settings[keyPath: path].text(for: session.spokenLanguage)
        guard automatic(FormattedText(own), for: session).isEmpty else { return own }
        return RatingSettings.builtIn[keyPath: path].text(for: session.spokenLanguage)
    }

    /// Notes Telegram's ID of a question or a comment prompt.
    mutating func ratingPromptSettled(_ message: OutboxMessage) {
        guard var session = latest[message.address].flatMap({ sessions[$0] }),
            var request = session.rating.request
        else { return }
        let isPrompt = request.prompt == message.id
        switch message.state {
        case .sent(let id) where isPrompt: request.promptID = id
        case .sent(let id) where message.at == request.askedAt: request.questionID = id
        case .failed where isPrompt: request.prompt = nil
        case .queued, .sending, .sent, .failed, .uncertain, .withdrawn: return
        }
        session.rating.request = request
        store(session)
    }

    /// The customer has turned to the bot program, so their next message is meant for that.
    mutating func closeCommentPrompt(of chat: Chat) {
        guard var session = latest[chat].flatMap({ sessions[$0] }),
            session.rating.request?.prompt != nil
        else { return }
        session.rating.request?.prompt = nil
        store(session)
    }

    /// Whether a session must stay in memory, so that a later message can overtake its prompt.
    func hasOpenCommentPrompt(_ session: Session) -> Bool {
        guard level.has(.ratingCommentWindow), let request = session.rating.request else {
            return false
        }
        return request.prompt != nil && request.awaitsComment(at: now.time)
    }

    /// Notes that the customer has got a later message, which their next one may answer.
    func overtakeCommentPrompt(in session: inout Session) {
        guard level.has(.ratingCommentWindow), session.hasRating,
            session.rating.request?.prompt != nil
        else {
            return
        }
        session.rating.request?.isOvertaken = true
    }

    /// Removes a message's reference to a comment prompt that was overtaken, or to a message with
    /// a button that a prompt lacks, so that it is not taken as a comment. The ingress calls this,
    /// because the routing journal has neither a program's messages nor broadcasts.
    public func detachOvertakenPrompt(from update: inout InboundUpdate) {
        guard case .message(var message) = update.content, let target = message.commentTarget,
            let holder = update.chat.flatMap({ latest[$0] }).flatMap({ sessions[$0] }),
            let request = holder.rating.request, request.isOvertaken || update.repliedButton != nil,
            request.awaitsComment(at: now.time), [0, target].contains(request.promptID)
        else { return }
        message.extras.replyTo = 0
        update.content = .message(message)
    }

    /// Makes the questions due that `resetTime` left in the future.
    mutating func resetRatingTimes() {
        let present = QueuePlace(since: now.time, session: SessionID(.max))
        for due in features.ratings.due.ascending(after: present, limit: features.ratings.due.count)
        {
            var session = sessions[due.session]!
            setRatingDue(now.time, of: &session)
            store(session)
        }
    }

    /// A lost history has asked in these sessions, so only a new reply leads to another question.
    package mutating func assumeRatingQuestions(in ids: Set<SessionID>, andAllDue: Bool) {
        let due = andAllDue ? features.ratings.due.ascending().map(\.session) : []
        for var session in ids.union(due).sorted().compactMap({ sessions[$0] })
        where session.state != .completed || session.rating.dueAt != nil {
            setRatingDue(nil, of: &session)
            session.rating.repliedBy = nil
            session.rating.questions += 1
            store(session)
            writeRows()
        }
    }

    /// A question for a rating that waited behind a failed reply is not sent.
    mutating func withdrawRatingQuestion(of session: Session) {
        guard let askedAt = session.rating.request?.askedAt else { return }
        for message in outgoing.messages(of: session.chat)
        where message.feature == .rating && message.at == askedAt && message.state == .queued {
            settle(message.id, .withdrawn)
        }
    }
}
