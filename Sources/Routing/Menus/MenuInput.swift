import Wire

// What a customer's messages and presses do in a project with a menu.
extension RoutingState {
    /// The step at which a message starts the menu.
    struct MenuStart {
        var step: Text
        var via: MenuVisit.Via
        var command: Text = ""
    }

    /// Where a message starts the project's menu; nil if it does not. A link or a command always
    /// does, and any other message only if `isNew`.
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
            return MenuStart(step: entry.step, via: .command, command: Text("/\(entry.command)"))
        }
        guard isNew || arrival.message.start != nil, !menu.start.isEmpty else { return nil }
        return MenuStart(step: menu.start, via: .start)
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
        let known = menus[session.project]!
        var place = MenuPlace(version: known.version)
        place.hasAsked = session.menuPlace?.hasAsked == true || arrival?.hasWords == true
        place.hasContactButton = session.menuPlace?.hasContactButton == true
        place.album = arrival?.message.extras.album ?? ""
        var run = MenuRun(menu: known.published!, place: place, slot: slot)
        enter(start.step, via: start.via, text: start.command, &run, &session)
    }

    /// A message has joined a session in the state `bot`, in a project with a menu.
    mutating func continueMenu(_ arrival: Arrival, _ session: inout Session, in slot: Int) {
        let album = arrival.message.extras.album
        if !album.isEmpty, album == session.menuPlace?.album { return }
        if let start = menuStart(for: arrival, in: session.project, isNew: session.menuPlace == nil)
        {
            return begin(at: start, arrival, &session, in: slot)
        }
        if arrival.choice != nil { return route(&session, Handover(.button), in: slot) }
        guard var run = menuRun(of: session, in: slot) else {
            let cause: HandoverCause = session.menuPlace == nil ? .freeText : .disabled
            return route(&session, Handover(cause), in: slot)
        }
        run.place.album = album
        if arrival.hasWords { run.place.hasAsked = true }
        guard arrival.isFreeText else { return ask(&run, &session) }
        let isInDoubt =
            run.place.delivery == .uncertain && run.place.repeats < MenuPlace.mostRepeats
        let question = run.step.action.question
        // Any text could be a new message, but a number or an address shows that the prompt came.
        if let question, arrival.reading?.answers.contains(question.answer) == true,
            !isInDoubt || question.answer != .text
        {
            return take(arrival, answering: question, &run, &session)
        }
        if isInDoubt {
            run.place.repeats += 1
            ask(&run, &session)
        } else if question != nil, !run.place.hadInvalidAnswer {
            run.place.hadInvalidAnswer = true
            ask(&run, &session, isRetry: true)
        } else {
            route(&session, Handover(question == nil ? .freeText : .invalidAnswer), in: slot)
        }
    }

    private mutating func take(
        _ arrival: Arrival, answering question: Menu.Question, _ run: inout MenuRun,
        _ session: inout Session
    ) {
        // A text that moderation withholds must not show in the profile or in the path.
        let value =
            arrival.verdict?.action == .confirm ? nil : question.answer.value(in: arrival.message)
        if let value { _ = storeAnswer(value, inField: question.field, of: &session) }
        let text = value?.characterPrefix(bytes: ProfileLimits.valueBytes) ?? ""
        run.place.press = nil
        enter(question.next, via: .answer, text: text, field: question.field, &run, &session)
    }

    /// Takes the press of a menu's button, whose numbers are `MenuPlace.prompt` and the choice.
    /// Only the presser's own latest session is looked at.
    mutating func pressMenuButton(_ numbers: [Int64], from user: TelegramID, in slot: Int)
        -> PressResult
    {
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard numbers.count == 2, var session = latest[chat].flatMap({ sessions[$0] }) else {
            return .outdated
        }
        let press = MenuPress(prompt: numbers[0], choice: numbers[1], at: now.time)
        guard hasMenu(chat.project), session.menuPlace?.prompt == press.prompt else {
            guard let last = session.lastMenuPress, last.prompt == press.prompt,
                last.choice == press.choice,
                now.time < last.at.adding(milliseconds: MenuPress.doubleTapMilliseconds)
            else { return .outdated }
            return .repeated
        }
        if var run = menuRun(of: session, in: slot) {
            guard let (step, label) = run.target(of: press.choice) else { return .outdated }
            noteActivity(in: &session, slot)
            run.place.press = press
            let via: MenuVisit.Via = press.choice == MenuPress.back ? .back : .button
            enter(step, via: via, text: label, &run, &session)
        } else {
            route(&session, Handover(.disabled), in: slot)
        }
        store(session)
        return .accepted
    }

    /// Nil outside a menu, and if the conversation's version is no longer kept.
    private func menuRun(of session: Session, in slot: Int) -> MenuRun? {
        guard let place = session.menuPlace,
            let menu = menus[session.project]?.versions[place.version]
        else { return nil }
        return MenuRun(menu: menu, place: place, slot: slot)
    }
}

extension RoutingState.Arrival {
    /// Whether it is neither `/start` nor one of the menu's commands.
    fileprivate var isFreeText: Bool { message.start == nil && reading?.command.isEmpty != false }

    /// Whether a person could answer it, as with `/help my parcel is lost`.
    fileprivate var hasWords: Bool {
        choice == nil && (isFreeText || (message.start == nil && reading?.answers.isEmpty == false))
    }
}
