import APIModels
import Base
import HTTPService
import Jobs
import Raft
import Replica
import Routing
import Transport
import Wire

/// The consoles connected to this node: their connections, their messages and their presence
/// leases. `ChangeFeed` records what they may see, and `Pusher` sends it. Loop's thread only.
package final class LiveHub {
    /// How often leases are renewed.
    enum Limits {
        /// How often all leases are renewed, in one entry.
        static let renewal: Duration = .seconds(10)
        /// The most sign-ins in one report. The next renewal reports the rest.
        static let signInsPerReport = 500
    }

    private unowned let node: Node
    private let feed: ChangeFeed
    private let pusher: Pusher
    private var consoles: [UInt64: LiveConsole] = [:]
    private var nextNumber: UInt64 = 1
    /// Whether the consoles were asked to move to another node.
    private var isEvacuating = false

    init(node: Node) {
        self.node = node
        feed = ChangeFeed(node: node)
        pusher = Pusher(node: node, feed: feed)
    }

    /// Whether anybody has been connected, so that changes are worth remembering.
    var isWatched: Bool { nextNumber > 1 }
    /// Connected consoles.
    package var count: Int { consoles.count }

    /// Begins to renew leases.
    package func start() {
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
        let console = LiveConsole(
            number: nextNumber, caller: caller, requests: requests, socket: socket,
            hiddenAt: hiddenAt, openedAt: node.appliedIndex)
        if nextNumber == 1 { feed.begin() }
        nextNumber += 1
        console.ticket = ticket
        // A person loads a page, whereas a page reconnects by itself.
        if after == nil, hiddenAt == nil { console.touchedAt = node.loop.now }
        consoles[console.number] = console
        socket.onMessage = { [weak self, unowned console] text in self?.took(text, from: console) }
        socket.onDrained = { [weak self, unowned console] in self?.pusher.wake(console) }
        socket.onClosed = { [weak self] in self?.closed(console) }
        feed.subscribe(console)
        pusher.send(
            LiveMessage.hello(index: node.appliedIndex, node: node.configuration.node), to: console)
        if let after, after < node.appliedIndex { catchUp(console, after: after) }
        renew([console])
        if isEvacuating { pusher.send(LiveMessage.draining, to: console) }
    }

    /// Asks every console, and each that connects later, to move to another node. Refusing new
    /// consoles instead would fail them behind a proxy that does not retry.
    func evacuate() {
        isEvacuating = true
        askToMove()
    }

    /// Asks the consoles that are connected now to move to another node.
    func askToMove() {
        for console in consoles.values { pusher.send(LiveMessage.draining, to: console) }
    }

    /// Closes every console's connection, for a node that gives way; they come back by themselves.
    func closeAll() {
        for number in consoles.keys.sorted() {
            // Part of a batch or replay is unsent, and the client may resume behind it.
            if let console = consoles[number],
                !console.batch.updates.isEmpty || console.cursor < console.openedAt
            {
                pusher.send(LiveMessage.refresh, to: console)
            }
            consoles[number]?.socket.close(code: 1012, reason: "node is restarting")
        }
    }

    private func closed(_ console: LiveConsole) {
        console.socket.onClosed = nil
        console.ticket = nil
        // Counted as a request, so that opening and closing consoles cannot fill the command queue.
        let ticket = console.requests.take(for: .account(console.caller.agent))
        consoles[console.number] = nil
        feed.unsubscribe(console)
        console.pause?.cancel()
        // The lease keeps the agent online until the console has connected to another node.
        guard !isEvacuating else { return }
        let isLost = !console.socket.hasSaidGoodbye && node.state.hasPushDevice(console.agent)
        let command: Command =
            isLost
            ? .phone(.connectionLost(incarnation: node.incarnation, number: console.number))
            : .closeConnections(
                node: node.configuration.node.rawValue, incarnation: node.incarnation,
                [console.number])
        node.submit(command) { _ in
            // Without a leader the lease ends by itself.
            withExtendedLifetime(ticket) {}
        }
    }

    /// Replays the changes after an index, or tells the console to reload if that is impossible.
    private func catchUp(_ console: LiveConsole, after index: LogIndex) {
        guard feed.canReplay(after: index, for: console.agent) else {
            return pusher.reload(console)
        }
        console.cursor = index
        pusher.wake(console)
    }

    private func took(_ text: [UInt8], from console: LiveConsole) {
        guard let json = try? JSONValue.parse(text) else { return }
        if json["type"]?.string == "ping" { return console.socket.send(LiveMessage.pong) }
        if json["type"]?.string == "watch" { return watch(json, for: console) }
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
            let shownBefore = console.shownIndex
            if let shown = json["shown"]?.string.flatMap({ UInt64($0) }) {
                console.shownIndex = shown
            }
            // Visibility decides who is given work. The index shown may wait for the next renewal,
            // unless it spares the agent a push.
            let confirms =
                console.isVisible && console.shownIndex > shownBefore
                && node.state.awaitsConfirmation(from: console.agent, through: console.shownIndex)
            if confirms || wasVisible != console.isVisible { renew([console], holding: ticket) }
        case "active":
            console.touchedAt = node.loop.now
            if node.read({ $0.awaitsTouch(of: console.agent) }) {
                renew([console], holding: ticket)
            }
        case "away":
            guard let away = json["away"]?.bool else { return }
            node.submit(.setAway(console.caller.agent, away)) { _ in
                // The page sees the agent's presence change, or does not and shows the old one.
                withExtendedLifetime(ticket) {}
            }
        default: break
        }
    }

    private func watch(_ message: JSONValue, for console: LiveConsole) {
        guard let watch = ConsoleWatch(message: message) else {
            return console.socket.close(code: 1008, reason: ConsoleWatch.usage)
        }
        let added = watch.sessions.subtracting(console.filter.namedSessions)
        pusher.sendErasures(among: added, to: console)
        console.filter.request(watch)
        pusher.wake(console)
    }

    // MARK: Leases

    private func renewAll() {
        let ended = consoles.values.filter { console in
            guard let signIn = node.state.signIn(tokenHash: console.caller.tokenHash) else {
                return true
            }
            return signIn.expires <= node.logTime
                || node.state.mustEnrol(signIn.agent, tokenHash: signIn.tokenHash)
        }
        for console in ended { endSignIn(console) }
        renew(consoles.keys.sorted().compactMap { consoles[$0] })
    }

    private func renew(_ list: [LiveConsole], holding ticket: Quota.Ticket? = nil) {
        guard !list.isEmpty else { return }
        reportSignIns(of: list, holding: ticket)
        let touches = node.read { $0.level.has(.idleAgents) } ? list.map(\.touchedAt) : []
        var leases = list.map { console in
            var lease = Lease(
                connection: console.number, agent: console.caller.agent,
                isVisible: console.isVisible, mayNotify: console.mayNotify,
                shownIndex: console.shownIndex)
            // Told each time: the cluster may not know the connection, or not any more.
            if let hiddenAt = console.hiddenAt {
                lease.hiddenMilliseconds = UInt32(
                    clamping: (node.loop.now - hiddenAt) / 1_000_000)
            }
            return lease
        }
        for case (let place, let touchedAt?) in touches.enumerated() {
            leases[place].touchedMillisecondsAgo = UInt32(
                clamping: (node.loop.now - touchedAt) / 1_000_000)
        }
        node.submit(
            .renewLeases(
                node: node.configuration.node.rawValue, incarnation: node.incarnation, leases)
        ) { answer in
            // Without a leader nothing expires either; the next renewal comes in ten seconds.
            withExtendedLifetime(ticket) {}
            guard case .applied = answer else { return }
            for (console, reported) in zip(list, touches) where console.touchedAt == reported {
                console.touchedAt = nil
            }
        }
    }

    /// Keeps the sign-ins of these consoles from expiring as unused.
    private func reportSignIns(of list: [LiveConsole], holding ticket: Quota.Ticket?) {
        let due = node.logTime.adding(milliseconds: -SignIn.reportMilliseconds)
        let hashes = list.compactMap { node.state.signIn(tokenHash: $0.caller.tokenHash) }
            .filter { $0.lastUsed <= due }.prefix(Limits.signInsPerReport)
            .map { Text($0.tokenHash) }
        guard !hashes.isEmpty else { return }
        node.submit(.security(.useSignIns(tokenHashes: hashes))) { _ in
            // The next renewal repeats a report that failed.
            withExtendedLifetime(ticket) {}
        }
    }

    private func endSignIn(_ console: LiveConsole) {
        feed.unsubscribe(console)
        if let signIn = node.state.signIn(tokenHash: console.caller.tokenHash),
            signIn.expires > node.logTime
        {
            return console.socket.close(code: 4403, reason: "two-factor sign-in required")
        }
        pusher.send(LiveMessage.signedOut, to: console)
        console.socket.close(code: 4401, reason: "signed out")
    }

    // MARK: Changes

    /// Records what these effects changed and has it pushed to the consoles.
    func applied(_ effects: Replica.Effects) {
        guard !effects.events.isEmpty else { return }
        let affected = feed.record(effects)
        for case (_, .signedOut(let agent, let hash)) in effects.events {
            for console in feed.consoles(of: agent) where console.caller.tokenHash == hash {
                endSignIn(console)
            }
        }
        for agent in affected {
            for console in feed.consoles(of: agent) { pusher.reload(console) }
        }
        pusher.applied()
    }
}

extension LiveHub: Job {
    package func retire() { closeAll() }
}
