import Wire

// What a press of a menu's button does. The button's numbers are `MenuPlace.prompt` and the choice.
// From level 5, the keys of its step and its target follow, so that it works after its prompt.
// A button that sets something ends with the key of its label.
extension RoutingState {
    /// Takes a press. Only the presser's own latest session is looked at.
    mutating func pressMenuButton(
        _ numbers: [Int64], from user: TelegramID, _ presser: Presser?, in slot: Int
    ) -> PressResult {
        guard numbers.count == 2 || ((4...5).contains(numbers.count) && level.has(.oldMenuButtons))
        else {
            return .outdated
        }
        let chat = Chat(project: rooms[slot].project.id, user: user)
        let known = latest[chat].flatMap { sessions[$0] }
        let press = MenuPress(prompt: numbers[0], choice: numbers[1], at: now.time)
        guard var session = known, hasMenu(chat.project), session.menuPlace?.prompt == press.prompt
        else {
            if known?.lastMenuPress?.isRepeated(by: press) == true { return .repeated }
            guard level.has(.oldMenuButtons), user.rawValue > 0 else { return .outdated }
            return pressOldButton(press, keys: Array(numbers[2...]), chat, known, presser, in: slot)
        }
        if var run = menuRun(of: session) {
            guard let move = run.move(for: press.choice) else { return .outdated }
            if level.has(.menuPressFloodLimit), isFlooding(&session, MessageExtras(), in: slot) {
                guard level.has(.requestsBeyondFloodLimit),
                    run.menu.handover(from: move.step) != nil
                else {
                    return .limited
                }
                run.isBeyondLimit = true
            }
            noteActivity(in: &session, slot)
            make(move, by: press, &run, &session)
        } else {
            handOverFromMenu(&session, .disabled)
        }
        store(session)
        return .accepted
    }

    /// Carries out a button. Its effect comes first, so that the next step can depend on it.
    mutating func make(
        _ move: MenuRun.Move, by press: MenuPress, _ run: inout MenuRun, _ session: inout Session
    ) {
        run.place.press = press
        if !move.effect.isEmpty { apply(move.effect, to: &session) }
        enter(move.step, via: move.via, text: move.label, &run, &session)
    }

    /// An old button leads to its step if the menu still has that button, and otherwise starts the
    /// menu again. Once the menu is off, it leads to a person.
    private mutating func pressOldButton(
        _ press: MenuPress, keys: [Int64], _ chat: Chat, _ known: Session?, _ presser: Presser?,
        in slot: Int
    ) -> PressResult {
        guard let stored = features.menus.all[chat.project], let published = stored.published else {
            return .outdated
        }
        let way = stored.way(of: press.choice, keys: keys, from: known?.menuPlace)
        guard !isWithPerson(chat) else {
            if let way, way.isHandover, way.move.via != .skip {
                noteRequestForPerson(in: chat, recordsPress: true)
            }
            return .outdated
        }
        // A program has the conversations that ask for no person.
        if hasProgram(chat.project), way?.isHandover == false { return .outdated }
        var known = known
        let isBeyondLimit = known != nil && isFlooding(&known!, MessageExtras(), in: slot)
        if isBeyondLimit, !level.has(.requestsBeyondFloodLimit) || !stored.leadsToPerson(way) {
            return .limited
        }
        var session = sessionInMenu(of: chat, known, presser, in: slot)
        if let way, stored.isEnabled {
            var run = newRun(of: way.version, for: session, in: slot)
            (run.place.path, run.isBeyondLimit) = (way.path, isBeyondLimit)
            make(way.move, by: press, &run, &session)
        } else if stored.isEnabled, !published.start.isEmpty {
            var run = newRun(of: stored.version, for: session, in: slot)
            (run.place.press, run.isBeyondLimit) = (press, isBeyondLimit)
            enter(published.start, via: .start, &run, &session)
        } else {
            if case .handover(let to)? = way?.target.action {
                route(&session, to: to, cause: .button)
            } else {
                handOverFromMenu(&session, .button)
            }
            session.menuProgress = .left(press)
        }
        store(session)
        return .accepted
    }

    /// Whether an update is the press of a menu's button that works without a session.
    func isWorkingMenuPress(_ update: InboundUpdate) -> Bool {
        guard level.has(.oldMenuButtons), case .callback(_, let data) = update.content,
            let press = ButtonPress(data: data), press.feature == .menu
        else { return false }
        return [2, 4, 5].contains(press.numbers.count)
            && features.menus.all[update.project]?.published != nil
    }

    /// The session in the state `bot` that a press continues or begins; the caller stores it.
    private mutating func sessionInMenu(
        of chat: Chat, _ known: Session?, _ presser: Presser?, in slot: Int
    ) -> Session {
        if var session = known, session.state == .bot {
            noteActivity(in: &session, slot)
            return session
        }
        let isContinued = known.map { mayReopen($0, nil, in: slot) } ?? false
        var session = beginWithBot(
            chat, after: known, isContinued: isContinued, presser: presser, in: slot)
        if known == nil { _ = isFlooding(&session, MessageExtras(), in: slot) }
        // A press proves that the customer has not blocked the bot.
        session.unreachable = nil
        if hasMenu(chat.project), session.id != known?.id, session.earlierOwner == nil {
            sayPrivacyNotice(in: &session)
        }
        return session
    }
}

/// Where an old button leads.
private struct ButtonWay {
    var version: Int64
    /// The path up to the button's step.
    var path: [UInt32]
    var target: Menu.Step
    var move: MenuRun.Move

    var isHandover: Bool { target.action.kind == .handover }
}

extension ProjectMenu {
    /// Whether an old button leads to a person. `way` is nil if the menu has lost the button.
    fileprivate func leadsToPerson(_ way: ButtonWay?) -> Bool {
        guard isEnabled, let menu = versions[way?.version ?? version] else { return true }
        let step = way?.target.id ?? menu.start
        return step.isEmpty || menu.handover(from: step) != nil
    }

    /// Finds a button in the conversation's version, or else in the latest. A modified client can
    /// send any keys, so they must name a button of the menu, or for Back a step on the path.
    fileprivate func way(of choice: Int64, keys: [Int64], from place: MenuPlace?) -> ButtonWay? {
        guard keys.count >= 2 else { return nil }
        for version in [place?.version, version].compactMap({ $0 }) {
            guard let menu = versions[version],
                let source = menu.steps.firstIndex(where: { Menu.key(of: $0.id) == keys[0] }),
                let target = menu.steps.firstIndex(where: { Menu.key(of: $0.id) == keys[1] })
            else { continue }
            let (path, step) = (version == place?.version ? place!.path : [], menu.steps[target])
            if choice == MenuPress.back {
                guard menu.steps[source].action.hasBack, step.action.kind.awaitsCustomer,
                    path.contains(UInt32(target))
                else { continue }
                let move = MenuRun.Move(step: step.id, via: .back)
                return ButtonWay(version: version, path: path, target: step, move: move)
            }
            let label = keys.dropFirst(2).first
            guard let move = menu.steps[source].move(for: choice, to: step.id, labelKey: label)
            else { continue }
            let before = path.prefix(path.firstIndex(of: UInt32(source)) ?? 0)
            return ButtonWay(
                version: version, path: before + [UInt32(source)], target: step, move: move)
        }
        return nil
    }
}

extension Menu.Step {
    /// What an old button of this step does now. The manager may have moved the button, and several
    /// may share a target, as those of a language choice do. So only its label gives it an effect.
    fileprivate func move(for choice: Int64, to target: Text, labelKey: Int64?) -> MenuRun.Move? {
        if let question = action.question {
            let isSkip = question.allowsSkip && choice == MenuPress.skip && labelKey == nil
            return isSkip && question.next == target ? MenuRun.Move(step: target, via: .skip) : nil
        }
        let fitting = action.buttons.enumerated().filter { _, button in
            guard button.url.isEmpty, button.step == target else { return false }
            return labelKey == nil
                || (!button.effect.isEmpty && Menu.key(of: button.label.standard) == labelKey)
        }
        guard let found = fitting.first(where: { $0.offset + 1 == choice }) ?? fitting.first else {
            return nil
        }
        var move = MenuRun.Move(found.element)
        if labelKey == nil { move.effect = Menu.Effect() }
        return move
    }
}
