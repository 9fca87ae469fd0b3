import Assignment
import Wire

// What agents do with sessions. Every change of owner or state is compare-and-set on the version.
extension RoutingState {
    /// Takes a waiting session.
    mutating func claim(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        if let refusal = claimRefusal(session, by: agent, at: now.time) { return .refused(refusal) }
        claim(&session, by: agent)
        store(session)
        return .done(id: id.rawValue)
    }

    /// Writes to the customer. A waiting session is claimed first; another's is left alone. A
    /// manager steps in: in another's session, and in a waiting one that they can't claim, which
    /// waits on.
    mutating func reply(
        _ id: SessionID, by agent: AgentID, _ text: Text, _ entities: [TextEntity],
        files: [FileOffer]
    ) -> Outcome {
        guard var session = sessions[id] else { return .refused(.notFound) }
        if let refusal = strangerRefusal(session, by: agent) { return .refused(refusal) }
        // A caption may be empty, and is never cut.
        let parts =
            files.isEmpty
            ? text.messageParts(entities, at: level)
            : [(text: text, entities: entities)] + files.dropFirst().map { _ in ("", []) }
        guard !parts.isEmpty, parts.count <= OutboxMessage.partsPerReply else {
            return .refused(.invalid("text"))
        }
        guard !isOutboxFull(for: session) else {
            return .refused(.invalid("too many messages wait for this chat"))
        }
        if let refusal = standingRefusal(session, by: agent, at: now.time)
            ?? refusal(to: .write, in: session, at: now.time)
        {
            return .refused(refusal)
        }
        if session.state != .assigned, claimRefusal(session, by: agent, at: now.time) == nil {
            claim(&session, by: agent)
        } else if session.state == .bot {
            route(&session, Handover(.agent, by: agent), in: roomSlots[session.project]!)
        }
        answer(&session, by: agent, text, kind: files.first?.kind.word ?? "text")
        for (number, part) in parts.enumerated() {
            queue(
                part.text, part.entities, file: files.isEmpty ? nil : files[number],
                isInAlbum: files.count > 1, number: Int64(number), by: agent,
                in: &session)
        }
        store(session)
        return .done(id: now.index * OutboxMessage.partsPerReply)
    }

    /// What keeps an agent from writing to a session's customer at a moment, whatever it is; nil:
    /// nothing. A waiting session would be claimed, if they can.
    public func refusalToReply(
        in id: SessionID, by agent: AgentID, at time: LogTime
    ) -> Refusal? {
        guard let session = sessions[id] else { return .notFound }
        return strangerRefusal(session, by: agent)
            ?? standingRefusal(session, by: agent, at: time)
            ?? refusal(to: .write, in: session, at: time)
    }

    /// It is another agent's, or out of sight.
    private func strangerRefusal(_ session: Session, by agent: AgentID) -> Refusal? {
        if session.state == .assigned, let owner = session.owner, owner != agent,
            !isManager(agent, of: session.project)
        {
            guard canReply(agent, session.project) || canSee(agent, session) else {
                return .notFound
            }
            return .ownedBy(owner)
        }
        return canSee(agent, session) ? nil : .notFound
    }

    /// It is over, can't be claimed, or its owner may not answer any more.
    private func standingRefusal(
        _ session: Session, by agent: AgentID, at time: LogTime
    ) -> Refusal? {
        switch session.state {
        case .completed: return .wrongState
        case .unassigned, .bot:
            let stepsIn = level.has(.managerReplies) && isManager(agent, of: session.project)
            return stepsIn ? nil : claimRefusal(session, by: agent, at: time)
        case .assigned:
            let mayAnswer =
                canReply(agent, session.project) || isManager(agent, of: session.project)
            return mayAnswer ? nil : .forbidden
        }
    }

    /// The customer has an answer.
    private mutating func answer(
        _ session: inout Session, by agent: AgentID, _ text: Text, kind: Text
    ) {
        let slot = roomSlots[session.project]!
        endWait(&session, by: agent, writtenAt: now.time)
        markAnswered(&session, in: slot)
        session.notePersonsAnswer()
        didReply(in: &session, by: agent, slot)
        session.last = Session.Preview(
            of: text, kind: kind, at: now.time, from: .agent, level: level)
        if level.has(.previewUpdates) { session.lastKey = session.historyCount }
        rest(session, in: slot)
    }

    /// Stops the timers of an unanswered session. The caller starts the auto-complete timer.
    /// Without `endsWait`, the time of its agent and the count of its moves go on.
    mutating func markAnswered(_ session: inout Session, in slot: Int, endsWait: Bool = true) {
        unwatch(&session)
        if endsWait {
            session.timer.endWait()
            session.forgetNeglect(byHand: session.isByHand)
        }
        forgetUntold(&session)
        wake(session, in: slot)
        session.restsFrom = nil
        session.wokeAt = nil
        session.isAnswered = true
        session.unread = 0
    }

    /// Puts a session back into the queue at its old place; its giver is excluded.
    mutating func giveBack(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        guard session.state == .assigned, let owner = session.owner else {
            return .refused(.wrongState)
        }
        guard owner == agent else { return .refused(.ownedBy(owner)) }
        guard !session.isOutOfReach else { return .refused(.wrongState) }
        let slot = roomSlots[session.project]!
        release(&session)
        session.forgetNeglect(byHand: false)
        session.willAwaitPerson()
        session.awaitsColleague = level.has(.unassignedAwaitColleague)
        exclude(agent, from: &session)
        let decision = arrive(&session, cause: .giveBack, in: slot)
        record(.gaveBack(agent), decision, in: &session)
        store(session)
        return .done(id: id.rawValue)
    }

    /// Ends a session: its agent, or a manager.
    mutating func complete(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        guard session.state != .completed else { return .refused(.wrongState) }
        guard session.owner == agent || isManager(agent, of: session.project) else {
            return .refused(session.owner.map { .ownedBy($0) } ?? .forbidden)
        }
        let slot = roomSlots[session.project]!
        complete(&session, by: agent, in: slot)
        store(session)
        return .done(id: id.rawValue)
    }

    /// Completes an open session, on an agent's request or (nil) by itself.
    mutating func complete(_ session: inout Session, by agent: AgentID?, in slot: Int) {
        let wasWithBot = session.state == .bot
        closeOpen(&session, in: slot)
        if !wasWithBot { didEndWithAgents(&session) }
        let item: HistoryItem.What = agent.map { .completed(by: $0) } ?? .autoCompleted
        record(wasWithBot ? .botEnded(by: agent) : item, in: &session)
        didFinish(&session, in: slot)
    }

    /// Takes an open session from its agent, the queue or the bot, and ends it.
    mutating func closeOpen(_ session: inout Session, in slot: Int) {
        switch session.state {
        case .assigned: release(&session)
        case .unassigned: dequeue(&session, in: slot)
        case .bot:
            unlistWithBot(&session, in: slot)
            if !session.isBotOnly { rooms[slot].sessions.insert(session.id) }
        case .completed: preconditionFailure("the session is completed already")
        }
        willClose(&session)
        close(&session, in: slot)
    }

    /// Takes an open session from its agent, the queue or the bot, because an agent assigns it.
    mutating func detach(_ session: inout Session, by agent: AgentID, in slot: Int) {
        switch session.state {
        case .assigned: release(&session)
        case .unassigned:
            noteWait(of: session)
            dequeue(&session, in: slot)
        case .bot: takeFromBot(&session, by: agent, in: slot)
        case .completed: preconditionFailure("the session is completed")
        }
        session.awaitsColleague = false
    }

    /// Opens a completed session again for the agent who asks, who must see it. More than they may
    /// have is recorded as an override.
    mutating func reopen(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent),
            !level.has(.reopenNeedsVisibility) || canSee(agent, session)
        else {
            return .refused(.notFound)
        }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        let chat = Chat(project: session.project, user: session.user)
        guard session.state == .completed, latest[chat] == id, !session.isErased else {
            return .refused(.wrongState)
        }
        let slot = roomSlots[session.project]!
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        let reasons = objections(to: agent, in: slot, at: now.time)
        let barring = reasons.intersection([.deactivated, .cannotReply, .overSeat])
        guard barring.isEmpty else { return .refused(.refusedBy(barring)) }
        var decision: Decision?
        if level.has(.manualDecisions) {
            let isOverride = !reasons.isDisjoint(with: [.atCapacity, .rateLimited])
            decision =
                byHand(.reopenByHand, agent, for: session, isOverride: isOverride, in: slot)
                .decision
        }
        unlistCompleted(session, in: slot)
        if session.isBotOnly {
            takeFromBot(&session, by: agent, in: slot)
        } else {
            didReachAgents(chat)
            didResumeHandover(session)
        }
        willReopen(session, by: agent)
        let stepsIn = session.lastOwner != agent
        assign(&session, to: deskSlots[agent]!, in: slot)
        if stepsIn { noteSteppedIn(&session, in: slot) }
        noteChosenByHand(&session, in: slot)
        record(.reopened(by: agent), decision, in: &session)
        store(session)
        return .done(id: id.rawValue)
    }

    /// A session that the agent may find, or could have claimed a moment ago.
    public func visible(_ id: SessionID, to agent: AgentID) -> Session? {
        guard let session = sessions[id] else { return nil }
        // Who could have claimed it a moment ago learns whose it is now.
        guard canSee(agent, session) || canReply(agent, session.project) else { return nil }
        return session
    }

    /// Another writer was faster.
    func conflict(_ session: Session, _ version: UInt64) -> Refusal? {
        guard session.version != version else { return nil }
        return .versionConflict(owner: session.owner, version: session.version)
    }

    /// Whether an active agent has *reply* in the project.
    func canReply(_ agent: AgentID, _ project: ProjectID) -> Bool {
        permissions(of: agent, in: project).contains(.reply)
    }

    /// Everything that speaks against an agent; somebody who is not in the list can't reply. Who is
    /// excluded from a session is not asked.
    func objections(
        to agent: AgentID, in slot: Int, at time: LogTime, for session: Session? = nil
    ) -> Reasons {
        guard let member = rooms[slot].team.member(agent) else { return .cannotReply }
        let pool = rooms[slot].team.poolMask(session?.pool)
        let reasons = assess(member, pool: pool, in: slot, at: time).reasons
        let ignoresScope = RoutingSettings(rooms[slot].project, level: level)
            .ignoresScope(pool: pool, isTransferred: session?.poolTransferTime != nil)
        return ignoresScope && member.pools & pool != 0 ? reasons.subtracting(.notInScope) : reasons
    }

    /// Why an agent may not claim a session: it is not waiting, a rule or the capacity forbids it,
    /// or it is not the head. Presence, exclusion and the sliding window don't matter.
    func claimRefusal(
        _ session: Session, by agent: AgentID, at time: LogTime
    ) -> Refusal? {
        switch session.state {
        case .assigned: return .ownedBy(session.owner!)
        case .completed: return .wrongState
        case .unassigned, .bot: break
        }
        let slot = roomSlots[session.project]!
        let reasons = objections(to: agent, in: slot, at: time, for: session)
        // Taking back one's own session undoes Return to bot, as reopening undoes a completion.
        let isUndo = session.state == .bot && session.lastOwner == agent
        let barring = reasons.intersection(
            isUndo ? [.deactivated, .cannotReply, .overSeat] : [.rules, .atCapacity])
        guard barring.isEmpty else { return .refusedBy(barring) }
        if hasHadShare(agent, of: session.pool, .init(of: session), in: slot, at: time) {
            return .refusedBy(.backlogShare)
        }
        if rooms[slot].project.settings.claim == .head, session.state == .unassigned,
            let head = head(for: agent, in: slot, at: time), head.session != session.id
        {
            return .notHead(head.session)
        }
        return nil
    }

    /// The first waiting session that an agent may be given; the first of all if there is none.
    private func head(for agent: AgentID, in slot: Int, at time: LogTime) -> QueuePlace? {
        let pools = rooms[slot].team.member(agent)?.pools ?? Team.wholeProject
        return rooms[slot].queue.head { kind in
            !kind.excluded.contains(agent) && pools & rooms[slot].team.poolMask(kind.pool) != 0
                && !hasHadShare(agent, of: kind.pool, kind.terms, in: slot, at: time)
        }
    }

    private mutating func claim(_ session: inout Session, by agent: AgentID) {
        let slot = roomSlots[session.project]!
        let reasons = objections(to: agent, in: slot, at: now.time)
        let isOverride = !reasons.isDisjoint(with: [.rateLimited, .atCapacity])
        let choice = byHand(.claim, agent, for: session, isOverride: isOverride, in: slot)
        let stepsIn = session.state == .bot && session.lastOwner != agent
        detach(&session, by: agent, in: slot)
        carryOut(choice, &session, in: slot, by: agent)
        if stepsIn { noteSteppedIn(&session, in: slot) }
        let decision = !level.has(.manualDecisions) ? nil : choice.decision
        record(.claimed(agent, isOverride: isOverride), decision, in: &session)
    }

    /// A session's agent has taken it from a colleague or the bot, so their answer does not make
    /// them the customer's dedicated agent.
    func noteSteppedIn(_ session: inout Session, in slot: Int) {
        if rooms[slot].project.settings.dedicatedAgents { session.lead.isSteppedIn = true }
    }
}
