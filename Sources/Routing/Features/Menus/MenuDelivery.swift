import Wire

// What a conversation does when its step's message fails, or may not have arrived.
extension RoutingState {
    /// The delivery of a message that a customer is to answer has ended.
    mutating func menuPromptSettled(_ message: OutboxMessage) {
        guard var session = sessions[message.session], session.menuPlace?.message == message.id
        else { return }
        let isInterrupted = message.interruptedAt != nil
        switch message.state {
        case .uncertain: noteMenuDelivery(isInterrupted ? .interrupted : .uncertain, in: &session)
        case .failed, .withdrawn: noteMenuDelivery(.failed, in: &session)
        case .sent(let id) where session.menuPlace?.receipt != nil || isInterrupted:
            noteStepSent(id, in: &session)
        case .queued, .sending, .sent: return
        }
        store(session)
    }

    /// Telegram has confirmed the current step's message.
    mutating func noteStepSent(_ messageID: Int64, in session: inout Session) {
        if session.menuPlace?.delivery == .interrupted, var run = menuRun(of: session) {
            run.place.delivery = .normal
            run.restartTimeout(at: session.place)
            run.place.due = run.place.due.map { max($0, now.time.adding(milliseconds: 1)) }
            setMenuPlace(run.place, of: &session)
        }
        noteQuestionSent(messageID, in: &session)
    }

    /// A failed message hands the conversation over in a later entry, because the same failure may
    /// show that the customer has blocked the bot, which ends the conversation.
    mutating func noteMenuDelivery(_ delivery: MenuPlace.Delivery, in session: inout Session) {
        guard var place = session.menuPlace, place.delivery != .failed else { return }
        // Only a person can tell whether a held message answers a question that may be lost.
        place.delivery = place.holdsMessages && delivery != .interrupted ? .failed : delivery
        if place.delivery == .failed { place.due = now.time.adding(milliseconds: 1) }
        if level.has(.uncertainMenuSteps) { place.limitWait(at: now.time) }
        setMenuPlace(place, of: &session)
    }

    /// The customers who may have missed the end of their menu, and have stayed silent since.
    public func customersWithoutEnding(at time: LogTime) -> [Chat] {
        outgoing.interrupted.ascending().compactMap { id in
            let message = outgoing[id]!
            // The age is negative after a reset of log time.
            let age = abs(time.milliseconds - message.interruptedAt!.milliseconds)
            let isDue = age >= MenuPlace.silenceMilliseconds && isLastWordOfMenu(message)
            return isDue ? message.address : nil
        }
    }

    /// Whether a message belongs to the step that ended its customer's menu, nothing has
    /// happened since, and a person could take over.
    func isLastWordOfMenu(_ message: OutboxMessage) -> Bool {
        guard message.isProjectText, message.feature == nil, hasMenu(message.project),
            latest[message.address] == message.session, let session = sessions[message.session]
        else { return false }
        return !session.isHolder && session.completedAt == message.at
            && !session.isOutOfReach && !isBarred(session.user, of: session.project)
            && lifecycle(of: .project(session.project)) == .active
    }
}

extension MenuPlace {
    /// How long a customer may stay silent after a message that may not have arrived.
    static let silenceMilliseconds: Int64 = 45_000
    /// How long their answer waits for the confirmation of an interrupted question.
    static let holdMilliseconds: Int64 = 10_000

    /// Brings the handover forward if the customer may not have the step's message.
    mutating func limitWait(at time: LogTime) {
        guard delivery != .normal else { return }
        let wait = holdsMessages ? Self.holdMilliseconds : Self.silenceMilliseconds
        let limit = time.adding(milliseconds: wait)
        due = min(due ?? limit, limit)
    }
}
