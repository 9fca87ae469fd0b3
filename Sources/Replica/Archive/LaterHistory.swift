import Routing
import Wire

/// What a restore must not forget of the entries after its target.
package struct LaterHistory {
    /// What the operator can have undone instead of carried over.
    package struct Choices {
        /// Whether erasures, unsubscribes and restrictions are carried over.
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
    private var restrictions: LaterRestrictions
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
        restrictions = LaterRestrictions(after: target)
        conversations = LaterConversations(after: index)
        requests = LaterRequests(after: state.keyedAnswers)
        (deliveries, erasures) = (LaterDeliveries(after: target), LaterErasures(after: target))
    }

    /// Takes the command that a replay has just applied.
    package mutating func note(_ command: Command, _ outcome: Outcome, in replay: OfflineReplay) {
        for row in replay.applied.rows where Self.holdsUnsubscribes(row) {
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
        for row in applied.rows where Self.holdsUnsubscribes(row) {
            remember(ProjectID(row.major), in: state)
        }
        beforeGap = state
    }

    private static func holdsUnsubscribes(_ row: RowChange) -> Bool {
        row.table == .unsubscribed || row.table == .erasedOptOuts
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
        let update: InboundUpdate? =
            if case .update(let update) = command.carryOver { update } else { nil }
        conversations.note(rows, of: update, in: state)
        events.note(command, rows, in: state, target: target)
        if outcome.isDone { restrictions.note(command, in: state) }
    }

    private mutating func note(_ command: Command, at index: Int64, in state: RoutingState?) {
        if case .through(_, let inner) = command { return note(inner, at: index, in: state) }
        if case .ifUnchanged(_, let inner) = command { return note(inner, at: index, in: state) }
        switch command.carryOver {
        case .update(let update):
            if case .message = update.content { customerMessages += 1 }
        case .groupUpgrade(let project, let old):
            guard let group = target.connectedChat(telegramID: old, in: project) else { return }
            upgrades[group.id] = upgrades[group.id] ?? command
        case .erasure(let chat):
            erasures.note(chat, by: command.actor, at: index)
            restrictions.noteErasure(of: chat, in: state)
        case .delivery:
            deliveries.noteMessages(command, in: state)
            requests.noteCalls(command, in: state)
            if unsubscribed.count == 1 { deliveries.noteReports(command) }
        // These are read from the rows and the state that the command leaves.
        case .restriction, .withdrawal, .subscription: break
        case .undone: break
        }
    }

    /// Takes the state at which a replay ends.
    package mutating func noteEnd(_ state: RoutingState) {
        beforeGap = state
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
        restrictions.noteNewHistory()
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
        restrictions.noteBackup(state)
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
    package var unsubscribeCount: Int {
        var erased: [ProjectID: Int] = [:]
        for (project, customers) in unsubscribed.joined() {
            let count = customers.erasedCount(missingIn: target.unsubscribedCustomers(of: project))
            erased[project] = max(erased[project] ?? 0, count)
        }
        return Set(unsubscribes(missingIn: target).map(\.chat)).count + erased.values.reduce(0, +)
    }

    /// The erased customers who had unsubscribed are known only by their hashes.
    private func carryErasedOptOuts(into history: inout Continuation) {
        for sets in unsubscribed {
            for (project, customers) in sets.sorted(by: { $0.key < $1.key })
            where customers.hasErased {
                if !history.state.level.has(.erasedOptOuts) {
                    history.issue(.raiseLevel(to: .eighth))
                }
                history.state.keepErasedOptOuts(of: customers, in: project)
            }
        }
    }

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
        reading read: @escaping LaterErasures.Reader,
        resealing reseal: @escaping LaterRestrictions.Resealer
    ) throws -> Continuation {
        var state = target
        for (project, id) in lastUpdateIDs.sorted(by: { $0.key < $1.key }) {
            state.skipUpdateIDs(of: project, through: id)
        }
        var history = Continuation(state, at: index, time: time, wall: wall)
        if target.level < .oldestServed { history.issue(.raiseLevel(to: .oldestServed)) }
        for (_, upgrade) in upgrades.sorted(by: { $0.key < $1.key }) { history.issue(upgrade) }
        func restrict(_ stage: Grant.Stage) {
            restrictions.carry(stage, into: &history, choices, reading: read, resealing: reseal)
        }
        restrict(.first)
        deliveries.carry(into: &history)
        if choices.unsubscribes { carryErasedOptOuts(into: &history) }
        var handovers = self.handovers
        if choices.erases {
            try erasures.carry(into: &history, reading: read)
            handovers.forget(erasures.last(reading: read).mapValues(\.id))
        }
        handovers.carry(into: &history, reading: read)
        // An erasure removes an unsubscribed ID, which a later unsubscribe may have added again.
        let missing = unsubscribes(missingIn: history.state)
        for (chat, by) in missing + (choices.erases ? [] : erasedUnsubscribes)
        where choices.unsubscribes {
            history.state.unsubscribeAgain(chat, by: by)
        }
        let beforeTimers = history.index
        if time < end { history.state.disconnectAgents() }
        restrict(.afterErasures)
        history.issue(.advance)
        let unanswered = customers(reading: read).compactMap { UnansweredRequest(of: $0) }
        UnansweredRequest.carry(unanswered, into: &history, reading: read)
        restrict(.afterRequests)
        history.runTimers(until: end)
        history.issue(.advance)
        events.dropRepetitions(in: &history, since: beforeTimers)
        history.issue(.advance)
        history.write(requests.rows(hasGap: deliveries.hasGap))
        return history
    }
}
