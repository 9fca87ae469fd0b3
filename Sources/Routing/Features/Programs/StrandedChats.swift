import Wire

// Which customers need a person because the bot program does not take their updates.
extension RoutingState {
    /// The chats that wait for the program in vain and are due for a person, oldest first.
    /// `couldPoll` is false if the cluster may be the reason for a poller's silence.
    public func strandedChats(
        of id: ProjectID, at time: LogTime, limit: Int, couldPoll: Bool = true
    ) -> [Chat] {
        guard let project = project(id), project.lifecycle == .active,
            let status = programStatus(of: id, at: time)
        else { return [] }
        var due = level.has(.strandedHandovers) ? abandoned(in: project, at: time) : []
        if status.isEnabled, status.mode == .webhook {
            due += undelivered(in: project, isUnreachable: status.isUnreachable, at: time)
        } else if status.isEnabled, couldPoll {
            if status.isUnreachable { due += unfetched(in: project, at: time) }
            due += unconfirmed(in: project, at: time)
        }
        var examined: Set<Int64> = []
        var chats: [Chat] = []
        for queued in due.sorted(by: { $0.id < $1.id }) where chats.count < limit {
            let chat = Chat(project: id, user: TelegramID(queued.update.lane))
            if examined.insert(queued.update.lane).inserted, canBeStranded(chat) {
                chats.append(chat)
            }
        }
        return chats
    }

    /// The messages that cannot wait for `unreachableSeconds`: they were dropped, the program is
    /// off, or the customer's next message would begin a session without them.
    private func abandoned(in project: Project, at time: LogTime) -> [QueuedUpdate] {
        let (backlog, settings) = (program(of: project.id).backlog, project.settings)
        let patience = Int64(settings.botProgram.idleSeconds) * 1000 + settings.reopenMilliseconds
        func isDue(_ queued: QueuedUpdate) -> Bool {
            !settings.botProgram.enabled || queued.at.adding(milliseconds: patience) <= time
        }
        let waiting = backlog.first.map(isDue) == true ? backlog.page().filter(isDue) : []
        return backlog.lapsed.filter(\.isRequest)
            + waiting.filter { $0.isRequest || $0.update.isEdit }
    }

    /// What a silent poller leaves unanswered. It gets more time for the updates that it fetched.
    private func unfetched(in project: Project, at time: LogTime) -> [QueuedUpdate] {
        let program = program(of: project.id)
        let timeout = project.settings.botProgram.unreachableMilliseconds + Program.workMilliseconds
        let mayBeWorking = silence(of: project, at: time) < timeout
        return (program.backlog.page() + program.backlog.lapsed).filter {
            $0.awaitsAnswer && ($0.id > program.takenThrough || !mayBeWorking)
        }
    }

    /// What a poller leaves unanswered although it calls, as one does that crashes on an update and
    /// fetches it again after each restart. It has the time for two attempts.
    private func unconfirmed(in project: Project, at time: LogTime) -> [QueuedUpdate] {
        let backlog = program(of: project.id).backlog
        let timeout =
            project.settings.botProgram.unreachableMilliseconds + 2 * Program.workMilliseconds
        func isDue(_ queued: QueuedUpdate) -> Bool {
            queued.at.adding(milliseconds: timeout) <= time
        }
        guard backlog.first.map(isDue) == true else { return [] }
        return backlog.page().filter { isDue($0) && $0.awaitsAnswer }
    }

    /// What a webhook leaves unanswered, because it fails for all updates or for those of a queue.
    ///
    /// Only an attempt can show that it works again, so an update must be older than the last
    /// failure.
    private func undelivered(in project: Project, isUnreachable: Bool, at time: LogTime)
        -> [QueuedUpdate]
    {
        let program = program(of: project.id)
        let (backlog, timeout) = (
            program.backlog, project.settings.botProgram.unreachableMilliseconds
        )
        var due = backlog.lapsed.filter {
            ($0.failingSince ?? $0.at).adding(milliseconds: timeout) <= time
        }
        let failing = backlog.failing
        var blocked: [QueuedUpdate] = []
        // While connections are free, a queue without a failure is having its first attempt.
        let hasFreeConnections = failing.count < program.webhook?.maxConnections ?? 0
        if isUnreachable, failing.isEmpty || !hasFreeConnections {
            blocked = backlog.page()
        } else {
            for head in failing where head.isOverdue || isUnreachable {
                var next: QueuedUpdate? = head
                while let queued = next {
                    blocked.append(queued)
                    next = backlog.next(in: head.update.queue, after: queued.id)
                }
            }
        }
        due += blocked.filter {
            let isFailingEdit = $0.isOverdue && $0.update.isEdit
            return ($0.awaitsAnswer || isFailingEdit) && $0.at <= program.lastErrorAt ?? time
        }
        return due
    }

    /// Whether a handover for the cause `unreachable` would give the chat to a person.
    private func canBeStranded(_ chat: Chat) -> Bool {
        guard let id = latestSession(project: chat.project, user: chat.user),
            !isBarred(chat.user, of: chat.project)
        else { return false }
        // The handover restores an evicted session.
        guard let session = sessions[id] else { return level.has(.strandedHandovers) }
        guard !session.isOutOfReach else { return false }
        return level.has(.strandedHandovers)
            ? !isWithPerson(chat) : session.state == .bot || session.hadOnlyBotConversation
    }
}
