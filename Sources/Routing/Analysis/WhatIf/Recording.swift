/// The first pass of a what-if: plays a stretch of the log as it was, and notes what people did, so
/// that it can be done again under other rules.
struct Recording: Sendable {
    /// What an entry was, where another pass can't simply repeat it.
    enum Note: Sendable {
        /// A deed that moves with the assignment of its session.
        case deed(Chat)
        /// Something done with a session at its own time, whoever has it.
        case fixed(Chat, by: AgentID)
        /// A customer turned out to be out of reach.
        case unreachable(Chat, Unreachable)
        /// A customer's message or press that went to the bot, or addressed nobody in a group.
        case forBot(Chat)
        /// A comment on a rating, or the press of an old menu button, which must not affect a
        /// session under any rules.
        case ignored(InboundUpdate)
        /// Refused: it changed nothing.
        case refused
    }
    /// The state now.
    private(set) var state: RoutingState
    /// What is special, by log index.
    private(set) var notes: [Int64: Note] = [:]
    /// By chat, in order.
    private(set) var deeds: [Chat: [Deed]] = [:]
    /// By log index, the chats whose auto-completion was postponed by an undelivered reply.
    private(set) var postponed: [Int64: [Chat]] = [:]
    /// For each entry, when the next deadline was due just before it.
    private(set) var deadlines: [LogTime?] = []
    /// The session of each command on one that the base does not have, of any project.
    private(set) var unknown: [SessionID] = []
    private(set) var tally: RoutingTally
    private var paces: [Chat: Pace] = [:]
    private var owners: Owners
    /// The answers that were lost or restored, by log index.
    private(set) var answers = AnswerTurns()
    private(set) var menus = MenuTurns()
    /// What the last entry did.
    private(set) var applied = Applied()

    init(_ state: RoutingState, of project: ProjectID, from start: LogTime) {
        self.state = state
        owners = Owners(in: state)
        tally = RoutingTally(of: project, in: state, from: start)
    }

    /// Plays the next entry.
    mutating func play(_ entry: JournalEntry) {
        deadlines.append(state.nextDeadline)
        let before = entry.command.deed.flatMap { state.sessions[$0.session] }
        let pace = before.flatMap { paces[$0.chat] } ?? Pace()
        let lost = lostChat(entry.command)
        let update = entry.command.journalUpdate
        let comments = update.map(state.commentCount)
        menus.note(before: entry, in: state)
        applied.removeAll()
        let outcome = state.apply(
            entry.command, at: entry.index, time: entry.time, into: &applied)
        for case .sessionChanged(let id) in applied.events {
            guard let session = state.sessions[id] else { continue }
            tally.note(session, at: Moment(index: entry.index, time: entry.time))
            // A rehearsal applies these to the chat's latest session, but a reply of an earlier one
            // can fail or be resent too.
            if state.latest[session.chat] == id {
                if session.restsFrom == entry.time {
                    postponed[entry.index, default: []].append(session.chat)
                }
                answers.note(session, after: entry)
            }
            menus.note(session, after: entry)
            if owners.note(session) { paces[session.chat, default: Pace()].hands += 1 }
        }
        // A deadline in the same entry can decide whether a message is a comment.
        if let update, state.commentCount(ofSender: update) > comments! {
            return notes[entry.index] = .ignored(update)
        }
        let isPress = entry.command.menuPress != nil || entry.command.broadcastPress != nil
        if isPress, outcome != .done(id: PressResult.accepted.rawValue), let update {
            return notes[entry.index] = .ignored(update)
        }
        if let chat = entry.command.messageChat, outcome.isDone {
            let hasBot = entry.command.of(BotCommand.self) != nil || state.hasMenu(chat.project)
            if hasBot || update?.extras?.addressing == .aside, !state.isWithPerson(chat) {
                notes[entry.index] = .forBot(chat)
            } else {
                paces[chat, default: Pace()].messages += 1
                paces[chat]!.note(entry.time)
            }
        }
        // A refusal marks nobody who has written since the message was sent.
        if let (chat, why) = lost,
            state.latest[chat].flatMap({ state.sessions[$0] })?.unreachable == why
        {
            notes[entry.index] = .unreachable(chat, why)
        }
        // A condition that did not hold is not judged again.
        switch entry.command {
        case .ifUnchanged where !outcome.isDone, .bar where !outcome.isDone:
            notes[entry.index] = .refused
        default: break  // Nothing else has a condition, but for deeds.
        }
        guard let (id, by) = entry.command.deed else { return }
        guard outcome.isDone else {
            if before == nil, id.rawValue < entry.index { unknown.append(id) }
            return notes[entry.index] = .refused
        }
        guard let before else { return }
        note(entry, before, by, pace)
    }

    private mutating func note(
        _ entry: JournalEntry, _ session: Session, _ by: AgentID, _ pace: Pace
    ) {
        let chat = session.chat
        let claims = session.state == .unassigned && entry.command.isReply
        guard claims || (session.owner == by && entry.command.moves) else {
            return notes[entry.index] = .fixed(chat, by: by)
        }
        notes[entry.index] = .deed(chat)
        // Who claims a session by a reply answers it at once.
        let start = claims ? entry.time : pace.start(session) ?? entry.time
        deeds[chat, default: []].append(
            Deed(
                place: entry.place, chat: chat, command: entry.command.unconditional, by: by,
                claims: claims,
                messages: pace.messages, hands: pace.hands,
                pause: entry.time.milliseconds - start.milliseconds))
        paces[chat, default: Pace()].note(entry.time)
    }

    /// The chat whose customer was found to be out of reach, and why. A failure marks only the
    /// message's own session, whereas a rehearsal marks the chat's latest.
    private func lostChat(_ command: Command) -> (Chat, Unreachable)? {
        guard case .finishSending(let id, let epoch, .failed(_, let why?)) = command,
            let message = state.outgoing[id], message.state == .sending(epoch: epoch),
            state.latest[message.address] == message.session
        else { return nil }
        return (message.address, why)
    }
}

extension Session {
    /// Its customer's chat.
    var chat: Chat { Chat(project: project, user: user) }
}

extension Command {
    /// Whether it is a reply.
    var isReply: Bool {
        if case .send = unconditional { return true }
        return if case .reply = unconditional { true } else { false }
    }

    /// Whether its agent does it with a session of their own, some time after they got it.
    fileprivate var moves: Bool {
        switch unconditional {
        case .reply, .send, .complete, .giveBack, .transfer: true
        case .family:
            of(SnoozeCommand.self) != nil || of(TransferCommand.self) != nil || isReturnToBot
                || isOpened
        default: false  // Claims and the like are of their own time.
        }
    }

    var isReturnToBot: Bool {
        if case .returnToBot? = unconditional.of(BotCommand.self) { true } else { false }
    }

    /// The customer's update in a command of the journal.
    var journalUpdate: InboundUpdate? {
        if case .receive(let update, _)? = of(BotCommand.self) { return update }
        return if case .update(let update) = self { update } else { nil }
    }

    /// The chat of a customer's message, or of a request for a person, which agents answer alike.
    var messageChat: Chat? {
        switch of(BotCommand.self) {
        case .receive(let update, let asks):
            return asks == nil ? Command.update(update).messageChat : update.chat
        case .handOver(let chat, _): return chat
        case .returnToBot, nil: break
        }
        guard case .update(let update) = self, case .message(let message) = update.content else {
            return menuPress?.chat ?? broadcastPress
        }
        return Chat(project: update.project, user: message.user)
    }
}
