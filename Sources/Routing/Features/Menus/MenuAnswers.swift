import Wire

// Which message answers a question, and what happens to the others.
extension RoutingState {
    /// Takes a message that is not a command at the current step.
    mutating func takeReply(_ arrival: Arrival, _ run: inout MenuRun, _ session: inout Session) {
        var reply = reply(arrival, to: run.step, in: session)
        reply.label = run.label(in: arrival.reading)
        // A caption can answer the question, but only a person can look at the file.
        if arrival.reading?.details?.hasFile == true { run.place.hasUnreadMessage = true }
        // Without a reading the message is never valid, and the journal omits its ID.
        guard let receipt = run.place.receipt, arrival.reading != nil else {
            // A step with buttons has no receipt, so only the time shows a double tap.
            if run.mayBeSecondTap(reply), run.place.press?.isRecent(at: now.time) == true {
                return awaitCustomer(&run, &session)
            }
            return judge(reply, &run, &session)
        }
        if let question = receipt.messageID {
            guard reply.messageID <= question else {
                // More may follow on the other subject, so only the repeated question counts.
                if arrival.reading?.mayBeOffTopic == true, !reply.isValid {
                    run.place.receipt = QuestionReceipt()
                }
                return judge(reply, &run, &session)
            }
            if !run.mayBeSecondTap(reply) { run.place.hasUnreadMessage = true }
        } else if run.waitsForConfirmation(reply) {
            run.place.receipt?.held = receipt.held.suffix(QuestionReceipt.mostHeld - 1) + [reply]
        } else {
            return judge(reply, &run, &session)
        }
        awaitCustomer(&run, &session)
    }

    /// The open question is not the last thing in the chat, so the next text may not answer it.
    func overtakeQuestion(in session: inout Session) {
        guard var place = session.menuPlace, place.receipt != nil, level.has(.offTopicMenuAnswers)
        else { return }
        place.isOvertaken = true
        session.menuProgress = .at(place)
    }

    /// The same after a press that may cause no message, such as a changed rating.
    mutating func overtakeQuestion(of user: TelegramID, in slot: Int) {
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard level.has(.offTopicMenuAnswers), var session = latest[chat].flatMap({ sessions[$0] }),
            session.menuPlace != nil
        else { return }
        overtakeQuestion(in: &session)
        store(session)
    }

    /// What a message is to a step. Only the reading decides whether it is valid, because a replay
    /// has no text.
    func reply(_ arrival: Arrival, to step: Menu.Step, in session: Session) -> MenuReply {
        var reply = MenuReply(messageID: arrival.message.messageID, isValid: false)
        guard let question = step.action.question, let reading = arrival.reading else {
            return reply
        }
        if reading.accepts(question.answer, at: step.id) {
            reply.isValid = true
            reply.value = value(
                of: arrival, as: question.answer, forField: question.field, in: session)
        } else if question.answer == .number, reading.details?.isAmbiguous == true,
            arrival.verdict?.action != .confirm
        {
            reply.readings = TypedAnswer(arrival.message).number?.readings ?? []
        }
        return reply
    }

    /// A valid answer as a field stores it. A text field keeps a number as it was typed.
    func value(of arrival: Arrival, as type: Menu.Answer, forField key: Text, in session: Session)
        -> Text?
    {
        // A text that moderation withholds must not show in the profile or in the path.
        guard arrival.verdict?.action != .confirm else { return nil }
        guard arrival.reading?.details != nil else { return type.legacyValue(in: arrival.message) }
        let isText =
            type == .number && customerSchema(of: session.project).field(key)?.kind != .number
        return TypedAnswer(arrival.message).value(as: isText ? .text : type)
    }

    /// Stores what a button sets, which is an answer too (level 5). The caller stores the session.
    mutating func apply(_ effect: Menu.Effect, to session: inout Session) {
        if !effect.language.isEmpty {
            setLanguage(effect.language, of: &session)
            session.chosenLanguage = effect.language
        }
        storeChoice(tag: effect.tag, value: effect.value, inField: effect.field, of: &session)
    }

    /// The value for `AcceptedAnswer.digest`.
    func digest(ofField key: Text, in session: Session) -> Text {
        customerSchema(of: session.project).field(key).flatMap { session.profile[$0.number] }?
            .masked ?? ""
    }

    /// Telegram has confirmed the current step's message. The first valid message after it is the
    /// answer.
    mutating func noteQuestionSent(_ messageID: Int64, in session: inout Session) {
        guard var run = menuRun(of: session), let receipt = run.place.receipt,
            receipt.messageID == nil, run.place.delivery != .failed
        else { return }
        (run.place.receipt, run.place.delivery) = (QuestionReceipt(messageID: messageID), .normal)
        let later = receipt.held.filter { $0.messageID > messageID }
        let answer = later.first { $0.isValid || $0.label?.choice != nil }
        let reply = hasMenu(session.project) ? answer ?? later.last : nil
        var others = receipt.held
        if let taken = others.firstIndex(where: { $0 == reply }) { others.remove(at: taken) }
        if let label = reply?.label, label.choice != nil { others.removeAll { $0.label == label } }
        if !others.allSatisfy(run.mayBeSecondTap) { run.place.hasUnreadMessage = true }
        guard let reply else { return setMenuPlace(run.place, of: &session) }
        judge(reply, &run, &session)
    }

    private mutating func judge(_ reply: MenuReply, _ run: inout MenuRun, _ session: inout Session)
    {
        if let choice = reply.label?.choice, let move = run.move(for: choice) {
            let press = MenuPress(prompt: MenuPress.typed, choice: choice, at: now.time)
            return make(move, by: press, &run, &session)
        }
        // A button of an earlier question's keyboard is no answer, unless the customer insists.
        if reply.label == .outdated, run.place.hasContactButton, !run.place.hadInvalidAnswer {
            run.place.hadInvalidAnswer = true
            return ask(&run, &session)
        }
        let isInDoubt = run.place.delivery.isInDoubt && run.place.repeats < MenuPlace.mostRepeats
        let question = run.step.action.question
        if let question, reply.isValid {
            // The contact button shows that its question arrived. Before level 5, so did a number
            // or an address.
            let hasArrived =
                run.place.receipt.map { $0.messageID != nil || question.answer == .phone }
                ?? (!isInDoubt || question.answer != .text)
            if hasArrived { return take(reply, answering: question, &run, &session) }
        }
        if level.has(.unreadMenuMessages) { run.place.hasUnreadMessage = true }
        if isInDoubt {
            run.place.repeats += 1
            ask(&run, &session)
        } else if question != nil, !run.place.hadInvalidAnswer {
            run.place.hadInvalidAnswer = true
            ask(&run, &session, after: reply)
        } else {
            handOverFromMenu(&session, question == nil ? .freeText : .invalidAnswer)
        }
    }

    private mutating func take(
        _ reply: MenuReply, answering question: Menu.Question, _ run: inout MenuRun,
        _ session: inout Session
    ) {
        if let value = reply.value { _ = storeAnswer(value, inField: question.field, of: &session) }
        let text = reply.value?.characterPrefix(bytes: ProfileLimits.valueBytes) ?? ""
        run.place.press = nil
        if level.has(.editedMenuAnswers) {
            run.place.lastAnswer = AcceptedAnswer(
                messageID: reply.messageID, step: run.step.id, type: question.answer,
                field: question.field, digest: digest(ofField: question.field, in: session))
        }
        enter(question.next, via: .answer, text: text, field: question.field, &run, &session)
    }
}

extension MenuRun {
    /// Whether a message is held until Telegram has confirmed the current question. After an
    /// interruption that may never happen, so only an answer that needs the confirmation waits.
    fileprivate func waitsForConfirmation(_ reply: MenuReply) -> Bool {
        guard place.delivery == .interrupted else { return place.delivery == .normal }
        return place.holdsMessages
            || (reply.isValid && reply.label == nil && step.action.question?.answer != .phone)
    }

    /// Whether a message is the label of Back or Skip, and such a message led to the current step.
    fileprivate func mayBeSecondTap(_ reply: MenuReply) -> Bool {
        reply.label != nil && place.press?.prompt == MenuPress.typed
    }
}
