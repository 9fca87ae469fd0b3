import Wire

/// One project's sessions that are in none of the agents' lists. Derived from the rows.
struct BotSessions: Equatable, Sendable {
    /// The sessions in the state `bot`.
    var open = OrderedSet<SessionID>()
    /// The same by `Session.place`, which in that state is the customer's last activity.
    var byActivity = OrderedSet<QueuePlace>()
    /// The completed sessions that never reached a person.
    var completed = OrderedSet<SessionID>()

    var isEmpty: Bool { open.isEmpty && completed.isEmpty }
}

// The index of bot sessions, and their end.
extension RoutingState {
    /// How many open sessions of a project are with its bot.
    public func botSessionCount(in project: ProjectID) -> Int {
        botSessions[project]?.open.count ?? 0
    }

    /// `Session.isOfBot` of a session in memory, without decoding it.
    public func isOfBot(_ id: SessionID) -> Bool {
        guard !botSessions.isEmpty,
            let index = sessions.project(of: id).flatMap({ botSessions[$0] })
        else { return false }
        return index.open.contains(id) || index.completed.contains(id)
    }

    /// Whether a chat's session waits for an agent or has one. Otherwise a project's bot, if it has
    /// one, may speak there.
    public func isWithPerson(_ chat: Chat) -> Bool {
        switch latest[chat].flatMap({ sessions.standing(of: $0)?.state }) {
        case .unassigned, .assigned: true
        case .bot, .completed, nil: false
        }
    }

    /// Changes a project's index, which exists only while it has sessions.
    mutating func changeBotSessions(of project: ProjectID, _ change: (inout BotSessions) -> Void) {
        change(&botSessions[project, default: BotSessions()])
        if botSessions[project]!.isEmpty { botSessions[project] = nil }
    }

    /// Gives the bot a session that is in no queue and nobody's.
    mutating func giveToBot(_ session: inout Session, in slot: Int) {
        session.state = .bot
        session.version += 1
        session.completedAt = nil
        session.place = now.time
        rooms[slot].sessions.remove(session.id)
        listWithBot(session, in: slot)
    }

    /// Adds a session in the state `bot` to the index.
    mutating func listWithBot(_ session: Session, in slot: Int) {
        changeBotSessions(of: session.project) {
            $0.open.insert(session.id)
            $0.byActivity.insert(session.activityPlace)
        }
        didListWithBot(session)
        scheduleBot(slot)
    }

    /// Takes a session from the bot; the caller says what becomes of it.
    mutating func unlistWithBot(_ session: inout Session, in slot: Int) {
        willUnlistWithBot(&session)
        changeBotSessions(of: session.project) {
            $0.open.remove(session.id)
            $0.byActivity.remove(session.activityPlace)
        }
        scheduleBot(slot)
    }

    /// Restarts the idle time of a session in the state `bot`.
    mutating func noteActivity(in session: inout Session, _ slot: Int) {
        botSessions[session.project]!.byActivity.remove(session.activityPlace)
        session.place = now.time
        botSessions[session.project]!.byActivity.insert(session.activityPlace)
        scheduleBot(slot)
    }

    /// Sets the time at which a project's first bot session becomes idle. Once the bot is switched
    /// off, its sessions are due at once.
    mutating func scheduleBot(_ slot: Int) {
        let id = rooms[slot].project.id
        let seconds = botIdleSeconds(in: slot)
        let first = botSessions[id]?.byActivity.first
        expiries.set(.bot(id), first?.since.adding(milliseconds: seconds * 1000))
    }

    /// The first bot session of a project is due.
    mutating func endIdle(_ project: ProjectID) {
        let slot = roomSlots[project]!
        guard hasBot(project) || lifecycle(of: .project(project)) != .active else {
            return draft.withoutBot.note(slot)
        }
        var session = sessions[botSessions[project]!.byActivity.first!.session]!
        if !handsOverWhenIdle(&session, in: slot) { complete(&session, by: nil, in: slot) }
        store(session)
    }

    /// Moves the activity of bot sessions that lies in the future to the present.
    mutating func resetBotSessions(_ slot: Int) {
        let present = QueuePlace(since: now.time, session: SessionID(.max))
        guard let all = botSessions[rooms[slot].project.id]?.byActivity else { return }
        for place in all.ascending(after: present, limit: all.count) {
            var session = sessions[place.session]!
            noteActivity(in: &session, slot)
            didResetIdleTime(of: &session)
            sessions.put(session)
            // Not `store`, whose search for duplicates would take quadratic time.
            draft.sessions.append(session.id)
        }
    }

    /// Traps if a session disagrees with the index, or if both the bot and a person have it. For
    /// tests.
    func checkBot(of session: Session) {
        let index = botSessions[session.project] ?? BotSessions()
        let isWithBot = session.state == .bot
        precondition(!isWithBot || session.chatKind == .bot)
        precondition(index.open.contains(session.id) == isWithBot)
        precondition(index.byActivity.contains(session.activityPlace) == isWithBot)
        precondition(index.completed.contains(session.id) == (session.isBotOnly && !isWithBot))
        guard session.isOfBot else { return }
        precondition(level.has(.botSessions) && (isWithBot || session.state == .completed))
        precondition(session.owner == nil && !session.isUntold && !session.needsManager)
        precondition(!session.isBotOnly || (session.lastOwner == nil && !session.isAnswered))
        precondition(
            !isWithBot || (!session.isOutOfReach && expiries[.bot(session.project)] != nil))
    }
}

extension Session {
    /// Its order among the sessions of the bot, which no head start affects.
    fileprivate var activityPlace: QueuePlace { QueuePlace(since: place, session: id) }
}
