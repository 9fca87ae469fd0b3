import Wire

// How updates enter a program's backlog, and how they leave it undelivered.
extension RoutingState {
    /// Larger IDs are not Telegram's, and JavaScript programs could not represent them.
    private static let maxUpdateID: Int64 = 1 << 52

    /// Applies `ProgramCommand.update`.
    mutating func receive(
        _ inbound: InboundUpdate, asks: HandoverCause?, forProgram update: ProgramUpdate?
    ) -> Outcome {
        let project = inbound.project
        let receipt = receiveForBot(inbound, asks: asks)
        guard receipt.outcome.isDone, hasProgram(project) else { return receipt.outcome }
        guard var update, receipt.isForBot || !update.isConversation, admit(update, of: inbound)
        else {
            noteDisclosure(of: inbound, isShared: false)
            return receipt.outcome
        }
        noteDisclosure(of: inbound, isShared: true)
        if level.has(.unsharedMessages) {
            hideUnsharedMessages(in: &update, of: project)
        } else {
            removeWithheldQuote(from: &update, of: inbound)
        }
        let proposed = inbound.updateID <= Self.maxUpdateID ? inbound.updateID : 0
        let id = max(proposed, program(of: project).lastID + 1)
        // The agent who has the chat cannot see whether the program accepts a payment.
        let hasPaid =
            level.has(.paymentsAwaitProgram) && update.role == .payment && inbound.chat != nil
        let awaitsAnswer =
            hasPaid || (receipt.isForBot && (update.role == .message || update.role == .press))
        let queued = QueuedUpdate(id: id, at: now.time, awaitsAnswer: awaitsAnswer, update: update)
        // The program's first call may ask for any kind.
        let isWanted =
            features.programs.all[project]?.lastSeenAt == nil
            || program(of: project).allowedUpdates.contains(update.kind)
        guard isWanted, !update.fields.isEmpty else {
            if isWanted { countDropped(1, of: project) }
            // Most programs ask for no edits, and their customers need no person for that.
            if isWanted || !update.isEdit, let mark = mark(forDropped: queued, of: project) {
                changeProgram(of: project) { $0.lastID = id }
                store(mark, of: project)
            }
            return receipt.outcome
        }
        enqueue(queued, project)
        return receipt.outcome
    }

    /// Adds an update whose ID is higher than all before it.
    mutating func enqueue(_ queued: QueuedUpdate, _ project: ProjectID) {
        changeProgram(of: project) { $0.lastID = queued.id }
        store(queued, of: project)
        dropSurplus(of: project)
        draft.applied.events.append(.programChanged(project, lane: queued.update.queue))
    }

    /// Drops updates until the backlog is within its bounds.
    mutating func dropSurplus(of project: ProjectID) {
        while let surplus = features.programs.all[project]?.backlog.surplus {
            dropUpdate(surplus, of: project)
            countDropped(1, of: project)
        }
    }

    /// Takes a customer's messages out of the backlog when a person gets the conversation. Their
    /// payments and presses stay.
    mutating func withholdBacklog(_ chat: Chat) {
        for var queued in features.programs.all[chat.project]?.backlog.updates(
            in: chat.user.rawValue) ?? []
        {
            if queued.update.isConversation || queued.isLapsed {
                removeUpdate(queued.id, of: chat.project)
            } else if queued.awaitsAnswer {
                queued.awaitsAnswer = false
                store(queued, of: chat.project)
            }
        }
    }

    /// Whether a backlog holds data of a person, who need not have a session.
    public func hasProgramUpdates(of chat: Chat) -> Bool {
        features.programs.all[chat.project]?.backlog.updates(of: chat.user).isEmpty == false
    }

    /// Whether `ProgramCommand.expire` has something to remove.
    public func hasExpiredUpdates(_ project: ProjectID, at time: LogTime) -> Bool {
        guard let backlog = features.programs.all[project]?.backlog else { return false }
        return isTooOld(backlog.first, in: project, at: time)
            || isTooOld(backlog.firstLapsed, in: project, at: time)
            || (level.has(.queryExpiry) && backlog.outdated(at: time, level: level) != nil)
    }

    /// Whether an update has outlived the backlog's limit or session retention.
    private func isTooOld(_ queued: QueuedUpdate?, in project: ProjectID, at time: LogTime) -> Bool
    {
        guard let queued else { return false }
        let retention = self.project(project)?.settings.sessionRetentionMilliseconds
        let kept = min(ProgramBacklog.Limits.milliseconds, retention ?? .max)
        return queued.at.adding(milliseconds: kept) <= time
    }

    /// Applies `ProgramCommand.expire`.
    mutating func expireUpdates(of project: ProjectID) -> Outcome {
        let queries = level.has(.queryExpiry) ? expireQueries(of: project) : 0
        while let mark = features.programs.all[project]?.backlog.firstLapsed,
            isTooOld(mark, in: project, at: now.time)
        {
            removeUpdate(mark.id, of: project)
        }
        var count: Int64 = 0
        while let oldest = features.programs.all[project]?.backlog.first,
            isTooOld(oldest, in: project, at: now.time)
        {
            dropUpdate(oldest.id, of: project)
            count += 1
        }
        if count > 0 { countDropped(count, of: project) }
        return .done(id: queries + count)
    }

    /// Removes the queries that are too old to answer, and returns their number. Telegram would not
    /// have kept them either, so they do not count as dropped.
    private mutating func expireQueries(of project: ProjectID) -> Int64 {
        var count: Int64 = 0
        while var queued = features.programs.all[project]?.backlog
            .outdated(at: now.time, level: level)
        {
            count += 1
            draft.applied.events.append(.programChanged(project, lane: queued.update.queue))
            if queued.awaitsAnswer, features.programs.all[project]?.backlog.hasRoomForLapsed == true
            {
                queued.update.fields = []
                store(queued, of: project)
            } else {
                removeUpdate(queued.id, of: project)
            }
        }
        return count
    }

    /// Removes an update that the program has not confirmed. A customer's message leaves a mark.
    package mutating func dropUpdate(_ id: Int64, of project: ProjectID) {
        if let queued = features.programs.all[project]?.backlog[id],
            let mark = mark(forDropped: queued, of: project)
        {
            store(mark, of: project)
        } else {
            removeUpdate(id, of: project)
        }
    }

    /// The lapsed update that makes `strandedChats` bring a person for a dropped message or edit.
    /// The handover is a command of its own, because the journal does not have the backlog.
    private func mark(forDropped queued: QueuedUpdate, of project: ProjectID) -> QueuedUpdate? {
        guard level.has(.strandedHandovers), queued.isRequest || queued.update.isEdit,
            features.programs.all[project]?.backlog.hasRoomForLapsed ?? true
        else { return nil }
        var update = queued.update
        update.fields = []
        return QueuedUpdate(id: queued.id, at: now.time, awaitsAnswer: true, update: update)
    }

    mutating func store(_ queued: QueuedUpdate, of project: ProjectID) {
        features.programs.all[project]?.backlog.put(queued)
        draft.applied.write(.programUpdate, project.rawValue, queued.id, as: queued.encoded())
    }

    mutating func removeUpdate(_ id: Int64, of project: ProjectID) {
        guard features.programs.all[project]?.backlog.remove(id) == true else { return }
        draft.applied.write(.programUpdate, project.rawValue, id, as: nil)
    }

    mutating func removeUpdates(of project: ProjectID, where isRemoved: (ProgramUpdate) -> Bool) {
        let all = features.programs.all[project].map { $0.backlog.page() + $0.backlog.lapsed } ?? []
        for queued in all where isRemoved(queued.update) {
            removeUpdate(queued.id, of: project)
        }
    }

    /// Tells the sender to look at every queue again.
    mutating func wakeLanes(of project: ProjectID) {
        for queue in features.programs.all[project]?.backlog.queues ?? [] {
            draft.applied.events.append(.programChanged(project, lane: queue))
        }
    }

    private mutating func countDropped(_ count: Int64, of project: ProjectID) {
        changeProgram(of: project) { [now] in
            $0.dropped += count
            $0.lastDroppedAt = now.time
        }
    }
}
