import Routing
import Wire

/// What a restore must not forget of the entries after its target.
package struct LaterHistory {
    /// What must not be sent again.
    package private(set) var deliveries: LaterDeliveries
    /// Whose data must not come back.
    package var erasures: LaterErasures
    /// The customers' messages, which are lost.
    package private(set) var customerMessages = 0

    private let target: RoutingState
    private var handovers = LaterHandovers()
    private var requests: LaterRequests
    /// The last known set of each project, for the target's history and each later one. A later
    /// one may have forgotten an unsubscribe, so only one that it had and then dropped is undone.
    private var unsubscribed: [[ProjectID: UnsubscribedCustomers]] = [[:]]
    /// The first known sets of the later histories, by their place in `unsubscribed`.
    private var inherited: [Int: [ProjectID: UnsubscribedCustomers]] = [:]
    /// The state before a gap, on which later commands are tried to see whether they unsubscribe.
    private var beforeGap: RoutingState?
    /// Those that an erasure has removed, which count if the erasure is undone.
    private var erasedUnsubscribes: [(chat: Chat, by: Unsubscriber)] = []
    private var lastUpdateIDs: [ProjectID: Int64] = [:]
    /// The commands that made the target's groups supergroups.
    private var upgrades: [ConnectedChatID: Command] = [:]

    /// Nothing has followed this state yet.
    package init(after state: ReplicatedState) {
        target = state.routing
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
        guard case .done(let id) = outcome else { return }
        // This outcome means that the result was ignored as outdated.
        if case .finishSending(_, _, let result) = command, id == 0, !result.isSent { return }
        note(command, at: Int64(replay.index.rawValue), in: replay.state.routing)
    }

    /// Takes a command from beyond a gap, where no state can tell whether it was refused.
    package mutating func noteUnapplied(_ command: Command, at index: Int64, time: LogTime) {
        deliveries.noteBatch(command)
        note(command, at: index, in: nil)
        guard Self.canUnsubscribe(command), var state = beforeGap.take() else { return }
        var applied = Applied()
        _ = state.apply(command, at: index, time: time, into: &applied)
        for row in applied.rows where row.table == .unsubscribed {
            remember(ProjectID(row.major), in: state)
        }
        beforeGap = state
    }

    private static func canUnsubscribe(_ command: Command) -> Bool {
        if case .through(_, let inner) = command { return canUnsubscribe(inner) }
        return update(in: command) != nil || command.of(SubscriptionCommand.self) != nil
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

    /// Begins a new history from the target, and repeats in it what must not be forgotten.
    package func continuation(
        at index: Int64, time: LogTime, wall: LogTime, erases: Bool, unsubscribes: Bool,
        reading read: LaterErasures.Reader
    ) throws -> Continuation {
        var state = target
        for (project, id) in lastUpdateIDs.sorted(by: { $0.key < $1.key }) {
            state.skipUpdateIDs(of: project, through: id)
        }
        var history = Continuation(state, at: index, time: time, wall: wall)
        for (_, upgrade) in upgrades.sorted(by: { $0.key < $1.key }) { history.issue(upgrade) }
        deliveries.carry(into: &history)
        var handovers = self.handovers
        if erases { handovers.forget(try erasures.carry(into: &history, reading: read)) }
        handovers.carry(into: &history, reading: read)
        // An erasure forgets an unsubscribe, which the customer may have repeated afterwards.
        let missing = self.unsubscribes(missingIn: history.state)
        for (chat, by) in missing + (erases ? [] : erasedUnsubscribes) where unsubscribes {
            let needed: Behaviour = by == .customer ? .broadcasts : .unsubscribing
            if !history.state.level.has(needed) { history.issue(.raiseLevel(to: needed.level)) }
            history.state.unsubscribeAgain(chat, by: by)
        }
        history.issue(.advance)
        history.write(requests.rows(hasGap: deliveries.hasGap, at: target.level))
        return history
    }
}
