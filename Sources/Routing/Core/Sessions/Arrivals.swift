import Wire

// What customers do: write, press Start, edit, press buttons, block the bot.
extension RoutingState {
    /// A Telegram update. Seen twice, it is applied once.
    mutating func receive(
        _ update: InboundUpdate, skipsFloodLimit: Bool = false, asks: HandoverCause? = nil
    ) -> Outcome {
        guard let slot = roomSlots[update.project] else { return .refused(.notFound) }
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        if level.has(.connectedChats), let chat = update.chat,
            let refusal = refusal(ofCustomer: chat)
        {
            return .refused(refusal)
        }
        if noteSeen(update.updateID, in: slot) { return .duplicate }
        if !rooms[slot].barred.isEmpty, isFromBarredAuthor(update) { return .done(id: 0) }
        switch update.content {
        case .message(let message):
            if message.user.isOfConnectedChat { noteIncoming(message, of: update) }
            let stop = update.stop == nil ? nil : didRequestStop(update)
            if let verdict = update.verdict, verdict.action == .block {
                changeUnsharedMessages(in: update.chat) { $0.insert(from: 0) }
                return note(nil, verdict, message.user, in: slot)
            }
            if let outcome = keepAside(message, of: update, in: slot) { return outcome }
            if let stop, let outcome = featureTakes(stop, message, of: update, in: slot) {
                return outcome
            }
            if let outcome = featureTakes(message, of: update, in: slot) { return outcome }
            var arrival = Arrival(
                message: message, verdict: update.verdict, update: update.updateID,
                skipsFloodLimit: skipsFloodLimit, reading: update.reading)
            arrival.repliedButton = update.repliedButton
            arrival.stop = stop
            if let payment = update.payment {
                return .done(id: receivePayment(payment, &arrival, in: slot).rawValue)
            }
            return .done(id: receive(&arrival, in: slot).rawValue)
        case .edit(let message):
            if message.user.isOfConnectedChat { noteOriginal(of: message, in: update.project) }
            defer { hideEditFromAbsentBot(message, in: update.chat) }
            if let verdict = update.verdict, verdict.action == .block {
                changeUnsharedMessages(in: update.chat) { $0.insert(from: 0) }
                return note(nil, verdict, message.user, in: slot)
            }
            return editOutsideSession(message, of: update, asks: asks, in: slot)
                ?? edit(message, of: update, skipsFloodLimit: skipsFloodLimit, in: slot)
        case .callback(let user, let data):
            if let presser = update.presser { learn(presser, as: user, in: slot) }
            if level.has(.featureButtons), let press = ButtonPress(data: data) {
                defer { notePress(update) }
                return .done(id: receive(press, from: user, update.presser, in: slot).rawValue)
            }
            return note(.callback(data: data), nil, user, in: slot)
        case .blocked(let user, let isBlocked):
            return block(user, isBlocked, update.updateID, in: slot)
        case .staff(let message, let sender, let isEdit):
            if isEdit { return receive(edit: message, from: sender, in: slot) }
            return receive(message, from: sender, update: update.updateID, in: slot)
        case .deletion(let user, let messageIDs):
            let chat = Chat(project: update.project, user: user)
            return receiveDeletion(of: messageIDs, in: chat, slot)
        case .unsupported:
            return .done(id: 0)
        }
    }

    /// Gives a customer's latest session the names and language that came with a press.
    private mutating func learn(_ presser: Presser, as user: TelegramID, in slot: Int) {
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard let known = latest[chat].flatMap({ sessions[$0] }) else { return }
        var session = known
        presser.describe(&session)
        // A waiting session keeps its language, by which the queue has indexed it.
        if session.state == .unassigned {
            (session.language, session.fixedLanguage) = (known.language, known.fixedLanguage)
        }
        if session != known { store(session) }
    }

    /// All that is kept of a text that carries a token of ours.
    private static let startWord: Text = "/start"

    /// A message opens a session, opens a completed one again, or joins the open one.
    mutating func receive(_ arrival: inout Arrival, in slot: Int) -> SessionID {
        let chat = Chat(project: rooms[slot].project.id, user: arrival.message.user)
        let isBarred = !rooms[slot].barred.isEmpty && self.isBarred(chat.user, of: chat.project)
        if case .click(let link, let key, let clickedAt, _, _, let project, _) =
            arrival.message.start
        {
            let touch = self.touch(
                link: link, key: key, clickedAt: clickedAt, to: project, chat: chat)
            // A token of our own is for routing, not for reading; a foreign one is a text.
            if level.has(.startTokenText), touch.via != .foreignToken,
                arrival.message.text.utf8.starts(with: Self.startWord.utf8)
            {
                arrival.message.text = Self.startWord
            }
            if !isBarred { arrival.touch = touch }
        } else if case .code(let start) = arrival.message.start, !isBarred {
            arrival.touch = touch(of: start, from: chat)
        }
        guard let id = latest[chat], var session = sessions[id] else {
            if isBarred { return keep(arrival, chat, in: slot) }
            return offerToBot(arrival, chat, after: nil, isNew: true, in: slot)
                ?? open(arrival, chat, after: nil, in: slot)
        }
        if !arrival.skipsFloodLimit, isFlooding(&session, arrival.message.extras, in: slot) {
            guard !isBarred, floodLimitSpares(arrival, after: session) else { return id }
            arrival.isBeyondLimit = true
        }
        if isBarred {
            if level.has(.unsharedMessages), session.chatKind == .bot {
                session.unsharedMessages.insert(from: arrival.message.messageID)
            }
            take(arrival, opening: .none, nil, into: &session)
            store(session)
            return id
        }
        switch session.state {
        case .unassigned, .assigned:
            if session.isAnswered, session.state == .assigned { session.place = now.time }
            if session.state == .unassigned, let touch = arrival.touch {
                follow(touch, arrival.message, &session, in: slot)
            }
            take(arrival, opening: .none, nil, into: &session)
            wakeForCustomer(&session)
            if session.state == .assigned { wrote(&session, in: slot) }
            if let owner = session.owner { notify(owner, of: .message, in: session) }
            tellIfClosed(&session)
        case .bot:
            joinBot(arrival, &session, in: slot)
            continueWithBot(arrival, &session, in: slot)
        case .completed:
            let isNew = session.isBotOnly || !mayReopen(session, arrival.touch, in: slot)
            if let id = offerToBot(arrival, chat, after: session, isNew: isNew, in: slot) {
                return id
            }
            if isNew { return open(arrival, chat, after: session, in: slot) }
            unlistCompleted(session, in: slot)
            didReachAgents(chat)
            session.place = now.time
            (session.isAnswered, session.wasAnswered) = (false, false)
            session.forgetNeglect(byHand: false)
            willReopen(session)
            let decision = arrive(
                &session, cause: .reopen, lastOwner: session.lastOwner, in: slot)
            take(arrival, opening: .reopened, decision, into: &session)
            greet(&session, isNew: false, decision)
        }
        store(session)
        return id
    }

    /// Whether a message opens a completed session again: soon enough, and not by a new link.
    func mayReopen(_ session: Session, _ touch: Touch?, in slot: Int) -> Bool {
        if let touch, touch.via != .foreignToken,
            !session.touches.contains(where: { $0.key == touch.key })
        {
            return false
        }
        guard !session.isCrowdedWithOutcomes, !session.precedesFirstRequest else { return false }
        let span = rooms[slot].project.settings.reopenMilliseconds
        // A session is completed in the future only after `resetTime`; when it really was is lost.
        return session.completedAt! <= now.time
            && now.time < session.completedAt!.adding(milliseconds: span)
    }

    /// Adds a new session to its project, and counts its first message.
    private mutating func begin(
        _ session: inout Session, _ extras: MessageExtras, after previous: Session?, in slot: Int
    ) {
        makeLatest(&session, after: previous)
        if session.flood == Flood() { _ = isFlooding(&session, extras, in: slot) }
        rooms[slot].sessions.insert(session.id)
    }

    /// Makes a new session the customer's latest, and continues what their previous one counted.
    mutating func makeLatest(_ session: inout Session, after previous: Session?) {
        if let previous {
            session.flood = previous.flood
            if previous.chatKind != .bot { session.chatKind = previous.chatKind }
            if previous.chatKind == .group, !previous.language.isEmpty,
                !level.has(.groupSessionLanguage) || session.language.isEmpty
            {
                session.language = previous.language
            }
            session.hasStaleContactButton = previous.hasStaleContactButton
            if !previous.chosenLanguage.isEmpty {
                session.choose(language: previous.chosenLanguage)
            }
            session.toldClosedAt = previous.toldClosedAt
            session.inheritUnsharedMessages(from: previous)
            session.reportedClickAt = previous.reportedClickAt
            if rooms[roomSlots[session.project]!].project.settings.preferPreviousAgent {
                session.previousAgent = previous.lastOwner ?? previous.previousAgent
            }
            carryOver(from: previous, to: &session)
            if level.has(.earlierTouches) {
                session.earlier = previous.touchesForNext
                if level.has(.attributionWithinWindow), var last = lastTouchInWindow(of: previous) {
                    last.isPending = false
                    session.earlier?.last = last
                    if level.has(.attributionFallbacks) {
                        session.earlier?.fallbacks = previous.fallbacks(for: last)
                    }
                }
                session.previous = previous.id
            } else {
                retention.link(session.id, to: previous.id)
            }
        }
        latest[Chat(project: session.project, user: session.user)] = session.id
    }

    /// A barred customer without any session writes: it is kept in one that is over from the
    /// start, so that nothing opens and nobody is asked.
    private mutating func keep(_ arrival: Arrival, _ chat: Chat, in slot: Int) -> SessionID {
        var session = Session.opened(by: arrival.message, in: chat, at: now)
        begin(&session, arrival.message.extras, after: nil, in: slot)
        session.state = .completed
        session.completedAt = now.time
        listCompleted(session.id, lastOwner: nil, isBotOnly: false, in: slot)
        take(arrival, opening: .none, nil, into: &session)
        store(session)
        return session.id
    }

    /// Opens a new session for the agents.
    mutating func open(
        _ arrival: Arrival, _ chat: Chat, after previous: Session?, in slot: Int
    ) -> SessionID {
        var session = Session.opened(by: arrival.message, in: chat, at: now)
        begin(&session, arrival.message.extras, after: previous, in: slot)
        // A backlog outlives the bot's conversation and the setting.
        didReachAgents(chat)
        let id = session.id
        if let touch = arrival.touch { apply(touch, arrival.message, to: &session) }
        didOpen(session, by: arrival.touch)
        let decision = arrive(&session, cause: .new, in: slot)
        take(arrival, opening: .opened, decision, into: &session)
        greet(&session, isNew: true, decision)
        store(session)
        return id
    }

    /// What the link says about who is given the session: its pool or whom it prefers, and the
    /// language, where the parameters of the click come first.
    func apply(_ touch: Touch, _ message: InboundMessage, to session: inout Session) {
        guard touch.via != .foreignToken, let slot = linkSlots[touch.link] else { return }
        let link = linkList[slot].settings
        // A transfer to a pool outranks a link.
        let transferPool = session.poolTransferTime == nil ? nil : session.pool
        defer { if let transferPool { session.pool = transferPool } }
        // A parameter rule leads to another project, where the link's agents and pool are not.
        let isOwn = link.project == session.project
        session.pool = isOwn ? link.pool : nil
        session.prefer = isOwn ? link.prefer : MemberRule()
        session.routingTag = nil
        session.lead.headStartSeconds = isOwn ? linkList[slot].terms.headStartSeconds : 0
        // It was fixed when the session opened: a later link that names none leaves it. No link of
        // the first level names one. The customer's own choice outranks a link.
        let takesLanguage = session.chosenLanguage.isEmpty
        if takesLanguage, !link.language.isEmpty { setLanguage(link.language, of: &session) }
        guard case .click(_, _, _, let language, let pool, let clicked, let ahead) = message.start
        else { return }
        if ahead > 0 { session.lead.headStartSeconds = min(ahead, HeadStart.maxSeconds) }
        if takesLanguage, !language.isEmpty { setLanguage(language, of: &session) }
        // What held at the click, if there still is such a pool.
        if let pool, poolRooms[pool].map({ rooms[$0].project.id }) == session.project {
            session.pool = pool
            session.prefer = MemberRule()
        } else if clicked != nil {
            // None held, or it is gone: the whole project then.
            session.pool = nil
        }
    }

    /// Sets the language that a link, a menu or the bot program gives a session.
    func setLanguage(_ language: Text, of session: inout Session) {
        if language != session.spokenLanguage { willChangeLanguage(of: &session) }
        session.fixedLanguage = language
    }

    /// A waiting session's customer came by a link: it is for the link's pool from here on, at the
    /// place that it has.
    private mutating func follow(
        _ touch: Touch, _ message: InboundMessage, _ session: inout Session, in slot: Int
    ) {
        var led = session
        apply(touch, message, to: &led)
        willRoute(&led)
        redirect(&session, to: led, in: slot)
    }

    /// Replaces a waiting session with a copy that has another pool, preference or language.
    mutating func redirect(_ session: inout Session, to led: Session, in slot: Int) {
        guard led != session else { return }
        rooms[slot].queue.remove(session)
        rooms[slot].queue.insert(led)
        for pool in [session.pool, led.pool] {
            if let pool { scheduleRestriction(pool, in: slot) }
        }
        session = led
        noteDrain(slot)
    }

    /// Adds a customer's message to its session.
    mutating func take(
        _ arrival: Arrival, opening: HistoryItem.Inbound.Opening, _ decision: Decision?,
        into session: inout Session
    ) {
        let (message, verdict) = (arrival.message, arrival.verdict)
        if level.has(.updateOrder), session.chatKind == .bot || !session.isOutdated(arrival.update)
        {
            session.lastUpdate = arrival.update
        }
        session.name = message.name
        session.username = message.username
        session.isImported = false
        // A group's session keeps the language with which it opened.
        if session.chatKind != .group {
            if session.language != message.language, level.has(.fixedSessionLanguage) {
                session.fixLanguage()
            }
            session.language = message.language
        }
        if session.isOutOfReach {
            restartTimer(of: &session)
            session.timer.forgetWait()
        }
        session.unreachable = nil
        let slot = roomSlots[session.project]!
        resumeReply(&session, in: slot)
        if session.isAnswered { wake(session, in: slot) }
        if session.isAnswered || opening == .reopened { beginWait(&session) }
        session.isAnswered = false
        session.answer = nil
        session.unread &+= 1
        noteWriting(in: &session)
        age(&session, in: slot)
        session.last = Session.Preview(of: message, verdict, at: now.time, level: level)
        if level.has(.previewUpdates) { session.lastKey = message.messageID }
        if session.chatKind == .business, !arrival.isEdit {
            noteBusinessMessage(message.messageID, in: &session)
        }
        // Once there is a boundary, it must also advance while the bot is switched off.
        if session.withheldThrough != 0, session.state != .bot,
            !(arrival.isEdit && session.withholdsAllEdits)
        {
            session.withhold(through: message.messageID)
        }
        session.topic = message.extras.topic
        let isNewClick = arrival.touch.map { isFirst($0, in: session) } ?? false
        if let touch = arrival.touch { attach(touch, to: &session) }
        var payload: Text = ""
        if case .text(let text) = message.start { payload = text }
        if case .code(let start) = message.start {
            payload = start.value
            if isNewClick, let touch = arrival.touch {
                recordClick(of: start, touch, in: session.project)
            }
        }
        willRecord(arrival, in: &session, slot)
        record(
            .inbound(
                HistoryItem.Inbound(
                    opening: opening, messageID: message.messageID, kind: message.kind,
                    text: message.text, fileID: message.fileID, touch: arrival.touch,
                    payload: payload, extras: message.extras)),
            decision, in: &session)
        record(verdict: verdict, in: &session)
        if let stop = arrival.stop { didRecord(stop, in: &session) }
    }

    /// A customer's change of a message joins their latest session, where somebody reads it. A
    /// place that moves changes its message every few seconds: one item has but the newest.
    private mutating func edit(
        _ message: InboundMessage, of update: InboundUpdate, skipsFloodLimit: Bool, in slot: Int
    ) -> Outcome {
        let verdict = update.verdict
        var edited = HistoryItem.Edited(messageID: message.messageID, text: message.text)
        guard level.has(.messageExtras) else {
            return note(.edited(edited), verdict, message.user, in: slot)
        }
        edited.kind = message.kind
        edited.fileID = message.fileID
        edited.extras = message.extras
        if level.has(.customerEdits), message.isCorrection {
            let (outcome, isKept) = correct(
                message, edited, of: update, skipsFloodLimit: skipsFloodLimit, in: slot)
            var arrival = Arrival(
                message: message, verdict: verdict, update: update.updateID, skipsFloodLimit: false,
                reading: update.reading)
            // The text of an edit beyond the flood limit is stored nowhere.
            if !isKept { arrival.message.text = "" }
            didEditMessage(arrival, in: slot)
            return outcome
        }
        guard case .location = message.extras.enclosure else {
            return note(.edited(edited), verdict, message.user, message.extras, in: slot)
        }
        let chat = Chat(project: rooms[slot].project.id, user: message.user)
        guard let id = latest[chat], var session = sessions[id] else { return .done(id: 0) }
        if let moving = session.moving, moving.messageID == message.messageID {
            let item = HistoryItem(
                index: now.index, at: now.time, what: .edited(edited), decision: nil)
            write(item, id, ordinal: moving.ordinal)
            return .done(id: id.rawValue)
        }
        guard !isFloodingAside(&session, message.extras, in: slot) else {
            return .done(id: id.rawValue)
        }
        session.moving = MovingPlace(
            messageID: message.messageID, ordinal: session.historyCount)
        record(.edited(edited), in: &session)
        record(verdict: verdict, in: &session)
        store(session)
        return .done(id: id.rawValue)
    }

    /// A customer's edit of a text or file, which an agent must see.
    private mutating func correct(
        _ message: InboundMessage, _ edited: HistoryItem.Edited, of update: InboundUpdate,
        skipsFloodLimit: Bool, in slot: Int
    ) -> (Outcome, isKept: Bool) {
        let verdict = update.verdict
        let chat = Chat(project: rooms[slot].project.id, user: message.user)
        guard let id = latest[chat], var session = sessions[id] else {
            return (.done(id: 0), false)
        }
        let isKept =
            (skipsFloodLimit && level.has(.unseenEdits))
            || !isFloodingAside(&session, message.extras, in: slot)
        // An edit beyond the flood limit still ends the answer: a replay cannot repeat the limit.
        noteWriting(in: &session)
        guard isKept || session.isAnswered || session.answer != nil else {
            if level.has(.seenCondition) {
                // The flood counter in `session` has changed and is not to be stored.
                var stored = sessions[id]!
                noteWriting(in: &stored)
                store(stored)
            }
            return (.done(id: id.rawValue), false)
        }
        if isKept {
            record(.edited(edited), in: &session)
            record(verdict: verdict, in: &session)
        }
        if !isBarred(chat.user, of: chat.project) {
            if level.has(.telegramAnswerRule), session.chatKind != .bot,
                !session.isOutdated(update.updateID)
            {
                session.lastUpdate = update.updateID
            }
            if !session.isOfBot { noteEdit(of: &session, in: slot) }
            if isKept, session.last?.from != .bot { showEdit(message, verdict, in: &session) }
            wakeForCustomer(&session)
        }
        store(session)
        return (.done(id: id.rawValue), isKept)
    }

    /// Something that joins the customer's latest session and never opens one.
    mutating func note(
        _ what: HistoryItem.What?, _ verdict: Verdict?, _ user: TelegramID,
        _ extras: MessageExtras = MessageExtras(), in slot: Int
    ) -> Outcome {
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard let id = latest[chat], var session = sessions[id] else { return .done(id: 0) }
        if level.has(.floodLimitForEdits), isFloodingAside(&session, extras, in: slot) {
            return .done(id: id.rawValue)
        }
        if let what { record(what, in: &session) }
        record(verdict: verdict, in: &session)
        store(session)
        return .done(id: id.rawValue)
    }

    /// The customer blocked or unblocked the bot. Who blocks leaves the queue: the session ends,
    /// and their next message opens it again. A block that comes after that message is over.
    private mutating func block(
        _ user: TelegramID, _ isBlocked: Bool, _ update: Int64, in slot: Int
    ) -> Outcome {
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard let id = latest[chat], var session = sessions[id] else { return .done(id: 0) }
        if isBlocked, session.isOutdated(update) { return .done(id: id.rawValue) }
        // Who has not blocked the bot may be out of reach for another reason.
        if isBlocked || session.isBlocked {
            mark(isBlocked ? .blockedBot : nil, on: &session, in: slot)
        }
        store(session)
        return .done(id: id.rawValue)
    }
}
