import Jobs
import Raft
import Replica
import Routing
import Wire

/// Sorts applied changes into the streams of their audiences, and subscribes consoles to the
/// streams that they may read. Recording a change costs the same for any number of consoles.
final class ChangeFeed {
    /// The feed remembers between one and two periods for consoles that reconnect.
    enum Limits {
        /// The events in one period.
        static let periodEvents = 10_000
        /// The bytes of history rows in one period.
        static let periodBytes = 16 << 20
    }

    private unowned let node: Node
    private var streams: [ChangeStream.Key: ChangeStream] = [:]
    private var withNews: [ChangeStream] = []
    /// The streams of all sessions of a project that have grown since `releaseListNews`.
    private var listsWithNews: [ChangeStream] = []
    private var sights = SightWatch()
    /// The log time up to which `sights` has seen the entries.
    private var lookedAt = LogTime(milliseconds: 0)
    private var projects = ProjectWatch()
    private var appearances: [AgentID: Appearance] = [:]
    /// The owners of the sessions that were assigned and needed no manager at their last change.
    private var owners = ShardedDictionary<SessionID, AgentID>()
    private var rememberedFrom = LogIndex.zero
    private var period = (start: LogIndex.zero, events: 0, bytes: 0)

    init(node: Node) { self.node = node }

    /// Starts from the current state. Call before the first `record`.
    func begin() {
        rememberedFrom = node.appliedIndex
        period.start = node.appliedIndex
        lookedAt = node.state.entryTime
        projects.begin(in: node.state)
    }

    // MARK: Readers

    /// Subscribes a console according to its agent's current permissions.
    func subscribe(_ console: LiveConsole) {
        unsubscribe(console)
        var keys: [ChangeStream.Key] = [.agent(console.agent)]
        for id in projects.ids {
            let permissions = node.state.permissions(of: console.agent, in: id)
            guard !permissions.isEmpty else { continue }
            keys.append(.project(id))
            if !permissions.isDisjoint(with: [.view, .manage]) {
                keys.append(.sessions(id))
            } else if permissions.contains(.reply) {
                keys.append(.waiting(id))
            }
        }
        console.streams = keys.map(stream)
        for stream in console.streams { stream.readers[console.number] = console }
    }

    /// Removes a console from its streams.
    func unsubscribe(_ console: LiveConsole) {
        for stream in console.streams { stream.readers[console.number] = nil }
        console.streams = []
    }

    /// The connected consoles of an agent.
    func consoles(of agent: AgentID) -> [LiveConsole] {
        streams[.agent(agent)].map { Array($0.readers.values) } ?? []
    }

    /// Whether the streams can bring an agent's console up to date from an index.
    func canReplay(after index: LogIndex, for agent: AgentID) -> Bool {
        index >= rememberedFrom
            && !projects.changes(after: index).contains { $0.agents.contains(agent) }
    }

    /// Removes and returns one of the streams that have grown.
    func takeStreamWithNews() -> ChangeStream? {
        let stream = withNews.popLast()
        stream?.hasNews = false
        return stream
    }

    /// Whether a stream with readers has grown.
    var hasNews: Bool { !withNews.isEmpty }

    /// Whether a list of all sessions has grown. Its readers are woken only in batches.
    var hasListNews: Bool { !listsWithNews.isEmpty }

    /// Includes those lists in `hasNews`, after the other streams.
    func releaseListNews() {
        withNews.insert(contentsOf: listsWithNews, at: 0)
        listsWithNews.removeAll(keepingCapacity: true)
    }

    // MARK: Recording

    /// Records the changes of applied entries. Returns the agents whose permissions changed.
    func record(_ effects: Replica.Effects) -> Set<AgentID> {
        node.read { record(effects, in: $0) }
    }

    private func record(_ effects: Replica.Effects, in state: RoutingState) -> Set<AgentID> {
        if period.events > Limits.periodEvents || period.bytes > Limits.periodBytes {
            beginPeriod()
        }
        period.events += effects.events.count
        var left: [SessionID: SightWatch.Audience] = [:]
        for each in departures(in: effects.events, state) { left[each.session] = each.from }
        let projectChanges = projects.look(at: effects.events, in: state)
        let changedProjects = Set(projectChanges.compactMap(\.project))
        if !changedProjects.isEmpty {
            // Administrators see a new project without being its members.
            for console in projects.administrators.flatMap(consoles(of:)) {
                for id in changedProjects where stream(.project(id)).readers[console.number] == nil
                {
                    subscribe(console)
                }
            }
        }
        var rows: [ChangeStream.ItemKey: [UInt8]] = [:]
        rows.reserveCapacity(effects.commandCount)
        var notes: [Int64: [UInt8]] = [:]
        var isErasing = false
        for row in effects.rows {
            if row.table == .history {
                rows[.init(session: SessionID(row.major), ordinal: row.minor)] = row.value
                period.bytes += row.value?.count ?? 0
            } else if row.table == .note {
                notes[row.minor] = row.value
            } else if row.table == .erasure {
                isErasing = true
            }
        }
        var changedAgents: Set<AgentID> = []
        // The events of one session are usually adjacent, so one route is kept.
        var route: Route?
        // Capturing `state` would copy it.
        func add(
            _ change: ChangeStream.Change, of id: SessionID, at index: LogIndex,
            _ state: RoutingState
        ) {
            if route?.session != id { route = self.route(of: id, in: state) }
            append(change, to: route?.all, at: index)
            append(change, to: route?.repliers, at: index)
        }
        for (index, event) in effects.events {
            switch event {
            case .sessionChanged(let id):
                if route?.session != id { route = self.route(of: id, in: state) }
                let isProgress = isProgress(route, in: state)
                append(isProgress ? .progress(id) : .session(id), to: route?.all, at: index)
                append(.session(id), to: route?.repliers, at: index)
                if isErasing, state.isErased(id) == true, let project = route?.project {
                    append(.erasure(id), to: stream(.project(project)), at: index)
                }
                guard let audience = left[id], let project = route?.project else { continue }
                append(.departure(id), to: stream(of: audience, in: project), at: index)
                if state.isOfBot(id) { append(.departure(id), to: route?.all, at: index) }
            case .undeliveredChanged(let id):
                // A bot's session reaches all consoles only while it has undelivered replies.
                add(state.isOfBot(id) ? .departure(id) : .session(id), of: id, at: index, state)
            case .sessionDeleted(let id, let project, let owner):
                append(.departure(id), to: stream(.sessions(project)), at: index)
                for audience in Set([
                    SightWatch.Audience(of: .completed, owner), left[id] ?? .nobody,
                ]) {
                    append(.departure(id), to: stream(of: audience, in: project), at: index)
                }
            case .historyAdded(let id, let ordinal):
                let key = ChangeStream.ItemKey(session: id, ordinal: ordinal)
                let row = rows[key] ?? []
                // An edited note keeps its first index. A row that does not decode is not sent.
                let written = notes.isEmpty ? nil : try? HistoryItem(value: row).index
                let note = written.flatMap { notes[$0] }
                add(.item(key, row: row, note: note), of: id, at: index, state)
            case .outboxChanged(let id):
                guard let message = state.outbox(id), message.isInHistory else { continue }
                let key = ChangeStream.ItemKey(session: message.session, ordinal: message.ordinal)
                add(.delivery(key, id), of: message.session, at: index, state)
            case .agentChanged(let id):
                append(.agent(id), to: stream(.agent(id)), at: index)
                let memberships = projects.ids(withMember: id)
                if appearanceChanged(of: id, in: memberships) { changedAgents.insert(id) }
                guard changedAgents.contains(id) else { continue }
                for project in memberships {
                    append(.agent(id), to: stream(.project(project)), at: index)
                }
            case .projectChanged(let id):
                // A project's grace period affects its members' presence.
                appearances.removeAll()
                guard changedProjects.contains(id) else { continue }
                append(.project(id), to: stream(.project(id)), at: index)
            case .linkChanged, .outboxQueued, .hookChanged, .signedOut, .sessionAssigned,
                .handedOver, .botUsed, .programChanged, .conversionDue, .broadcastChanged, .pushDue,
                .deliveryFailed, .hookBackoffEnded:
                break
            }
        }
        return Set(projectChanges.flatMap(\.agents))
    }

    /// What colleagues' consoles show of an agent, including why a session is not assigned.
    private struct Appearance: Equatable {
        var name: Text
        var isAway: Bool
        var isActive: Bool
        var limits: [Int]
        var presences: [ProjectID: Presence] = [:]
        var phonesUntil: [ProjectID: LogTime] = [:]
    }

    /// Whether colleagues need to hear of a change. Opening another tab, for example, changes
    /// nothing for them.
    private func appearanceChanged(of id: AgentID, in memberships: [ProjectID]) -> Bool {
        guard let agent = node.state.agent(id) else { return false }
        var now = Appearance(
            name: agent.name, isAway: agent.isAway, isActive: agent.isActive,
            limits: [Int(agent.openLimit), Int(agent.newPerMinute)])
        for project in memberships {
            now.presences[project] = node.state.presence(of: id, in: project, at: node.logTime)
            now.phonesUntil[project] = node.state.phoneUntil(of: id, in: project, at: node.logTime)
        }
        return appearances.updateValue(now, forKey: id) != now
    }

    /// The streams that receive a session's changes.
    private struct Route {
        var session: SessionID
        var project: ProjectID
        var all: ChangeStream
        var repliers: ChangeStream?
        /// Nil unless the session is assigned.
        var owner: AgentID?
    }

    /// Whether a session is in the same lists as at its previous change, and none of them is the
    /// queue or the alerts.
    private func isProgress(_ route: Route?, in state: RoutingState) -> Bool {
        guard let route else { return false }
        guard let owner = route.owner, !state.needsManager(route.session, in: route.project)
        else {
            _ = owners.removeValue(forKey: route.session)
            return false
        }
        return owners.updateValue(owner, forKey: route.session) == owner
    }

    private func route(of id: SessionID, in routing: RoutingState) -> Route? {
        guard let project = routing.project(of: id), let (state, agent) = routing.standing(of: id)
        else { return nil }
        return Route(
            session: id, project: project, all: stream(.sessions(project)),
            repliers: stream(of: SightWatch.Audience(of: state, agent), in: project),
            owner: state == .assigned ? agent : nil)
    }

    private func stream(of audience: SightWatch.Audience, in project: ProjectID) -> ChangeStream? {
        switch audience {
        case .everyone, .bot: stream(.waiting(project))
        case .one(let agent): stream(.agent(agent))
        case .nobody: nil
        }
    }

    private func stream(_ key: ChangeStream.Key) -> ChangeStream {
        if let stream = streams[key] { return stream }
        let stream = ChangeStream()
        if case .sessions = key { stream.isList = true }
        streams[key] = stream
        return stream
    }

    private func append(_ change: ChangeStream.Change, to stream: ChangeStream?, at index: LogIndex)
    {
        guard let stream else { return }
        stream.append(change, at: index)
        guard !stream.hasNews, !stream.readers.isEmpty else { return }
        stream.hasNews = true
        if stream.isList { listsWithNews.append(stream) } else { withNews.append(stream) }
    }

    /// The sessions that changed hands since the last look.
    private func departures(
        in events: [(index: LogIndex, event: Event)], _ state: RoutingState
    ) -> [SightWatch.Departure] {
        let lookedAt = lookedAt
        self.lookedAt = state.entryTime
        return sights.look(at: events, in: state) { id, state in
            if state.standing(of: id)?.state == .bot { return true }
            guard let session = state.session(id),
                let since = session.completedAt ?? session.assignedAt
            else { return state.isEvicted(id) }
            return since >= lookedAt
        }
    }

    private func beginPeriod() {
        rememberedFrom = period.start
        period = (node.appliedIndex, 0, 0)
        sights.forget(through: rememberedFrom)
        projects.forget(through: rememberedFrom)
        for stream in streams.values { stream.drop(through: rememberedFrom) }
    }
}
