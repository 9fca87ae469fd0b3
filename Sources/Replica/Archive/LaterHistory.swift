import Routing
import Wire

/// What a restore must not forget of the entries after its target.
package struct LaterHistory {
    /// What the operator can have undone instead of carried over.
    package struct Choices {
        /// Whether erasures, unsubscribes and revoked access are carried over.
        package var erases = true, unsubscribes = true, revokes = true

        /// Carries everything over.
        package init() {}
    }

    /// What must not be sent again.
    package private(set) var deliveries: LaterDeliveries
    /// Whose data must not come back.
    package var erasures: LaterErasures
    /// The customers' messages, which are lost.
    package private(set) var customerMessages = 0

    private let target: RoutingState
    private var handovers = LaterHandovers()
    private var requests: LaterRequests
    private var access: LaterAccess
    private var conversations: LaterConversations
    private var events = LaterEvents()
    /// The last known set of each project, for the target's history and each later one. A later
    /// one may have forgotten an unsubscribe, so only one that it had and then dropped is undone.
    private var unsubscribed: [[ProjectID: UnsubscribedCustomers]] = [[:]]
    /// The first known sets of the later histories, by their place in `unsubscribed`.
    private var inherited: [Int: [ProjectID: UnsubscribedCustomers]] = [:]
    /// The state before a gap, on which later commands are tried to estimate their effects.
    private var beforeGap: RoutingState?
    /// Those that an erasure has removed, which count if the erasure is undone.
    private var erasedUnsubscribes: [(chat: Chat, by: Unsubscriber)] = []
    private var lastUpdateIDs: [ProjectID: Int64] = [:]
    /// The commands that made the target's groups supergroups.
    private var upgrades: [ConnectedChatID: Command] = [:]

    /// Nothing has followed the state of this log index yet.
    package init(after state: ReplicatedState, at index: Int64) {
        target = state.routing
        (access, conversations) = (LaterAccess(after: target), LaterConversations(after: index))
        requests = LaterRequests(after: state.keyedAnswers)
        (deliveries, erasures) = (LaterDeliveries(after: target), LaterErasures(after: target))
    }

    /// Takes the command that a replay has just applied.
    package mutating func note(_ command: Command, _ outcome: Outcome, in replay: OfflineReplay) {
        for row in replay.applied.rows where row.table == .unsubscribed {
            let (id, state) = (ProjectID(row.major), replay.state.routing)
            if let erasure = state.erasure(ErasureID(Int64(replay.index.rawValue))),
                let user = erasure.user, let by = unsubscribed.last?[id]?[user]
            {
                erasedUnsubscribes.append((Chat(project: id, user: user), by))
            }
            // Deleting a project drops its set.
            if state.lifecycle(of: .project(id)) != .deleted { remember(id, in: state) }
        }
        for row in replay.applied.rows where row.table == .session {
            handovers.note(SessionID(row.major), in: replay.state.routing, target: target)
        }
        erasures.noteNames(in: replay.applied.rows, of: replay.state.routing)
        requests.noteKeys(changedBy: replay.applied.rows, in: replay.state)
        defer { deliveries.noteBacklogs(changedBy: replay.applied.rows, in: replay.state.routing) }
        noteEffects(of: command, outcome, replay.applied.rows, in: replay.state.routing)
        guard case .done(let id) = outcome else { return }
        // This outcome means that the result was ignored as outdated.
        if case .finishSending(_, _, let result) = command, id == 0, !result.isSent { return }
        note(command, at: Int64(replay.index.rawValue), in: replay.state.routing)
    }

    /// Takes a command from beyond a gap, where no state can tell whether it was refused.
    package mutating func noteUnapplied(_ command: Command, at index: Int64, time: LogTime) {
        deliveries.noteBatch(command)
        note(command, at: index, in: nil)
        guard !Self.removesSessions(command), var state = beforeGap.take() else { return }
        var applied = Applied()
        let outcome = state.apply(command, at: index, time: time, into: &applied)
        noteEffects(of: command, outcome, applied.rows, in: state)
        for row in applied.rows where row.table == .unsubscribed {
            remember(ProjectID(row.major), in: state)
        }
        beforeGap = state
    }

    /// Beyond a gap, such a command would only make the state refuse the customers' next updates.
    private static func removesSessions(_ command: Command) -> Bool {
        if case .through(_, let inner) = command { return removesSessions(inner) }
        if case .evict = command.of(EvictionCommand.self) { return true }
        return command.of(ErasureCommand.self) != nil || command.of(RetentionCommand.self) != nil
    }

    private mutating func noteEffects(
        of command: Command, _ outcome: Outcome, _ rows: [RowChange], in state: RoutingState
    ) {
        conversations.note(rows, of: Self.update(in: command), in: state)
        events.note(command, rows, in: state, target: target)
        if outcome.isDone { access.note(command, rows, in: state) }
    }

    private mutating func note(_ command: Command, at index: Int64, in state: RoutingState?) {
        if case .through(_, let inner) = command { return note(inner, at: index, in: state) }
        if case .ifUnchanged(_, let inner) = command { return note(inner, at: index, in: state) }
        if let update = Self.update(in: command) {
            if case .message = update.content { customerMessages += 1 }
            return
        }
        if case .migrate(let project, let old, _) = command.of(ChatCommand.self),
            let group = target.connectedChat(telegramID: old, in: project)
        {
            upgrades[group.id] = upgrades[group.id] ?? command
        }
        erasures.note(command, at: index)
        deliveries.noteMessages(command, in: state)
        requests.noteCalls(command, in: state)
        if unsubscribed.count == 1 { deliveries.noteReports(command) }
    }

    private static func update(in command: Command) -> InboundUpdate? {
        if case .update(let update) = command { return update }
        if case .update(let update, _, _) = command.of(ProgramCommand.self) { return update }
        if case .receive(let update, _) = command.of(BotCommand.self) { return update }
        return nil
    }

    /// Takes the state at which a replay ends.
    package mutating func noteEnd(_ state: RoutingState) {
        beforeGap = state
        access.note(state)
        for project in state.projects where project.lifecycle != .deleted {
            remember(project.id, in: state)
        }
    }

    /// Entries are missing here.
    package mutating func noteGap() { deliveries.noteGap() }

    /// What follows is the history of a cluster that was restored or recovered.
    package mutating func noteNewHistory() {
        deliveries.noteNewHistory()
        handovers.noteNewHistory()
        if let beforeGap { access.note(beforeGap) }
        access.noteNewHistory()
        beforeGap = nil
        unsubscribed.append([:])
    }

    /// Takes a backup from beyond a gap, after `erasures` has seen its sessions.
    package mutating func noteBackup(_ backup: ReplicatedState) {
        let state = backup.routing
        requests.noteBackup(backup)
        erasures.noteList(in: state)
        handovers.noteBackup(state)
        deliveries.noteProgress(in: state)
        noteEnd(state)
        beforeGap = nil
        let place = unsubscribed.count - 1
        conversations.noteBackup(state, continues: place == 0 || inherited[place] != nil)
        guard place > 0, inherited[place] == nil else { return }
        inherited[place] = unsubscribed[place]
        deliveries.noteQueue(in: state)
    }

    private mutating func remember(_ id: ProjectID, in state: RoutingState) {
        guard let lifecycle = target.lifecycle(of: .project(id)), lifecycle != .deleted else {
            return
        }
        unsubscribed[unsubscribed.count - 1][id] = state.unsubscribedCustomers(of: id)
        lastUpdateIDs[id] = max(lastUpdateIDs[id] ?? 0, state.program(of: id).lastID)
    }

    /// How many customers unsubscribed and have not subscribed again.
    package var unsubscribeCount: Int { Set(unsubscribes(missingIn: target).map(\.chat)).count }

    private func unsubscribes(missingIn state: RoutingState) -> [(chat: Chat, by: Unsubscriber)] {
        var all: [(chat: Chat, by: Unsubscriber)] = []
        for (place, sets) in unsubscribed.enumerated() {
            all.removeAll { chat, _ in
                inherited[place]?[chat.project]?[chat.user] != nil
                    && sets[chat.project]?[chat.user] == nil
            }
            for (project, customers) in sets.sorted(by: { $0.key < $1.key }) {
                for (user, by) in customers.additions(to: state.unsubscribedCustomers(of: project))
                {
                    all.append((Chat(project: project, user: user), by))
                }
            }
        }
        return all
    }

    /// The customers whose conversations went on after the target, except those who were erased.
    package func customers(reading read: LaterErasures.Reader)
        -> some Sequence<LaterConversations.Customer>
    {
        conversations.customers(without: erasures.last(reading: read))
    }

    /// Begins a new history from the target at the log time `time`, and repeats in it what must
    /// not be forgotten. Its timers run until `end`, the log time at which the archive ends.
    package func continuation(
        at index: Int64, time: LogTime, end: LogTime, wall: LogTime, _ choices: Choices,
        reading read: LaterErasures.Reader, resealing reseal: LaterAccess.Resealer
    ) throws -> Continuation {
        var state = target
        for (project, id) in lastUpdateIDs.sorted(by: { $0.key < $1.key }) {
            state.skipUpdateIDs(of: project, through: id)
        }
        var history = Continuation(state, at: index, time: time, wall: wall)
        if target.level < .oldestServed { history.issue(.raiseLevel(to: .oldestServed)) }
        for (_, upgrade) in upgrades.sorted(by: { $0.key < $1.key }) { history.issue(upgrade) }
        deliveries.carry(into: &history)
        var handovers = self.handovers
        if choices.erases {
            try erasures.carry(into: &history, reading: read)
            handovers.forget(erasures.last(reading: read).mapValues(\.id))
        }
        handovers.carry(into: &history, reading: read)
        // An erasure forgets an unsubscribe, which the customer may have repeated afterwards.
        let missing = unsubscribes(missingIn: history.state)
        for (chat, by) in missing + (choices.erases ? [] : erasedUnsubscribes)
        where choices.unsubscribes {
            history.state.unsubscribeAgain(chat, by: by)
        }
        var access = self.access
        if let beforeGap { access.note(beforeGap) }
        access.carry(into: &history, revokes: choices.revokes, resealing: reseal)
        let beforeTimers = history.index
        if time < end { history.state.disconnectAgents() }
        history.issue(.advance)
        let unanswered = customers(reading: read).compactMap { UnansweredRequest(of: $0) }
        UnansweredRequest.carry(unanswered, into: &history, reading: read)
        history.runTimers(until: end)
        history.issue(.advance)
        events.dropRepetitions(in: &history, since: beforeTimers)
        history.issue(.advance)
        history.write(requests.rows(hasGap: deliveries.hasGap))
        return history
    }
}
