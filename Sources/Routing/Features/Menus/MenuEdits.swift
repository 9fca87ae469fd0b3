import Wire

// What a customer's edit of a message means to a menu (level 5).
extension RoutingState {
    /// An edit can correct the last answer, or turn an invalid answer into a valid one. Otherwise a
    /// menu cannot tell what it has added, so a person must read it. The same holds once the
    /// project has no bot any more.
    mutating func followEditInMenu(_ edit: Arrival, in slot: Int) {
        let chat = Chat(project: rooms[slot].project.id, user: edit.message.user)
        guard hasMenu(chat.project) || !hasBot(chat.project),
            var session = latest[chat].flatMap({ sessions[$0] })
        else { return }
        let isRead = edit.reading?.details != nil && !isBarred(chat.user, of: chat.project)
        if isRead, let last = session.lastMenuAnswer, last.messageID == edit.message.messageID,
            edit.reading?.accepts(last.type, at: last.step) == true
        {
            correct(last, by: edit, in: &session)
            // Any text is a valid text answer, including one with a new request.
            if last.type != .text, edit.reading?.details?.hasFile == false { return }
        }
        // Nobody is notified of the edit if the session ended while it waited, or its agent left.
        // From level 6, such an edit has become a message instead.
        let lacksAgent =
            hasMenu(chat.project) && session.state == .completed && !session.isBotOnly
            && !editNotifiesLastAgent(of: session)
        guard session.state == .bot || session.hadOnlyBotConversation || lacksAgent else { return }
        guard var run = menuRun(of: session), run.place.delivery != .failed else {
            handOver(chat, HandoverRequest(.freeText))
            return
        }
        (run.place.hasAsked, run.place.hasUnreadMessage) = (true, true)
        noteActivity(in: &session, slot)
        let held = run.place.receipt?.held.firstIndex { $0.messageID == edit.message.messageID }
        if isRead, let held {
            let reply = reply(edit, to: run.step, in: session)
            run.place.receipt?.held[held] = reply
        }
        if isRead, run.isAnswered(by: edit) {
            takeReply(edit, &run, &session)
        } else {
            awaitCustomer(&run, &session)
        }
        store(session)
    }

    /// Stores the new value, unless somebody has changed the field since the answer.
    private mutating func correct(
        _ last: AcceptedAnswer, by edit: Arrival, in session: inout Session
    ) {
        guard digest(ofField: last.field, in: session) == last.digest,
            let value = value(of: edit, as: last.type, forField: last.field, in: session),
            storeAnswer(value, inField: last.field, of: &session)
        else { return }
        var new = last
        new.digest = digest(ofField: last.field, in: session)
        if new != last {
            session.lastMenuAnswer = new
            let visit = MenuVisit(
                step: last.step, kind: .question, via: .edit,
                text: value.characterPrefix(bytes: ProfileLimits.valueBytes), field: last.field)
            record(.menu(visit), in: &session)
        }
        store(session)
    }
}
