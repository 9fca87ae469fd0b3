import Wire

// How a customer's messages start and continue a project's menu.
extension RoutingState {
    /// The step at which a message starts the menu.
    struct MenuStart {
        var step: Text
        var via: MenuVisit.Via
        /// The command or the keyword.
        var text: Text = ""
    }

    /// Where a message starts the project's menu; nil if it does not. A link, a command or a
    /// keyword always does, and any other message only if `isNew`.
    func menuStart(for arrival: Arrival, in project: ProjectID, isNew: Bool) -> MenuStart? {
        guard let menu = activeMenu(of: project) else { return nil }
        if let choice = arrival.choice {
            guard menu.index(of: choice.step) != nil else { return nil }
            return MenuStart(step: choice.step, via: .broadcast)
        }
        if let touch = arrival.touch, touch.via != .foreignToken,
            let entry = menu.links.first(where: { $0.link == touch.link })
        {
            return MenuStart(step: entry.step, via: .link)
        }
        if let entry = menu.commands.first(where: { $0.command == arrival.reading?.command }) {
            return MenuStart(step: entry.step, via: .command, text: Text("/\(entry.command)"))
        }
        if let keyword = arrival.reading?.details?.keyword, !keyword.isEmpty,
            let step = menu.steps.first(where: { $0.keywords.contains(keyword) })
        {
            return MenuStart(step: step.id, via: .keyword, text: keyword)
        }
        guard isNew || arrival.message.start != nil, !menu.start.isEmpty else { return nil }
        return MenuStart(step: menu.start, via: .start)
    }

    /// The same in a session, where a keyword can also be the answer to a question.
    func menuRestart(by arrival: Arrival, in session: Session, isNew: Bool) -> MenuStart? {
        guard let start = menuStart(for: arrival, in: session.project, isNew: isNew),
            start.via != .keyword || menuRun(of: session)?.expects(arrival.reading) != true
        else { return nil }
        return start
    }

    /// A message of a customer without an open session begins a conversation in the menu.
    mutating func openInMenu(
        _ arrival: Arrival, at start: MenuStart, _ chat: Chat, after previous: Session?,
        in slot: Int
    ) -> SessionID {
        let opened = openForBot(arrival, chat, after: previous, in: slot)
        var session = sessions[opened]!
        // The menu may ask for personal data, so the notice cannot wait for the handover.
        if session.id != previous?.id, session.earlierOwner == nil {
            sayPrivacyNotice(in: &session)
        }
        begin(at: start, arrival, &session, in: slot)
        store(session)
        return session.id
    }

    /// An agent has returned a session to the bot. Unless the first step would end the menu at
    /// once, the customer gets it now; otherwise their next message starts the menu.
    mutating func resumeMenu(_ session: inout Session, in slot: Int) {
        guard let menu = activeMenu(of: session.project), let first = menu.index(of: menu.start),
            menu.steps[first].action.kind.awaitsCustomer
        else { return }
        begin(at: MenuStart(step: menu.start, via: .start), nil, &session, in: slot)
    }

    /// Starts the latest version of the menu.
    private mutating func begin(
        at start: MenuStart, _ arrival: Arrival?, _ session: inout Session, in slot: Int
    ) {
        var run = newRun(of: features.menus.all[session.project]!.version, for: session, in: slot)
        if arrival?.hasWords == true, start.via != .keyword {
            run.place.hasAsked = true
            if level.has(.unreadMenuMessages) { run.place.hasUnreadMessage = true }
        }
        run.place.album = arrival?.message.extras.album ?? ""
        run.isBeyondLimit = arrival?.isBeyondLimit == true
        enter(start.step, via: start.via, text: start.text, &run, &session)
    }

    /// A run without a path. It keeps what the session's present run still owes the customer.
    func newRun(of version: Int64, for session: Session, in slot: Int) -> MenuRun {
        var place = MenuPlace(version: version)
        if let old = session.menuPlace {
            (place.hasAsked, place.hasContactButton) = (old.hasAsked, old.hasContactButton)
            place.hasUnreadMessage = old.hasUnreadMessage || old.holdsMessages
            place.requested = old.requested
        }
        return MenuRun(
            menu: features.menus.all[session.project]!.versions[version]!, place: place, slot: slot)
    }

    /// A message has joined a session in the state `bot`, in a project with a menu.
    mutating func continueMenu(_ arrival: Arrival, _ session: inout Session, in slot: Int) {
        let album = arrival.message.extras.album
        // An album is one message, but any of its parts can have the caption that answers.
        if !album.isEmpty, album == session.menuPlace?.album,
            menuRun(of: session)?.isAnswered(by: arrival) != true
        {
            return
        }
        if let start = menuRestart(by: arrival, in: session, isNew: session.menuPlace == nil) {
            return begin(at: start, arrival, &session, in: slot)
        }
        if arrival.choice != nil { return handOverFromMenu(&session, .button) }
        guard var run = menuRun(of: session) else {
            return handOverFromMenu(&session, session.menuPlace == nil ? .freeText : .disabled)
        }
        if arrival.isBeyondLimit, let to = run.comingHandover {
            return route(&session, to: to, cause: .freeText)
        }
        run.place.album = album
        if arrival.hasWords { run.place.hasAsked = true }
        if arrival.isFreeText { return takeReply(arrival, &run, &session) }
        if arrival.hasWords, level.has(.unreadMenuMessages) { run.place.hasUnreadMessage = true }
        ask(&run, &session)
    }

    /// Nil outside a menu, and if the conversation's version is no longer kept.
    func menuRun(of session: Session) -> MenuRun? {
        guard let place = session.menuPlace,
            let menu = features.menus.all[session.project]?.versions[place.version]
        else { return nil }
        return MenuRun(menu: menu, place: place, slot: roomSlots[session.project]!)
    }
}

extension Arrival {
    /// Whether it is neither `/start` nor one of the menu's commands.
    fileprivate var isFreeText: Bool { message.start == nil && reading?.command.isEmpty != false }

    /// Whether a person could answer it, as with `/help my parcel is lost`.
    fileprivate var hasWords: Bool {
        guard choice == nil else { return false }
        // Words after `/start` count from level 5, whose readings have details.
        let mayHaveWords = message.start == nil || reading?.details != nil
        return isFreeText || (mayHaveWords && reading?.answers.isEmpty == false)
    }
}
