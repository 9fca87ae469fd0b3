import Wire

// Setting and clearing the mark, from level 5 on.
extension RoutingState {
    /// Whether a message marks its session if it does not arrive. Edits, deletions and automatic
    /// messages do not.
    func needsDecision(_ message: OutboxMessage) -> Bool {
        level.has(.undeliveredList) && message.agent != .automatic && message.origin == nil
            && message.act.target == nil && lifecycle(of: .project(message.project)) == .active
    }

    /// Why an agent may not resend or dismiss a message; nil if they may.
    func refusalToDecide(on id: OutboxID, by agent: AgentID) -> Refusal? {
        guard let message = outgoing[id], message.interruptedAt == nil,
            let session = sessions[message.session], canSee(agent, session)
        else { return .notFound }
        let hadIt =
            level.has(.undeliveredList) && session.decidingAgent == agent
            && canReply(agent, session.project)
        guard session.owner == agent || hadIt || isManager(agent, of: session.project) else {
            return session.owner.map { .ownedBy($0) } ?? .forbidden
        }
        return message.state.isStuck ? nil : .wrongState
    }

    /// Applies `UndeliveredCommand.dismiss`. The history keeps the message and its state.
    mutating func dismiss(_ id: OutboxID, by agent: AgentID) -> Outcome {
        if let refusal = refusalToDecide(on: id, by: agent) { return .refused(refusal) }
        let message = outgoing[id]!
        for each in [message] + albumMates(of: message) where each.state.isStuck {
            outgoing.remove(each.id)
            draft.messages.note(each.id)
            unmark(each, isAnswer: false)
        }
        return .done(id: id.rawValue)
    }

    /// Takes a message out of its session's mark. `isAnswer` says that the customer will get it.
    mutating func unmark(_ message: OutboxMessage, isAnswer: Bool) {
        guard var session = sessions[message.session], session.undelivered != nil else { return }
        unmark(message.id, isAnswer: isAnswer, in: &session)
        store(session)
    }

    /// Updates the mark after a reply's delivery state has changed.
    mutating func followUndelivered(_ change: ReplyChange, in session: inout Session) {
        let message = change.message
        switch change.kind {
        case .undelivered:
            guard needsDecision(message), outgoing[message.id] != nil else { return }
            let messages = (session.undelivered?.messages ?? []) + [message.id]
            session.undelivered = UndeliveredReplies(
                messages: messages.sorted(), index: now.index, author: message.agent)
            notifyOfUndelivered(in: session)
            didFailReply(in: session)
        case .confirmed: unmark(message.id, isAnswer: true, in: &session)
        case .givenUp: unmark(message.id, isAnswer: false, in: &session)
        case .removed, .edited: break
        }
    }

    /// A session was completed or returned to the bot. Its marked replies stay in the outbox, and
    /// its other failed messages are given up. The agent may not have noticed the failure, and is
    /// notified again.
    mutating func carryOverUndelivered(in session: inout Session) {
        // Nothing can be resent to a customer who is known to have blocked the bot.
        if session.isOutOfReach || lifecycle(of: .project(session.project)) != .active {
            session.undelivered = nil
        }
        // A failure can itself end the session, before `followUndelivered` has marked it.
        var pending = draft.replyChanges.map(\.message).filter { needsDecision($0) }.map(\.id)
        if !outgoing.interrupted.isEmpty { pending += outgoing.interrupted.ascending() }
        forgetUndelivered(in: session, except: (session.undelivered?.messages ?? []) + pending)
        session.undelivered?.index = now.index
        notifyOfUndelivered(in: session)
    }

    /// Removes the marks from all sessions of a customer who is about to be erased.
    mutating func unmarkForErasure(latest: inout Session) {
        latest.undelivered = nil
        for message in outgoing.messages(of: latest.chat) where message.session != latest.id {
            unmark(message, isAnswer: false)
        }
    }

    /// Gives up the undelivered replies of an archived project, as far as the budget reaches.
    mutating func giveUpUndelivered(in project: ProjectID, _ budget: inout Int) {
        while budget > 0, let id = undelivered[.project(project)].first {
            budget -= 1
            var session = sessions[id]!
            session.undelivered = nil
            forgetUndelivered(in: session)
            store(session)
        }
    }

    private mutating func unmark(_ id: OutboxID, isAnswer: Bool, in session: inout Session) {
        guard session.undelivered != nil else { return }
        session.unmark(id)
        guard isAnswer, session.undelivered == nil, session.state == .completed else { return }
        didFinish(&session, in: roomSlots[session.project]!)
    }

    private mutating func notifyOfUndelivered(in session: Session) {
        guard let author = session.undelivered?.author else { return }
        if let agent = session.decidingAgent, agent != author {
            notify(agent, of: .undelivered, in: session)
        }
        if canSee(author, session) { notify(author, of: .undelivered, in: session) }
    }
}
