import Wire

// Which message answers a question, and what happens to the others.
extension RoutingState {
    /// Takes a message that is not a command at the current step.
    mutating func takeReply(_ arrival: Arrival, _ run: inout MenuRun, _ session: inout Session) {
        var reply = MenuReply(messageID: arrival.message.messageID, isValid: false)
        if let answer = run.step.action.question?.answer,
            arrival.reading?.answers.contains(answer) == true
        {
            reply.isValid = true
            // A text that moderation withholds must not show in the profile or in the path.
            if arrival.verdict?.action != .confirm {
                reply.value = answer.value(in: arrival.message)
            }
        }
        // Without a reading the message is never valid, and the journal omits its ID.
        guard let receipt = run.place.receipt, arrival.reading != nil else {
            return judge(reply, &run, &session)
        }
        if let question = receipt.messageID {
            guard reply.messageID <= question else { return judge(reply, &run, &session) }
            run.place.hasUnreadMessage = true
        } else if run.place.delivery == .normal {
            run.place.receipt?.held = receipt.held.suffix(QuestionReceipt.mostHeld - 1) + [reply]
        } else {
            return judge(reply, &run, &session)
        }
        awaitCustomer(&run, &session)
    }

    /// Telegram has confirmed the current step's message. The first valid message after it is the
    /// answer.
    mutating func noteQuestionSent(_ messageID: Int64, in session: inout Session) {
        guard var run = menuRun(of: session), let receipt = run.place.receipt,
            receipt.messageID == nil, run.place.delivery != .failed
        else { return }
        (run.place.receipt, run.place.delivery) = (QuestionReceipt(messageID: messageID), .normal)
        let later = receipt.held.filter { $0.messageID > messageID }
        let reply = hasMenu(session.project) ? later.first(where: \.isValid) ?? later.last : nil
        if receipt.held.count > (reply == nil ? 0 : 1) { run.place.hasUnreadMessage = true }
        guard let reply else { return setMenuPlace(run.place, of: &session) }
        judge(reply, &run, &session)
    }

    private mutating func judge(_ reply: MenuReply, _ run: inout MenuRun, _ session: inout Session)
    {
        let isInDoubt =
            run.place.delivery == .uncertain && run.place.repeats < MenuPlace.mostRepeats
        let question = run.step.action.question
        if let question, reply.isValid {
            // The contact button shows that its question arrived. Before level 5, so did a number
            // or an address.
            let hasArrived =
                run.place.receipt.map { $0.messageID != nil || question.answer == .phone }
                ?? (!isInDoubt || question.answer != .text)
            if hasArrived { return take(reply, answering: question, &run, &session) }
        }
        if level >= .fifth { run.place.hasUnreadMessage = true }
        if isInDoubt {
            run.place.repeats += 1
            ask(&run, &session)
        } else if question != nil, !run.place.hadInvalidAnswer {
            run.place.hadInvalidAnswer = true
            ask(&run, &session, isRetry: true)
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
        enter(question.next, via: .answer, text: text, field: question.field, &run, &session)
    }
}
