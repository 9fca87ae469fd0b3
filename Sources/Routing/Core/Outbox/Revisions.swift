import Wire

// What agents do with messages that they wrote. The state holds no history, so the node that takes
// the wish in reads the message there: it checks the author and tells Telegram's number.
extension RoutingState {
    /// Changes or deletes a message that is at Telegram. It goes through the outbox as a message
    /// does, and is an item of the history of its own: the old words stay there for who sees it.
    mutating func revise(
        _ id: SessionID, by agent: AgentID, _ target: SentMessage, _ revision: Revision,
        _ verdict: Verdict?
    ) -> Outcome {
        guard let session = sessions[id], canSee(agent, session) else {
            return .refused(.notFound)
        }
        guard canReply(agent, session.project) || isManager(agent, of: session.project) else {
            return .refused(.forbidden)
        }
        // It would bring words back, and a pseudonym is no chat.
        guard !isForgotten(session) else { return .refused(.wrongState) }
        let purpose: ChatDestination.Purpose = revision == .deletion ? .delete : .write
        if let refusal = refusal(to: purpose, target, in: session, at: now.time) {
            return .refused(refusal)
        }
        guard !isOutboxFull(for: session) else {
            return .refused(.invalid("too many messages wait for this chat"))
        }
        switch revision {
        case .text, .caption:
            if let refusal = revision.refusal { return .refused(refusal) }
        case .deletion:
            let first = now.time.adding(milliseconds: -Revision.deletableMilliseconds)
            guard target.at > first else {
                return .refused(.invalid("Telegram deletes no message older than 48 hours"))
            }
        }
        return marked(by: agent, verdict, in: id) { state in
            var session = state.sessions[id]!
            state.queue(revision, of: target, by: agent, in: &session)
            state.store(session)
            return .done(id: state.now.index * OutboxMessage.partsPerReply)
        }
    }

    private mutating func queue(
        _ revision: Revision, of target: SentMessage, by agent: AgentID,
        in session: inout Session
    ) {
        let (text, entities, act): (Text, [TextEntity], OutboxMessage.Act) =
            switch revision {
            case .text(let text, let entities, _): (text, entities, .edit(target))
            case .caption(let text, let entities, _): (text, entities, .editCaption(target))
            case .deletion: ("", [], .delete(target))
            }
        var message = OutboxMessage(
            id: OutboxID(now.index * OutboxMessage.partsPerReply), session: session.id,
            ordinal: session.historyCount, project: session.project, chat: session.user,
            agent: agent, at: now.time, text: text)
        message.entities = entities
        message.act = act
        if session.chatKind != .bot { message.connectedChat = address(of: session.chat)?.chat }
        message.original = revision.original
        keep(message)
        record(message.historyWhat, in: &session)
    }

    /// Changes a message that has not gone yet, in its place, and tells so in the history: the old
    /// words, which nobody got, are gone. Or withdraws it, also one that failed.
    mutating func reviseQueued(
        _ id: OutboxID, by agent: AgentID, _ revision: Revision, _ verdict: Verdict?
    ) -> Outcome {
        guard let message = outgoing[id], let session = sessions[message.session],
            canSee(agent, session)
        else { return .refused(.notFound) }
        guard message.agent == agent else { return .refused(.forbidden) }
        guard !isOnItsWay(message) else { return .refused(.wrongState) }
        switch (message.state, revision) {
        case (.queued, .text(let text, let entities, _)) where message.act == .send,
            (.queued, .caption(let text, let entities, _)) where message.file != nil:
            if let refusal = revision.refusal { return .refused(refusal) }
            return marked(by: agent, verdict, in: session.id) { state in
                state.rewrite(message, in: session, text, entities, revision.original)
                return .done(id: id.rawValue)
            }
        case (.queued, .deletion), (.failed, .deletion):
            settle(id, .withdrawn)
            return .done(id: id.rawValue)
        case (.queued, _), (.failed, _), (.sending, _), (.sent, _), (.uncertain, _),
            (.withdrawn, _):
            return .refused(.wrongState)
        }
    }

    /// Gives a message that waits other words, and tells so in the history.
    private mutating func rewrite(
        _ old: OutboxMessage, in session: Session, _ text: Text, _ entities: [TextEntity],
        _ original: OriginalText?
    ) {
        var (message, session) = (old, session)
        message.text = text
        message.entities = entities
        message.original = original
        message.changedAt = now.index
        keep(message)
        write(message.historyItem, message.session, ordinal: message.ordinal)
        let change = HistoryItem.What.rewritten(
            by: message.agent, of: message.ordinal, text: text, entities: entities,
            original: original)
        record(change, in: &session)
        showReply((message.ordinal, message.at), as: text, in: &session)
        store(session)
    }

    /// Does something with an agent's text; if it is done, the history has what rules say of it.
    mutating func marked(
        by agent: AgentID, _ verdict: Verdict?, in id: SessionID,
        _ body: (inout RoutingState) -> Outcome
    ) -> Outcome {
        guard verdict?.action != .block else { return .refused(.invalid("text")) }
        let outcome = body(&self)
        guard verdict != nil, outcome.isDone, var session = sessions[id] else { return outcome }
        record(verdict: verdict, by: agent, in: &session)
        store(session)
        return outcome
    }
}
