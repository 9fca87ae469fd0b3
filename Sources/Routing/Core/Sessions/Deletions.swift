import Wire

// Messages that were deleted in Telegram. Their items stay, and readers compare them with
// `Session.deletedMessages`. The routing journal omits deletions and message IDs, so a deletion's
// effect on routing is a command of its own, with `CustomerFact.answerDeleted`.
extension RoutingState {
    /// Whether a deletion in Telegram removes the last answer of the customer's open session.
    public func deletesAnswer(_ messageIDs: [Int64], to customer: Chat) -> Bool {
        guard let id = openSession(of: customer), let session = sessions[id], session.isAnswered,
            let last = session.last, last.from == .agent, messageIDs.contains(last.messageID)
        else { return false }
        // `followReplies` handles an agent's own deletion, which Telegram can report too.
        return last.kind != Self.deletedKind
            && !outgoing.messages(of: customer).contains { message in
                guard case .delete(let target) = message.act else { return false }
                return target.messageID == last.messageID && !message.state.isStuck
            }
    }

    /// The customer may be left without an answer, so a new wait begins and a snooze ends.
    mutating func noteDeletedAnswer(to customer: Chat) {
        guard let id = openSession(of: customer), var session = sessions[id], session.isAnswered,
            !session.isOfBot
        else { return }
        let slot = roomSlots[session.project]!
        awaitNewAnswer(&session, in: slot)
        wakeForCustomer(&session, by: .lostAnswer)
        store(session)
    }

    /// Marks the messages that either side of a Business chat has deleted, in each session that can
    /// hold one of them or an edit.
    mutating func receiveDeletion(of messageIDs: [Int64], in chat: Chat, _ slot: Int) -> Outcome {
        var ids = Array(messageIDs.prefix(DeletedMessages.Limits.perUpdate))
        guard let oldest = ids.min() else { return .done(id: 0) }
        let reached = sessionsReached(byDeleting: oldest, in: chat).inMemory
        if level >= .sixth, var address = address(of: chat) {
            let early = ids.filter { reached.first?.deletedMessages.isAhead($0) ?? true }
            let all = Set(address.earlyDeletions + early).sorted()
            address.earlyDeletions = Array(all.suffix(DeletedMessages.Limits.early))
            store(address, of: chat)
        }
        for var session in reached {
            let new = ids.filter { session.deletedMessages.insertExisting($0) }
            ids = ids.filter(session.deletedMessages.mayPrecede)
            guard !new.isEmpty else { continue }
            for id in new { session.withholdPreview(of: id) }
            if session.id == latest[chat], !isFloodingAside(&session, writtenAt: nil, in: slot) {
                record(.messagesDeleted(new), in: &session)
            }
            store(session)
        }
        return .done(id: reached.first?.id.rawValue ?? 0)
    }

    /// Notes a new message of a Business chat, once the preview is set. Telegram keeps a chat's
    /// messages in order, but a deletion can overtake them.
    mutating func noteBusinessMessage(_ id: Int64, in session: inout Session) {
        session.deletedMessages.noteMessage(id)
        guard var address = address(of: session.chat), !address.earlyDeletions.isEmpty else {
            return
        }
        if address.earlyDeletions.contains(id) {
            _ = session.deletedMessages.insertExisting(id)
            session.withholdPreview(of: id)
        }
        address.earlyDeletions.removeAll { $0 <= id }
        store(address, of: session.chat)
    }

    /// The sessions from the customer's latest back to the one in which a message arrived. The walk
    /// ends early at an evicted session.
    func sessionsReached(byDeleting messageID: Int64, in chat: Chat)
        -> (inMemory: [Session], evicted: SessionID?)
    {
        var found: [Session] = []
        var next = latest[chat]
        while let id = next, found.count < DeletedMessages.Limits.sessions {
            if isEvicted(id) { return (found, id) }
            guard let session = sessions[id] else { break }
            found.append(session)
            next = session.deletedMessages.mayPrecede(messageID) ? sessionBefore(session) : nil
        }
        return (found, nil)
    }

    /// Gives the preview of a reply in a Business chat the number by which a deletion names it.
    mutating func notePreviewNumber(_ messageID: Int64, of reply: OutboxMessage) {
        guard var session = sessions[reply.session], session.chatKind == .business,
            session.last?.from == .agent, session.lastKey == reply.ordinal, !session.isErased
        else { return }
        session.last?.messageID = messageID
        if session.deletedMessages.contains(messageID) { session.withholdPreview(of: messageID) }
        store(session)
    }
}
