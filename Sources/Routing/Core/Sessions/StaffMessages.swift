import Wire

// What staff write in Telegram itself, in a connected chat. It can answer the customer, but never
// opens, claims or wakes a session.
extension RoutingState {
    /// Adds a message of staff to the customer's latest session. A customer without one gets a
    /// session that is completed from the start.
    mutating func receive(
        _ message: InboundMessage, from sender: Staff, update: Int64, in slot: Int
    ) -> Outcome {
        let chat = Chat(project: rooms[slot].project.id, user: message.user)
        var session = latest[chat].flatMap { sessions[$0] } ?? holder(for: message, chat, in: slot)
        var item = StaffMessage(message, by: sender, isEdit: false)
        if let agent = sender.agent { noteActivity(of: agent) }
        if AnswerRule.accepts(message, from: sender, update: update, in: session, at: level) {
            item.isAnswer = session.state != .completed
            answer(&session, with: item, in: slot)
        } else if level.has(.telegramAnswerRule), sender.role.answers, session.state == .completed {
            // Retention counts from the preview.
            show(item, at: now.time, in: &session)
        }
        if session.chatKind == .business { noteBusinessMessage(item.messageID, in: &session) }
        willRecord(item, in: session)
        record(.staff(item), in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// Adds an edit or a reaction of staff to the customer's latest session, if there is one.
    mutating func receive(edit: InboundMessage, from sender: Staff, in slot: Int) -> Outcome {
        let chat = Chat(project: rooms[slot].project.id, user: edit.user)
        guard var session = latest[chat].flatMap({ sessions[$0] }) else { return .done(id: 0) }
        let item = StaffMessage(edit, by: sender, isEdit: true)
        // A live location is edited every few seconds, and only its newest place is kept.
        if case .location = edit.extras.enclosure {
            if let moving = session.moving, moving.messageID == edit.messageID {
                let newest = HistoryItem(index: now.index, at: now.time, what: .staff(item))
                write(newest, session.id, ordinal: moving.ordinal)
                return .done(id: session.id.rawValue)
            }
            session.moving = MovingPlace(messageID: edit.messageID, ordinal: session.historyCount)
        }
        if edit.isCorrection, let last = session.last, last.from == .agent,
            last.messageID == edit.messageID
        {
            show(item, at: last.at, in: &session)
        }
        record(.staff(item), in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// A new session that is completed from the start. The caller stores it.
    mutating func holder(
        for message: InboundMessage, _ chat: Chat, after previous: Session? = nil, in slot: Int
    ) -> Session {
        var session = Session.opened(by: message, in: chat, at: now)
        // The language is the writer's, and must not become the customer's.
        session.language = ""
        makeLatest(&session, after: previous)
        rooms[slot].sessions.insert(session.id)
        (session.state, session.completedAt) = (.completed, now.time)
        listCompleted(session.id, lastOwner: nil, isBotOnly: false, in: slot)
        return session
    }

    private mutating func answer(_ session: inout Session, with item: StaffMessage, in slot: Int) {
        // A session of the bot's lists is never answered.
        guard !session.isOfBot else { return }
        if item.isAnswer, !session.isAnswered { judgeAnswer(&session, by: item.sender.agent) }
        if unopenedCount > 0, let owner = session.owner { forgetOpening(of: session.id, by: owner) }
        markAnswered(&session, in: slot)
        session.notePersonsAnswer()
        if let agent = item.sender.agent { didAnswer(in: &session, by: agent, slot) }
        // The customer has this answer, so a reply that fails later does not make them wait again.
        (session.answer, session.editedAt) = (nil, nil)
        show(item, at: now.time, in: &session)
        rest(session, in: slot)
    }

    /// Gives the preview a message whose item is recorded next.
    private func show(_ item: StaffMessage, at time: LogTime, in session: inout Session) {
        var preview = Session.Preview(
            of: item.text, kind: item.kind, at: time, from: .agent, level: level)
        if let author = item.extras.author { preview.name(author) }
        preview.messageID = item.messageID
        (session.last, session.lastKey) = (preview, session.historyCount)
        if session.deletedMessages.contains(item.messageID) {
            session.withholdPreview(of: item.messageID)
        }
    }
}

extension Session {
    /// Whether it was completed from the start, to keep what was written in a connected chat before
    /// the customer's first request. That request opens a session of its own.
    var precedesFirstRequest: Bool { chatKind != .bot && state == .completed && version == 1 }
}
