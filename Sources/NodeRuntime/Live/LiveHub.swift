import APIModels
import Base
import HTTPService
import Raft
import Replica
import Routing
import Transport
import Wire

/// The consoles connected to this node: tells them what changed, and the cluster that they are
/// there. Loop's thread only.
///
/// Each console hears of the sessions that its agent may see, as views made at this moment; a
/// session that went out of sight is told as gone; and of its projects, where they change. One that
/// comes back with the last index it saw is told what changed since, if this node still remembers;
/// otherwise to read anew.
package final class LiveHub {
    /// Bounds of what is remembered and how often leases are renewed.
    enum Limits {
        /// Changes remembered for consoles that come back.
        static let remembered = 20_000
        /// How often all leases are renewed, in one entry.
        static let renewal: Duration = .seconds(10)
        /// The shortest time between two tellings, in nanoseconds: a flood is told in batches.
        static let pace: Int64 = 50_000_000
        /// Sessions of one project told at once; past it its consoles are told to reload.
        static let changes = 200
        /// The shortest time between two such orders to one console, in nanoseconds.
        static let readAnewPause: Int64 = 1_000_000_000
        /// Sessions that a console is known to show; past it the console is told to read anew.
        static let shown = 5_000
    }

    /// One connected console.
    final class Console {
        let number: UInt64
        let caller: Caller
        /// Limits the commands that the account has in progress.
        let requests: Quota
        let socket: ConsoleSocket
        /// When its page became hidden, on the loop's clock; nil while it is visible.
        var hiddenAt: Int64?
        var mayNotify = false
        var shownIndex: UInt64 = 0
        /// Sessions told and not told gone since.
        var shown: Set<SessionID> = []
        /// Too much was unread: nothing more until it is, then "refresh".
        var isBehind = false
        /// More changed than could be told.
        var mustReadAnew = false
        var readAnewAt: Int64 = .min / 2
        /// Runs until the console may be told to.
        var readingAnew: LoopTimer?
        var pace = TellingPace()
        /// Counts the console against its account's limit while it is open.
        var ticket: Quota.Ticket?

        var isVisible: Bool { hiddenAt == nil }

        init(
            number: UInt64, caller: Caller, requests: Quota, socket: ConsoleSocket, hiddenAt: Int64?
        ) {
            self.requests = requests
            self.number = number
            self.caller = caller
            self.socket = socket
            self.hiddenAt = hiddenAt
        }
    }

    private unowned let node: Node
    private var consoles: [UInt64: Console] = [:]
    private var nextNumber: UInt64 = 1
    private var recent: [(index: LogIndex, event: Event)] = []
    private var rememberedFrom: LogIndex = .zero
    private var sights = SightWatch()
    /// The log time up to which `sights` has seen the entries.
    private var lookedAt = LogTime(milliseconds: 0)
    private var projects = ProjectWatch()
    private var changes = LiveChanges()
    private var telling: LoopTimer?
    private var toldAt: Int64 = 0

    init(node: Node) { self.node = node }

    /// Whether anybody has been connected, so that changes are worth remembering.
    var isWatched: Bool { nextNumber > 1 }
    /// Connected consoles.
    package var count: Int { consoles.count }

    /// Begins to renew leases.
    func start() {
        _ = node.loop.schedule(after: Limits.renewal) { [weak self] in
            self?.renewAll()
            self?.start()
        }
    }

    // MARK: Connections

    /// Takes over the connection of an upgraded request. Its page may have been hidden for so long
    /// (nil: it is visible): nobody is given sessions because of a page that only came back.
    package func open(
        _ connection: Transport.Connection, first: [UInt8], caller: Caller, requests: Quota,
        after: LogIndex?,
        hiddenSeconds: UInt32?, ticket: Quota.Ticket
    ) {
        let socket = ConsoleSocket(connection, first: first)
        connection.maxPendingWriteBytes = node.configuration.limits.consoleQueueBytes * 2
        let hiddenAt = hiddenSeconds.map { node.loop.now - Int64($0) * 1_000_000_000 }
        let console = Console(
            number: nextNumber, caller: caller, requests: requests, socket: socket,
            hiddenAt: hiddenAt)
        if nextNumber == 1 {
            rememberedFrom = node.appliedIndex
            lookedAt = node.state.entryTime
            projects.begin(in: node.state)
        }
        nextNumber += 1
        console.ticket = ticket
        consoles[console.number] = console
        socket.onMessage = { [weak self, unowned console] text in self?.took(text, from: console) }
        socket.onDrained = { [weak self, unowned console] in self?.drained(console) }
        socket.onClosed = { [weak self] in self?.closed(console) }
        send(
            LiveMessage.hello(index: node.appliedIndex, node: node.configuration.node), to: console)
        if let after, after < node.appliedIndex { catchUp(console, after: after) }
        renew([console])
    }

    /// Closes every console's connection, for a node that gives way; they come back by themselves.
    func closeAll() {
        for number in consoles.keys.sorted() {
            consoles[number]?.socket.close(code: 1012, reason: "node is restarting")
        }
    }

    private func closed(_ console: Console) {
        console.socket.onClosed = nil
        console.ticket = nil
        // Counted as a request, so that opening and closing consoles cannot fill the command queue.
        let ticket = console.requests.take(for: .account(console.caller.agent))
        consoles[console.number] = nil
        node.submit(
            .closeConnections(
                node: node.configuration.node.rawValue, incarnation: node.incarnation,
                [console.number])
        ) { _ in
            // Without a leader the lease ends by itself.
            withExtendedLifetime(ticket) {}
        }
    }

    /// Tells what changed after an index, or that too much has been forgotten.
    private func catchUp(_ console: Console, after index: LogIndex) {
        guard index >= rememberedFrom else {
            return send(LiveMessage.refresh, to: console)
        }
        let others = projects.changes(after: index)
        guard !others.contains(where: { $0.agents.contains(console.caller.agent) }) else {
            return tellToReadAnew(console)
        }
        var written: ProjectMessages = [:]
        for id in Set(others.compactMap(\.project)).sorted() {
            tell(id, to: console, written: &written)
        }
        var told: Set<SessionID> = []
        var left: [SessionID: Set<SightWatch.Audience>] = [:]
        for each in sights.departures(after: index) {
            left[each.session, default: []].insert(each.from)
        }
        for (at, event) in recent where at > index {
            switch event {
            case .sessionChanged(let id), .historyAdded(let id, _):
                if told.insert(id).inserted { tell(id, to: console, left: left[id] ?? []) }
            case .agentChanged(let id): tell(id, to: console)
            case .projectChanged, .linkChanged, .outboxQueued, .outboxChanged, .signedOut,
                .hookChanged:
                break
            }
            if console.mustReadAnew { return tellToReadAnew(console) }
        }
    }

    private func took(_ text: [UInt8], from console: Console) {
        guard let json = try? JSONValue.parse(text) else { return }
        // A message may submit a command, and the node's queue of commands is shared.
        guard let ticket = console.requests.take(for: .account(console.caller.agent)) else {
            return console.socket.close(code: 1013, reason: "too many messages in progress")
        }
        switch json["type"]?.string {
        case "page":
            let wasVisible = console.isVisible
            if let isVisible = json["visible"]?.bool, isVisible != wasVisible {
                console.hiddenAt = isVisible ? nil : node.loop.now
            }
            console.mayNotify = json["notifications"]?.string == "granted"
            if let shown = json["shown"]?.string.flatMap({ UInt64($0) }) {
                console.shownIndex = shown
            }
            // The index shown may wait for the next renewal; visibility decides who is given work.
            if wasVisible != console.isVisible { renew([console], holding: ticket) }
        case "away":
            guard let away = json["away"]?.bool else { return }
            node.submit(.setAway(console.caller.agent, away)) { _ in
                // The page sees the agent's presence change, or does not and shows the old one.
                withExtendedLifetime(ticket) {}
            }
        default: break
        }
    }

    // MARK: Leases

    private func renewAll() {
        let ended = consoles.values.filter { console in
            guard let signIn = node.state.signIn(tokenHash: console.caller.tokenHash) else {
                return true
            }
            return signIn.expires <= node.logTime
        }
        for console in ended { endSignIn(console) }
        renew(consoles.keys.sorted().compactMap { consoles[$0] })
    }

    private func renew(_ list: [Console], holding ticket: Quota.Ticket? = nil) {
        guard !list.isEmpty else { return }
        let leases = list.map { console in
            var lease = Lease(
                connection: console.number, agent: console.caller.agent,
                isVisible: console.isVisible, mayNotify: console.mayNotify,
                shownIndex: console.shownIndex)
            // Told each time: the cluster may not know the connection, or not any more.
            if let hiddenAt = console.hiddenAt, node.state.level >= .second {
                lease.hiddenMilliseconds = UInt32(
                    clamping: (node.loop.now - hiddenAt) / 1_000_000)
            }
            return lease
        }
        node.submit(
            .renewLeases(
                node: node.configuration.node.rawValue, incarnation: node.incarnation, leases)
        ) { _ in
            // Without a leader nothing expires either; the next renewal comes in ten seconds.
            withExtendedLifetime(ticket) {}
        }
    }

    private func endSignIns(_ hash: [UInt8]) {
        for console in consoles.values where console.caller.tokenHash == hash {
            endSignIn(console)
        }
    }

    private func endSignIn(_ console: Console) {
        send(LiveMessage.signedOut, to: console)
        console.socket.close(code: 4401, reason: "signed out")
    }

    // MARK: Changes

    /// Takes note of what these effects changed. Consoles are told after `Limits.pace` at the
    /// latest, each session once however often it changed.
    func applied(_ effects: Replica.Effects) {
        recent += effects.events
        if recent.count > Limits.remembered {
            let cut = recent.count - Limits.remembered / 2
            rememberedFrom = recent[cut - 1].index
            recent.removeFirst(cut)
            sights.forget(through: rememberedFrom)
            projects.forget(through: rememberedFrom)
        }
        let left = departures(in: effects.events)
        let others = projects.look(at: effects.events, in: node.state)
        guard !consoles.isEmpty else { return }
        // In a flood all of them wait for their turn to read anew, which they will do after this.
        let isHeard = consoles.values.contains { $0.readingAnew == nil }
        for (_, event) in effects.events {
            switch event {
            case .sessionChanged where !isHeard, .historyAdded where !isHeard: break
            case .sessionChanged(let id):
                changes.record(in: node.state.project(of: id)) { $0.changed.insert(id) }
            case .historyAdded(let id, let ordinal):
                let key = LiveChanges.ItemKey(session: id, ordinal: ordinal)
                changes.record(in: node.state.project(of: id)) { $0.added[key] = [] }
            case .agentChanged(let id): changes.agents.insert(id)
            case .signedOut(_, let hash): endSignIns(hash)
            case .outboxChanged(let id):
                let project = node.state.outbox(id).flatMap { node.state.project(of: $0.session) }
                changes.record(in: project) { $0.outbox.insert(id) }
            case .projectChanged, .linkChanged, .outboxQueued, .hookChanged: break
            }
        }
        changes.projects.formUnion(others.compactMap(\.project))
        for each in others { changes.affected.formUnion(each.agents) }
        changes.keep(effects.rows) { [node] in node.state.project(of: $0) }
        for each in left where isHeard {
            changes.record(in: node.state.project(of: each.session)) {
                $0.left[each.session, default: []].insert(each.from)
            }
        }
        scheduleTelling()
    }

    /// The sessions that changed hands since the last look.
    private func departures(in events: [(index: LogIndex, event: Event)]) -> [SightWatch.Departure]
    {
        defer { lookedAt = node.state.entryTime }
        return sights.look(
            at: events, standing: { node.state.standing(of: $0) },
            mayHaveMoved: { id in
                guard let session = node.state.session(id),
                    let since = session.completedAt ?? session.assignedAt
                else { return false }
                return since >= lookedAt
            })
    }

    private func scheduleTelling() {
        guard telling == nil, !changes.isEmpty else { return }
        let pause = max(0, toldAt + Limits.pace - node.loop.now)
        telling = node.loop.schedule(after: .nanoseconds(pause)) { [weak self] in
            self?.telling = nil
            self?.tellChanges()
        }
    }

    private func tellChanges() {
        toldAt = node.loop.now
        let told = changes
        changes = LiveChanges()
        let agents = told.agents.sorted()
        let projects = told.projects.sorted()
        let batches = told.sessions.sorted { $0.key < $1.key }.map { batch($0.value, of: $0.key) }
        var written: ProjectMessages = [:]
        var items = ItemMessages()
        for number in consoles.keys.sorted() {
            guard let console = consoles[number] else { continue }
            let agent = console.caller.agent
            func sees(_ project: ProjectID) -> Bool {
                !node.state.permissions(of: agent, in: project).isEmpty
            }
            if told.flooded.contains(where: sees) || told.affected.contains(agent) {
                console.mustReadAnew = true
            }
            for id in agents { tell(id, to: console) }
            if console.mustReadAnew {
                tellToReadAnew(console)
                continue
            }
            for id in projects { tell(id, to: console, written: &written) }
            for batch in batches where sees(batch.project) {
                tell(batch, of: told, to: console, written: &items)
            }
            if console.mustReadAnew { tellToReadAnew(console) }
        }
    }

    /// The changes in one project's sessions, in the order in which they are sent.
    private struct Batch {
        var project: ProjectID
        var sessions: [(id: SessionID, left: Set<SightWatch.Audience>)]
        var items: [(key: LiveChanges.ItemKey, value: [UInt8])]
        /// Messages whose item is not sent anyway: no row says that they are being sent.
        var moved: [OutboxMessage]
    }

    private func batch(_ changes: LiveChanges.Sessions, of project: ProjectID) -> Batch {
        Batch(
            project: project,
            sessions: changes.changed.sorted().map { ($0, changes.left[$0] ?? []) },
            items: changes.added.sorted { $0.key < $1.key },
            moved: changes.outbox.sorted().compactMap { node.state.outbox($0) }.filter {
                changes.added[LiveChanges.ItemKey(session: $0.session, ordinal: $0.ordinal)] == nil
            })
    }

    private func tell(
        _ batch: Batch, of changes: LiveChanges, to console: Console, written: inout ItemMessages
    ) {
        for (id, left) in batch.sessions where !console.mustReadAnew {
            tell(id, to: console, left: left)
        }
        func tellItem(_ key: LiveChanges.ItemKey, _ item: () -> HistoryItem?) {
            guard !console.mustReadAnew, !console.isBehind,
                node.state.canSee(console.caller.agent, key.session), mayTell(console)
            else { return }
            if let message = written[key] { return send(message, to: console) }
            if written.isFull { console.mustReadAnew = true }
            guard !written.isFull, let item = item() else { return }
            var view = node.state.view(item, ordinal: key.ordinal)
            var isShared = true
            if case .noted(let author) = item.what {
                isShared = false
                if author == console.caller.agent {
                    view.text = changes.note(at: item.index, by: author)
                }
            }
            let message = LiveMessage.item(view, of: key.session, index: node.appliedIndex)
            if isShared { written.add(message, for: key) }
            send(message, to: console)
        }
        for (key, row) in batch.items { tellItem(key) { try? HistoryItem(value: row) } }
        for message in batch.moved {
            tellItem(.init(session: message.session, ordinal: message.ordinal)) {
                message.historyItem
            }
        }
    }

    /// Whether a console is told one more change; past its pace it has to read anew.
    private func mayTell(_ console: Console) -> Bool {
        if !console.pace.mayTell(now: node.loop.now) { console.mustReadAnew = true }
        return !console.mustReadAnew
    }

    /// Tells a console to read its lists anew, but not again and again while the flood lasts.
    private func tellToReadAnew(_ console: Console) {
        guard console.readingAnew == nil else { return }
        let wait = console.readAnewAt + Limits.readAnewPause - node.loop.now
        guard wait <= 0 else {
            console.readingAnew = node.loop.schedule(after: .nanoseconds(wait)) {
                [weak self, weak console] in
                guard let self, let console else { return }
                console.readingAnew = nil
                tellToReadAnew(console)
            }
            return
        }
        console.mustReadAnew = false
        console.readAnewAt = node.loop.now
        send(LiveMessage.refresh, to: console)
    }

    /// Tells a session as it is. One that went out of sight is told gone to whoever may have it on
    /// the page: it was told here, or it was theirs, or it waited, where a list showed it to all
    /// who may answer.
    private func tell(
        _ id: SessionID, to console: Console, left: Set<SightWatch.Audience>
    ) {
        guard let session = node.state.session(id),
            !node.state.permissions(of: console.caller.agent, in: session.project).isEmpty
        else { return }
        if node.state.canSee(console.caller.agent, id) {
            guard mayTell(console) else { return }
            if console.shown.count < Limits.shown { console.shown.insert(id) }
            let view = node.state.view(session, for: console.caller.agent, at: node.logTime)
            send(LiveMessage.session(view, index: node.appliedIndex), to: console)
        } else if console.shown.remove(id) != nil
            || isAmong(left, console.caller.agent, session.project)
        {
            send(LiveMessage.gone(id, index: node.appliedIndex), to: console)
        }
    }

    private func isAmong(
        _ audiences: Set<SightWatch.Audience>, _ agent: AgentID, _ project: ProjectID
    ) -> Bool {
        audiences.contains(where: { $0.has(agent) })
            && node.state.permissions(of: agent, in: project).contains(.reply)
    }

    private func tell(_ id: AgentID, to console: Console) {
        let shares = node.state.projects.contains { project in
            project.member(id) != nil
                && !node.state.permissions(of: console.caller.agent, in: project.id).isEmpty
        }
        guard shares || id == console.caller.agent else { return }
        let view = node.state.summary(
            id,
            presence: node.state.presence(of: id, seenBy: console.caller.agent, at: node.logTime))
        let isAway = node.state.agent(id)?.isAway ?? false
        send(LiveMessage.agent(view, isAway: isAway), to: console)
    }

    /// Projects as `/me` has them, written once for all who may do the same: they may be hundreds.
    private typealias ProjectMessages = [ProjectID: [Permissions: [UInt8]]]

    private func tell(_ id: ProjectID, to console: Console, written: inout ProjectMessages) {
        let agent = console.caller.agent
        let permissions = node.state.permissions(of: agent, in: id)
        guard !permissions.isEmpty, let project = node.state.project(id) else { return }
        let message =
            written[id]?[permissions]
            ?? LiveMessage.project(
                node.state.view(project, for: agent, at: node.logTime), index: node.appliedIndex)
        written[id, default: [:]][permissions] = message
        send(message, to: console)
    }

    private func send(_ message: [UInt8], to console: Console) {
        guard !console.isBehind else { return }
        guard console.socket.pendingBytes <= node.configuration.limits.consoleQueueBytes else {
            console.isBehind = true
            node.metrics.count(.consolesDropped)
            // The kernel may take all at once at the turn's end: then `onDrained` never comes.
            node.loop.later { [weak self, weak console] in
                guard let self, let console, console.socket.pendingBytes == 0 else { return }
                drained(console)
            }
            return
        }
        node.metrics.count(.consoleFramesSent)
        console.socket.send(message)
    }

    private func drained(_ console: Console) {
        guard console.isBehind else { return }
        console.isBehind = false
        send(LiveMessage.refresh, to: console)
    }
}
