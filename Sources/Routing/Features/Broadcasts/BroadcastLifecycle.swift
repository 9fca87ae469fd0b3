import Wire

// The states of a broadcast. No outcome here depends on segments or files, because a replay of the
// journal has neither; the API checks them, and the leader halts a broadcast that cannot be sent.
extension RoutingState {
    /// A broadcast of any project.
    public func broadcast(_ id: BroadcastID) -> Broadcast? { features.broadcasts.all[id] }

    /// A project's broadcasts, oldest first.
    public func broadcasts(of project: ProjectID) -> [Broadcast] {
        features.broadcasts.all.values.filter { $0.project == project }.sorted { $0.id < $1.id }
    }

    func hasBroadcasts(_ project: ProjectID) -> Bool { features.broadcasts.counts[project] != nil }

    /// The scheduled and sending broadcasts of all projects, oldest first.
    public var activeBroadcasts: [Broadcast] {
        features.broadcasts.all.values.filter { $0.state == .scheduled || $0.state == .sending }
            .sorted { $0.id < $1.id }
    }

    /// The broadcasts of all projects that can still be sent, including drafts, oldest first.
    public var unfinishedBroadcasts: [Broadcast] {
        features.broadcasts.all.values.filter { !$0.state.hasEnded }.sorted { $0.id < $1.id }
    }

    /// Whether an operator (nil), an administrator or a member with the permission asks.
    public func mayBroadcast(_ agent: AgentID?, in project: ProjectID) -> Bool {
        guard let agent, !isAdministrator(agent) else { return true }
        return permissions(of: agent, in: project).contains(.broadcast)
    }

    mutating func saveBroadcast(
        _ id: BroadcastID?, in project: ProjectID, by: AgentID?, _ content: BroadcastContent
    ) -> Outcome {
        guard let state = lifecycle(of: .project(project)) else { return .refused(.notFound) }
        guard mayBroadcast(by, in: project) else { return .refused(.forbidden) }
        guard state != .deleted else { return .refused(.invalid("deleted")) }
        if let violation = content.violation { return .refused(.invalid(Text(violation.field))) }
        var broadcast = Broadcast(
            id: BroadcastID(now.index), project: project, createdBy: by, createdAt: now.time,
            content: content)
        if let id {
            guard let old = self.broadcast(id), old.project == project else {
                return .refused(.notFound)
            }
            guard old.state == .draft else { return .refused(.wrongState) }
            broadcast = old
            (broadcast.content, broadcast.problem) = (content, nil)
        } else if broadcasts(of: project).count >= Broadcast.Limits.perProject {
            return .refused(.invalid("broadcasts"))
        }
        if let file = content.file, !canUse(file, in: project) { broadcast.content.file = nil }
        store(broadcast)
        return .done(id: broadcast.id.rawValue)
    }

    mutating func removeBroadcast(_ id: BroadcastID, by: AgentID?) -> Outcome {
        if let refusal = refusal(of: id, by: by, unless: [.draft, .cancelled, .done]) {
            return .refused(refusal)
        }
        let project = features.broadcasts.remove(id).project
        if !hasBroadcasts(project) { didChangeFeatureUse(in: project) }
        draft.applied.write(.broadcast, id.rawValue, as: nil)
        draft.applied.write(.broadcastProgress, id.rawValue, as: nil)
        removeLists(of: id)
        updateFileUse(in: project)
        return .done(id: id.rawValue)
    }

    mutating func startBroadcast(_ id: BroadcastID, by: AgentID?) -> Outcome {
        change(id, by: by, from: [.draft]) { state, broadcast in
            if let refusal = state.refusalToSend(in: broadcast.project) { return refusal }
            (broadcast.state, broadcast.problem) = (.scheduled, nil)
            broadcast.filter = state.audienceFilter(of: broadcast)
            return nil
        }
    }

    mutating func beginBroadcast(_ id: BroadcastID, recipients: Int64) -> Outcome {
        let isFirst = broadcast(id)?.startedAt == nil
        let outcome = change(id, by: nil, from: [.scheduled]) { state, broadcast in
            guard !state.isSendingBroadcast(in: broadcast.project) else { return .wrongState }
            if broadcast.startedAt == nil {
                if let due = broadcast.content.startAt, due > state.now.time { return .wrongState }
                (broadcast.startedAt, broadcast.recipients) = (state.now.time, max(0, recipients))
            }
            broadcast.state = .sending
            return nil
        }
        if isFirst, case .done = outcome { beginLists(of: id) }
        return outcome
    }

    mutating func pauseBroadcast(_ id: BroadcastID, by: AgentID?, problem: Broadcast.Problem?)
        -> Outcome
    {
        change(id, by: by, from: [.scheduled, .sending]) { _, broadcast in
            broadcast.state = broadcast.startedAt == nil ? .draft : .paused
            broadcast.problem = problem
            return nil
        }
    }

    mutating func resumeBroadcast(_ id: BroadcastID, by: AgentID?) -> Outcome {
        change(id, by: by, from: [.paused]) { state, broadcast in
            if let refusal = state.refusalToSend(in: broadcast.project) { return refusal }
            if broadcast.problem == .segmentOutdated || broadcast.problem == .segmentMissing {
                broadcast.filter = state.audienceFilter(of: broadcast)
            }
            broadcast.state =
                state.isSendingBroadcast(in: broadcast.project) ? .scheduled : .sending
            broadcast.problem = nil
            return nil
        }
    }

    mutating func cancelBroadcast(_ id: BroadcastID, by: AgentID?) -> Outcome {
        change(id, by: by, from: [.scheduled, .sending, .paused]) { state, broadcast in
            (broadcast.state, broadcast.endedAt) = (.cancelled, state.now.time)
            return nil
        }
    }

    mutating func finishBroadcast(_ id: BroadcastID) -> Outcome {
        change(id, by: nil, from: [.sending]) { state, broadcast in
            guard state.pendingCount(of: id) == 0 else { return .wrongState }
            (broadcast.state, broadcast.endedAt) = (.done, state.now.time)
            if state.level.has(.outdatedBroadcasts) { broadcast.problem = nil }
            return nil
        }
    }

    /// Pauses the broadcasts of a project that was archived.
    mutating func haltBroadcasts(of project: ProjectID) {
        for broadcast in activeBroadcasts where broadcast.project == project {
            _ = pauseBroadcast(broadcast.id, by: nil, problem: .projectArchived)
        }
    }

    /// Marks the filters that have lost values (level 6), and the started broadcasts that use them.
    /// The leader then halts those, because the journal has no filters.
    mutating func markOutdatedBroadcasts(of project: ProjectID, after old: CustomerSchema) {
        guard hasBroadcasts(project) else { return }
        let removals = old.removals(by: customerSchema(of: project))
        for var broadcast in broadcasts(of: project) {
            let before = broadcast
            if broadcast.state != .draft,
                let filter = broadcast.filter?.outdated(by: removals, from: old)
            {
                broadcast.problem = broadcast.problem ?? .segmentOutdated
                if level.has(.outdatedFilters) { broadcast.filter = filter }
            }
            if level.has(.outdatedFilters), !broadcast.state.hasEnded,
                let filter = broadcast.content.filter?.outdated(by: removals, from: old)
            {
                broadcast.content.filter = filter
            }
            guard broadcast != before else { continue }
            store(broadcast)
            draft.applied.events.append(.broadcastChanged(broadcast.id))
        }
    }

    /// Stops and marks every broadcast that a lost history may have sent. Its version changes, so
    /// that a conditional request from before the warning fails.
    mutating func holdUnfinishedBroadcasts() {
        for id in unfinishedBroadcasts.map(\.id) {
            _ = change(id, by: nil, from: Broadcast.State.allCases) { _, broadcast in
                broadcast.state = broadcast.startedAt == nil ? .draft : .paused
                broadcast.problem = .backupRestored
                return nil
            }
            noteChange(by: .broadcast(.pause(id, by: nil)))
        }
    }

    /// Moves a held broadcast's cursor past the customers whom a lost history has reached.
    package mutating func skipRecipients(of id: BroadcastID, through user: TelegramID) {
        guard broadcast(id)?.state.hasEnded == false else { return }
        changeProgress(of: id) { $0.next = max($0.next, TelegramID(user.rawValue + 1)) }
    }

    /// Deletes the broadcasts and the unsubscribed customers of a deleted project.
    mutating func removeBroadcasts(of project: ProjectID) {
        for id in broadcasts(of: project).map(\.id) {
            if broadcast(id)!.state == .paused { _ = cancelBroadcast(id, by: nil) }
            _ = removeBroadcast(id, by: nil)
            noteChange(by: .broadcast(.remove(id, by: nil)))
        }
        removeUnsubscribed(of: project)
    }

    /// Changes the cursor or the counters of a broadcast, unless it was deleted.
    mutating func changeProgress(of id: BroadcastID, _ change: (inout BroadcastProgress) -> Void) {
        guard var progress = features.broadcasts.all[id]?.progress else { return }
        change(&progress)
        features.broadcasts.all[id]!.progress = progress
        draft.applied.write(.broadcastProgress, id.rawValue, as: progress.encodedAlone())
    }

    /// Why a project can start no broadcast and send no trial.
    func refusalToSend(in project: ProjectID) -> Refusal? {
        lifecycle(of: .project(project))?.refusal
    }

    /// Why an agent cannot act on a broadcast that must be in one of `states`.
    func refusal(of id: BroadcastID, by: AgentID?, unless states: [Broadcast.State]) -> Refusal? {
        guard let broadcast = broadcast(id) else { return .notFound }
        guard mayBroadcast(by, in: broadcast.project) else { return .forbidden }
        return states.contains(broadcast.state) ? nil : .wrongState
    }

    private func audienceFilter(of broadcast: Broadcast) -> CustomerFilter? {
        broadcast.content.filter
            ?? segment(broadcast.content.segment, of: broadcast.project)?.filter
    }

    private func isSendingBroadcast(in project: ProjectID) -> Bool {
        features.broadcasts.all.values.contains { $0.project == project && $0.state == .sending }
    }

    /// Moves a broadcast to another state, unless `body` refuses.
    private mutating func change(
        _ id: BroadcastID, by: AgentID?, from states: [Broadcast.State],
        _ body: (RoutingState, inout Broadcast) -> Refusal?
    ) -> Outcome {
        if let refusal = refusal(of: id, by: by, unless: states) { return .refused(refusal) }
        var broadcast = broadcast(id)!
        if let refusal = body(self, &broadcast) { return .refused(refusal) }
        if broadcast.state.hasEnded { broadcast.filter = nil }
        store(broadcast)
        alignMessages(with: broadcast)
        if broadcast.state == .cancelled { skipRemainingRecipients(of: broadcast) }
        // The cursor is next to a customer's Telegram ID.
        if broadcast.state.hasEnded { changeProgress(of: id) { $0.next = TelegramID(1) } }
        draft.applied.events.append(.broadcastChanged(id))
        return .done(id: id.rawValue)
    }

    /// Counts the recipients whose turn never came, so that a cancelled report adds up.
    private mutating func skipRemainingRecipients(of broadcast: Broadcast) {
        let inProgress = Int64(pendingCount(of: broadcast.id))
        changeProgress(of: broadcast.id) {
            let called = $0.report.sent + $0.report.uncertain + $0.report.failed + $0.report.blocked
            let remaining = (broadcast.recipients ?? 0) - called - inProgress
            $0.report.skipped = max($0.report.skipped, remaining)
        }
    }

    private mutating func store(_ broadcast: Broadcast) {
        if !hasBroadcasts(broadcast.project) { didChangeFeatureUse(in: broadcast.project) }
        features.broadcasts.put(broadcast)
        draft.applied.write(.broadcast, broadcast.id.rawValue, as: broadcast.encoded())
        updateFileUse(in: broadcast.project)
    }

    /// Traps if a project sends two broadcasts, or a message disagrees with its broadcast's state.
    /// For tests.
    func checkBroadcasts() {
        precondition(level.has(.broadcasts) || features.broadcasts.all.isEmpty)
        for list in features.broadcasts.evicted.lists.values {
            let ids = list.ascending(after: nil, limit: .max).map(SessionID.init)
            precondition(level.has(.broadcastsWithoutRestore) && ids.allSatisfy(isEvicted))
        }
        let sending = activeBroadcasts.filter { $0.state == .sending }.map(\.project)
        precondition(Set(sending).count == sending.count)
        for broadcast in features.broadcasts.all.values {
            for message in outgoing.messages(of: broadcast.id) {
                precondition(!message.state.isStuck && broadcast.state != .done)
                precondition(broadcast.state != .cancelled || message.state != .queued)
                precondition(
                    broadcast.state.hasEnded || message.isPaused == (broadcast.state != .sending))
            }
        }
    }
}
