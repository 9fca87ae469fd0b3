import Wire

/// A conversation's way through its version of a menu, while one entry moves it.
struct MenuRun {
    let menu: Menu
    var place: MenuPlace
    let slot: Int
    /// Whether the customer exceeds the flood limit, and so goes straight to their handover.
    var isBeyondLimit = false

    /// Where a button leads.
    struct Move {
        var step: Text
        var via: MenuVisit.Via
        /// The default label of one of the manager's buttons.
        var label: Text = ""
        var effect = Menu.Effect()
    }

    static let backLabel = Localized("‹ Back", [.init("zh", "‹ 返回")])
    static let skipLabel = Localized("Skip", [.init("zh", "跳过")])
    private static let contactLabel = Localized(
        "Share my phone number", [.init("zh", "分享我的手机号")])

    /// The current step.
    var step: Menu.Step { menu.steps[Int(place.path.last!)] }

    /// Sets the menu's timeout, which applies once the customer has asked something.
    mutating func restartTimeout(at time: LogTime) {
        let timeout = Int64(menu.timeoutSeconds) * 1000
        place.due = place.hasAsked ? time.adding(milliseconds: timeout) : nil
    }

    /// The step to which Back leads.
    private var previous: Menu.Step? {
        place.path.dropLast().map { menu.steps[Int($0)] }.last { $0.action.kind.awaitsCustomer }
    }

    /// Where a button leads; nil if the current step has no such button.
    func move(for choice: Int64) -> Move? {
        if choice == MenuPress.back {
            return step.action.hasBack ? previous.map { Move(step: $0.id, via: .back) } : nil
        }
        if let question = step.action.question {
            guard choice == MenuPress.skip, question.allowsSkip else { return nil }
            return Move(step: question.next, via: .skip)
        }
        let buttons = step.action.buttons
        guard choice <= buttons.count, buttons[Int(choice) - 1].url.isEmpty else { return nil }
        return Move(buttons[Int(choice) - 1])
    }

    /// The Back or Skip whose label a message is; nil for other messages.
    func label(in reading: MenuReading?) -> MenuReply.Label? {
        guard let details = reading?.details, details.isBack || !details.skippedSteps.isEmpty
        else { return nil }
        if details.skippedSteps.contains(step.id), move(for: MenuPress.skip)?.via == .skip {
            return .skip
        }
        // Under inline buttons, the keyboard of a phone question stays on the screen.
        let takesText = step.action.kind == .question || place.hasContactButton
        return details.isBack && takesText && move(for: MenuPress.back) != nil ? .back : .outdated
    }

    /// Whether the current step has a use for a message, which is then not a keyword.
    func expects(_ reading: MenuReading?) -> Bool {
        label(in: reading)?.choice != nil
            || step.action.question.map { reading?.accepts($0.answer, at: step.id) } == true
    }

    /// Whether a message is a valid answer, written after the current question arrived.
    func isAnswered(by arrival: Arrival) -> Bool {
        guard let question = step.action.question, let asked = place.receipt?.messageID,
            let reading = arrival.reading, reading.details != nil
        else { return false }
        return arrival.message.messageID > asked && reading.accepts(question.answer, at: step.id)
    }

    /// Why an answer was invalid; nil if the question or its `retry` says enough.
    func hint(after reply: MenuReply, in language: Text) -> Text? {
        if reply.readings.count == 2 {
            return RetryHints.text(RetryHints.ambiguous, reply.readings, in: language)
        }
        guard let question = step.action.question, question.answer == .phone,
            question.retry.text(for: language, or: "").isEmpty
        else { return nil }
        let label = Self.contactLabel(of: question, in: language)
        return RetryHints.text(RetryHints.pressButton, [label], in: language)
    }

    private static func contactLabel(of question: Menu.Question, in language: Text) -> Text {
        question.contactLabel.text(for: language, or: contactLabel)
    }

    /// The controls of the current step's message.
    func keyboard(in language: Text, at level: FeatureLevel) -> Keyboard? {
        func button(_ label: Text, _ choice: Int64) -> [BotMessage.Button] {
            var numbers = [place.prompt, choice]
            if level.has(.oldMenuButtons), let move = move(for: choice) {
                let keys = [step.id, move.step] + (move.effect.isEmpty ? [] : [move.label])
                numbers += keys.map(Menu.key)
            }
            return [BotMessage.Button(text: label, data: ButtonPress(.menu, numbers).data)]
        }
        let own = backAndSkip(in: language)
        switch step.action {
        case .buttons(let buttons):
            let rows = buttons.enumerated().map { number, each in
                let label = each.label.text(for: language, or: Localized(each.label.standard))
                return each.url.isEmpty
                    ? button(label, Int64(number + 1))
                    : [BotMessage.Button(text: label, url: each.url)]
            }
            return .inline(rows + own.map(button))
        case .question(let question) where question.answer.hasContactButton:
            return .requestContact(
                label: Self.contactLabel(of: question, in: language), others: own.map(\.label))
        case .question where !own.isEmpty: return .inline(own.map(button))
        case .question, .handover, .end:
            return place.hasContactButton ? .remove : nil
        }
    }

    /// The buttons that the menu adds to the current step.
    private func backAndSkip(in language: Text) -> [(label: Text, choice: Int64)] {
        var buttons: [(label: Text, choice: Int64)] = []
        if let question = step.action.question, question.allowsSkip {
            let label = question.skipLabel.text(for: language, or: Self.skipLabel)
            buttons.append((label, MenuPress.skip))
        }
        if move(for: MenuPress.back) != nil {
            buttons.append((menu.back.text(for: language, or: Self.backLabel), MenuPress.back))
        }
        return buttons
    }
}

extension MenuRun.Move {
    init(_ button: Menu.Button) {
        self.init(
            step: button.step, via: .button, label: button.label.standard, effect: button.effect)
    }
}

// How a conversation takes a step.
extension RoutingState {
    /// Moves a session to a step of a published menu, and carries the step out.
    mutating func enter(
        _ id: Text, via: MenuVisit.Via, text: Text = "", field: Text = "", _ run: inout MenuRun,
        _ session: inout Session
    ) {
        let id = run.isBeyondLimit ? run.menu.handover(from: id)?.id ?? id : id
        let position = UInt32(run.menu.index(of: id)!)
        let earlier = run.place.path.firstIndex(of: position)
        run.place.path = run.place.path.prefix(earlier ?? .max) + [position]
        (run.place.prompt, run.place.repeats, run.place.hadInvalidAnswer) = (now.index, 0, false)
        let step = run.step
        if run.place.holdsMessages { run.place.hasUnreadMessage = true }
        run.place.receipt =
            level.has(.menuQuestionReceipts) && step.action.kind == .question ? .init() : nil
        var visit = MenuVisit(step: id, kind: step.action.kind, via: via, text: text, field: field)
        if level.has(.menuStepNames) { visit.name = run.menu.title(of: step) }
        record(.menu(visit), in: &session)
        switch step.action {
        case .buttons, .question: ask(&run, &session)
        case .handover(let to):
            // A path takes each branch once, so that it ends with a person even at night.
            if !to.whenClosed.isEmpty, earlier == nil, !run.isBeyondLimit,
                openTimes(of: session.project)?.isOpen(at: now.time) == false
            {
                if level.has(.menuHandoverDestination) {
                    (run.place.requested, run.place.hasAsked) = (to, true)
                }
                return enter(to.whenClosed, via: .closed, &run, &session)
            }
            leave(run, &session)
            route(&session, to: to, cause: .menu)
        case .end:
            leave(run, &session)
            if level.has(.menuHandoverDestination), let requested = run.requested {
                route(&session, to: requested, cause: .menu)
            } else if run.place.hasUnreadMessage {
                route(&session, Handover(.freeText), in: run.slot)
            } else {
                complete(&session, by: nil, in: run.slot)
            }
        }
    }

    /// Sends the current step's message and waits for the customer. After an invalid answer, it
    /// sends the question's retry.
    mutating func ask(
        _ run: inout MenuRun, _ session: inout Session, after invalid: MenuReply? = nil
    ) {
        var prompt = prompt(of: run, for: session)
        if let invalid, let retry = run.step.action.question?.retry {
            prompt.formatted = retry.visible(for: session.spokenLanguage) ?? prompt.formatted
            prompt.picture = nil
            if level.has(.menuAnswerHints),
                let hint = run.hint(after: invalid, in: session.spokenLanguage)
            {
                prompt.formatted = prompt.formatted.preceded(by: Text("\(hint)\n\n"))
            }
        }
        if automatic(prompt.formatted, for: session).isEmpty {
            prompt.formatted = FormattedText(Self.blankPrompt)
        }
        (prompt.feature, prompt.endsEntry) = (.menu, true)
        run.place.message = say(prompt, in: &session)
        run.place.isOvertaken = false
        run.place.delivery = .normal
        // A message with inline buttons cannot also remove the contact button.
        if let question = run.step.action.question,
            question.answer.hasContactButton || prompt.keyboard == .remove
        {
            run.place.hasContactButton = question.answer.hasContactButton
        }
        awaitCustomer(&run, &session)
        if run.place.message == nil { noteMenuDelivery(.failed, in: &session) }
    }

    /// Stays at the current step, and restarts the timeout.
    mutating func awaitCustomer(_ run: inout MenuRun, _ session: inout Session) {
        run.restartTimeout(at: now.time)
        if level.has(.uncertainMenuSteps) { run.place.limitWait(at: now.time) }
        setMenuPlace(run.place, of: &session)
    }

    /// Sends the message of the last step.
    private mutating func leave(_ run: MenuRun, _ session: inout Session) {
        let last = say(prompt(of: run, for: session), in: &session)
        setMenuPlace(nil, of: &session)
        if last != nil { session.hasStaleContactButton = false }
        session.menuProgress = .after(run.place.lastAnswer, run.place.press)
    }

    private func prompt(of run: MenuRun, for session: Session) -> Prompt {
        let (step, language) = (run.step, session.spokenLanguage)
        let own = step.text.visible(for: language) ?? step.text.formatted(for: "")
        return Prompt(
            text: own.text, entities: own.entities,
            keyboard: run.keyboard(in: language, at: level), picture: step.picture)
    }
}

extension Menu.Kind {
    /// Whether a conversation stays at such a step.
    var awaitsCustomer: Bool { self == .buttons || self == .question }
}

extension Menu.Action {
    /// Whether such a step offers Back if there is a step to go back to.
    var hasBack: Bool { kind == .buttons || question?.allowsBack == true }
}

extension Localized {
    /// The text for a language, or the fallback's if Telegram would show nothing of it.
    fileprivate func text(for language: Text, or fallback: Localized) -> Text {
        visible(for: language)?.text ?? fallback.text(for: language)
    }

    /// The version for a language; nil if Telegram would show nothing of it.
    fileprivate func visible(for language: Text) -> FormattedText? {
        let own = formatted(for: language)
        return own.text.messageParts.isEmpty ? nil : own
    }
}
