import Base
import Raft
import Transport
import Wire

/// The connections to the other nodes. Loop's thread only.
///
/// One connection for each pair, for messages: the node with the higher number dials. A dialer
/// tries again after a short wait that doubles up to `maxWait`; a lost connection is told at once,
/// because it is the first news of a leader's death. Who the others are follows the configuration
/// in force (`follow`). Snapshots and introductions have short-lived connections of their own.
package final class PeerLinks {
    /// Wait before the first new attempt.
    static let minWait: Duration = .milliseconds(20)
    /// Longest wait between attempts.
    static let maxWait: Duration = .milliseconds(500)
    /// An attempt's TCP connection and TLS handshake must be over by then, at both ends.
    static let patience: Duration = .seconds(1)
    /// A member that should dial this node is dialled after staying away this long, in nanoseconds.
    static let loneliness: Int64 = 2_000_000_000
    /// Connections accepted at a time: two for each member, and many to refuse. One that says
    /// nothing ends after `patience`, so it takes hundreds of these a second to keep a member out.
    package static let maxAccepted = 512

    /// `maxAccepted`, or less when file descriptors are scarce. Set before `start`.
    package var acceptLimit = PeerLinks.maxAccepted
    /// A node can be reached now.
    package var onUp: ((NodeID) -> Void)?
    /// A node can't be reached any more.
    package var onDown: ((NodeID) -> Void)?
    /// A frame came from a node.
    package var onFrame: ((NodeID, [UInt8]) -> Void)?
    /// A node opened a connection for a snapshot. Whoever takes it sets the link's `onFrame` and
    /// `onClosed` in this call; without a taker the link is closed.
    package var onSnapshotLink: ((PeerLink, NodeID) -> Void)?
    /// A member says that this node was removed from the cluster.
    package var onRemoved: ((NodeID) -> Void)?
    /// The cluster is at a feature level that this node does not know.
    package var onOutdated: ((PeerRefusal) -> Void)?
    /// What new connections say of feature levels; nil while no rows tell which is in force.
    package var levels: (() -> PeerHandshake.Levels)?
    /// The keys for new connections, if they can change.
    package var keys: (() -> [[UInt8]])?
    /// What new connections say about rehearsals.
    package var standing: () -> PeerHandshake.Standing = { .live }
    /// Makes this node part of a rehearsal, durably; false if it has data by now or cannot write.
    package var enterRehearsal: () -> Bool = { false }
    /// Whether a node was a member once and was removed: it is told so.
    package var wasRemoved: (NodeID) -> Bool = { _ in false }
    /// Whether a node outside the known membership is let in, because that may be out of date.
    package var admitsStranger: (NodeID) -> Bool = { _ in false }
    /// What a joining node is told of the members; nil while this node knows of none itself.
    package var introduction: () -> [UInt8]? = { nil }

    private let loop: EventLoop
    private let ownIdentity: PeerLink.Identity
    private let certificates: PeerCertificates?
    private let dialer: PeerDialer
    /// What is wrong with connections, as the log says it.
    let complaints: PeerComplaints
    private let log: Log
    private var plan = PeerPlan()
    private var open: [NodeID: PeerLink] = [:] {
        didSet { urls = reachable.compactMap { open[$0]?.url.string } }
    }
    /// The public URL that each node last announced, kept while it is down.
    package private(set) var lastURLs: [NodeID: String] = [:]
    private let madeAt: Int64
    private var lostAt: [NodeID: Int64] = [:]
    /// Links that have not proved themselves, and those for snapshots.
    private var others: [ObjectIdentifier: PeerLink] = [:]
    /// Nodes that are being dialled, or will be after a wait.
    private var dialling: Set<NodeID> = []
    private var waits: [NodeID: Duration] = [:]
    /// Failed connections to each node, which select the next of its addresses.
    private var failures: [NodeID: Int] = [:]
    private var listener: Listener?
    private var isClosing = false

    /// Links of this node; in clear without certificates.
    package init(
        loop: EventLoop, identity: PeerLink.Identity, certificates: PeerCertificates?, log: Log
    ) {
        self.loop = loop
        madeAt = loop.now
        ownIdentity = identity
        self.certificates = certificates
        dialer = PeerDialer(loop: loop, certificates: certificates)
        self.log = log
        complaints = PeerComplaints(log: log)
        // Also where nobody can dial: what this node dials must hear that it lives.
        schedulePing()
    }

    /// What a new connection says of this node.
    private var identity: PeerLink.Identity {
        var identity = ownIdentity
        if let levels { identity.levels = levels() }
        if let keys { identity.keys = keys() }
        identity.standing = standing()
        return identity
    }

    /// Listens for other nodes.
    package func start(listen: SocketAddress) throws(TransportError) {
        var limits = ListenerLimits()
        limits.maxConnections = acceptLimit
        limits.connection.handshakeTimeout = PeerLinks.patience
        let listener: Listener
        if let certificates {
            listener = try Listener(
                loop: loop, host: listen.ip, port: listen.port, limits: limits,
                peers: certificates.context)
        } else {
            listener = try Listener(
                loop: loop, host: listen.ip, port: listen.port, limits: limits)
        }
        listener.onAccept = { [unowned self] connection in
            let link = PeerLink(
                connection, identity: identity,
                side: .accepts { [unowned self] in judge($0, $1) })
            adopt(link, dialled: nil)
        }
        listener.onHandshakeFailed = { [unowned self] address, error in
            complain(about: nil, "from \(address.ip): \(PeerComplaints.words(for: error))")
        }
        self.listener = listener
    }

    /// From now on these are the members: dials those that are this node's to dial, and lets go of
    /// those that are members no more, after they had time to hear of it.
    package func follow(_ plan: PeerPlan) {
        let gone = self.plan.members.filter { !plan.members.contains($0) }
        if plan.addresses != self.plan.addresses { failures = [:] }
        self.plan = plan
        if !gone.isEmpty {
            _ = loop.schedule(after: Raft.Limits().farewell) { [weak self] in
                for node in gone { self?.letGo(node) }
            }
        }
        for node in plan.dials { dial(node) }
    }

    private func letGo(_ node: NodeID) {
        guard !plan.members.contains(node), let link = open[node] else { return }
        log.info("closed connection to a former member", ["peer": .count(node.rawValue)])
        link.close()
    }

    /// Where it listens; nil before `start`.
    var listenAddress: SocketAddress? { listener?.address }

    /// Whether a node can be reached now.
    package func isUp(_ node: NodeID) -> Bool { open[node] != nil }

    /// Since when a node can't be reached, by the loop's clock; for one that never could be, since
    /// this node began.
    package func downSince(_ node: NodeID) -> Int64 { lostAt[node] ?? madeAt }

    /// The nodes that can be reached now, ascending.
    package var reachable: [NodeID] { open.keys.sorted() }

    /// What a node that can be reached now says of feature levels.
    package func levels(of node: NodeID) -> PeerHandshake.Levels { open[node]?.levels ?? .init() }

    /// The last node that was refused for its old release, until that node connects.
    package private(set) var oldPeer: NodeID?

    /// Where browsers reach the other nodes that can be reached now, by number.
    package private(set) var urls: [String] = []

    /// Sends a payload; dropped when the node can't be reached (the protocol repeats itself).
    package func send(_ payload: [UInt8], to node: NodeID) { open[node]?.send(payload) }

    /// Closes all of it, for good. With `afterFlush`, messages that were sent still leave: the last
    /// ones of a process may hand its office over.
    package func close(afterFlush: Bool = false) {
        isClosing = true
        listener?.close()
        dialer.releaseResolvers()
        for node in open.keys.sorted() {
            if afterFlush { open[node]?.finish() } else { open[node]?.close() }
        }
        for link in Array(others.values) { link.close() }
    }

    // MARK: Dialling

    private func dial(_ node: NodeID) {
        guard !isClosing, open[node] == nil, dialling.insert(node).inserted else { return }
        attempt(node)
    }

    /// The wait before a fallback keeps both ends from dialling at once, again and again.
    private func shouldDial(_ node: NodeID) -> Bool {
        plan.dials.contains(node)
            || plan.fallbackDials.contains(node)
                && loop.now - downSince(node) >= PeerLinks.loneliness
    }

    private func address(of node: NodeID) -> HostPort? {
        var all = plan.addresses[node] ?? []
        // For a snapshot, the host of the open connection replaces a stale or unknown one.
        if let ip = open[node]?.remoteIP, let port = all.first?.port ?? listenAddress?.port,
            let seen = SocketAddress(ip: ip, port: port)
        {
            all.append(HostPort(seen))
        }
        return all.isEmpty ? nil : all[failures[node, default: 0] % all.count]
    }

    private func attempt(_ node: NodeID) {
        guard !isClosing, open[node] == nil, shouldDial(node), let address = address(of: node)
        else {
            dialling.remove(node)
            return
        }
        connect(to: address, "node \(node)") { [unowned self] result in
            switch result {
            case .success(let connection):
                let link = PeerLink(
                    connection, identity: identity, side: .dials(node, .messages))
                adopt(link, dialled: node)
            case .failure(let error):
                complain(about: node, PeerComplaints.words(for: error))
                failures[node, default: 0] += 1
                attemptLater(node)
            }
        }
    }

    private func attemptLater(_ node: NodeID) {
        let wait = waits[node] ?? PeerLinks.minWait
        waits[node] = min(wait * 2, PeerLinks.maxWait)
        _ = loop.schedule(after: wait) { [weak self] in self?.attempt(node) }
    }

    private func connect(
        to address: HostPort, _ peer: String,
        _ whenDone: @escaping (Result<Connection, TransportError>) -> Void
    ) {
        dialer.connect(to: address, peer: peer) { [weak self] result in
            // What was dialled before the end must not become a link after it.
            guard let self, !isClosing else {
                if case .success(let connection) = result { connection.close(afterFlush: false) }
                return
            }
            whenDone(result)
        }
    }

    // MARK: Links for messages

    /// Whether a node that has proved itself is let in.
    private func judge(_ node: NodeID, _ purpose: PeerHandshake.Purpose) -> PeerLink.Verdict {
        if wasRemoved(node) { return .refuse(.removed(node)) }
        if purpose == .introduction {
            guard let news = introduction() else { return .refuse(.stranger(identity.node)) }
            return .welcome(news)
        }
        let isWelcome = plan.members.contains(node) || admitsStranger(node)
        return isWelcome ? .welcome([]) : .refuse(.stranger(node))
    }

    /// Enters a rehearsal that `link` leads to. The other links began while this node was empty,
    /// so they may lead out of the rehearsal and must start again.
    private func joinRehearsal(over link: PeerLink) -> Bool {
        guard enterRehearsal() else { return false }
        for other in Array(open.values) + Array(others.values) where other !== link {
            other.close()
        }
        return true
    }

    private func adopt(_ link: PeerLink, dialled: NodeID?) {
        others[ObjectIdentifier(link)] = link
        link.onRehearsal = { [unowned self] in joinRehearsal(over: $0) }
        link.onOpen = { [unowned self] link, node in
            switch link.purpose {
            case .messages:
                if let dialled { dialling.remove(dialled) }
                opened(link, node)
            case .snapshot: tookSnapshotLink(link, node)
            // The welcome said everything.
            case .introduction: link.finish()
            }
        }
        link.onFrame = { [unowned self] node, payload in onFrame?(node, payload) }
        link.onRemoved = { [unowned self] in if let dialled { onRemoved?(dialled) } }
        link.onOutdated = { [unowned self] in onOutdated?($0) }
        link.onTooOld = { [unowned self] in oldPeer = $0 }
        link.onClosed = { [unowned self] link, node, reason in
            closed(link, node, reason)
            guard !isClosing else { return }
            if let node {
                // The other end may have dialled this link, see `PeerPlan.fallbackDials`.
                if shouldDial(node), dialling.insert(node).inserted { attemptLater(node) }
            } else if let dialled {
                failures[dialled, default: 0] += 1
                attemptLater(dialled)
            }
        }
    }

    private func opened(_ link: PeerLink, _ node: NodeID) {
        others[ObjectIdentifier(link)] = nil
        if let older = open.removeValue(forKey: node) {
            // The peer came anew: the older connection is dead, whatever the kernel thinks.
            older.onClosed = nil
            older.close()
            onDown?(node)
        }
        open[node] = link
        lastURLs[node] = link.url.string
        waits[node] = nil
        complaints.settled(node)
        if oldPeer == node { oldPeer = nil }
        log.info(
            "peer connected",
            ["peer": .count(node.rawValue), "encrypted": .flag(certificates != nil)])
        onUp?(node)
    }

    private func closed(_ link: PeerLink, _ node: NodeID?, _ reason: String) {
        others[ObjectIdentifier(link)] = nil
        if let node, open[node] === link {
            open[node] = nil
            lostAt[node] = loop.now
            if !isClosing {
                log.warning(
                    "peer lost", ["peer": .count(node.rawValue), "reason": .text(reason)])
            }
            onDown?(node)
        } else if node == nil {
            complain(about: link.claimed, reason)
        }
    }

    private func complain(about node: NodeID?, _ reason: String) {
        if !isClosing { complaints.say(node, reason, now: loop.now) }
    }

    private func schedulePing() {
        _ = loop.schedule(after: PeerLink.Limits.ping) { [weak self] in
            guard let self, !isClosing else { return }
            for node in open.keys.sorted() { open[node]?.ping() }
            for link in Array(others.values) { link.ping() }
            for node in plan.fallbackDials { dial(node) }
            schedulePing()
        }
    }

    // MARK: Links for one thing

    /// Why no connection for a snapshot or an introduction could be opened, in words.
    package struct Failure: Error, CustomStringConvertible {
        package var description: String
    }

    /// Opens a connection for one snapshot, beside the one for messages. `completion` is called
    /// once, on a later turn, with the open link or why there is none; whoever gets the link sets
    /// its `onFrame` and `onClosed` in that call and closes it in the end.
    package func openSnapshotLink(
        to node: NodeID, completion: @escaping (Result<PeerLink, Failure>) -> Void
    ) {
        guard !isClosing, let address = address(of: node) else {
            return loop.later { completion(.failure(.init(description: "no such peer"))) }
        }
        openLink(to: address, "node \(node)", .dials(node, .snapshot)) { [unowned self] result in
            completion(result)
            switch result {
            case .success(let link): keepUntilClosed(link)
            case .failure: failures[node, default: 0] += 1
            }
        }
    }

    /// Asks whoever is at an address who the members are; gives the node and its answer.
    package func askIntroduction(
        at address: HostPort,
        completion: @escaping (Result<(node: NodeID, news: [UInt8]), Failure>) -> Void
    ) {
        openLink(to: address, "the node at \(address)", .dials(nil, .introduction)) {
            [unowned self] result in
            switch result {
            case .failure(let failure): completion(.failure(failure))
            case .success(let link):
                keepUntilClosed(link)
                link.close()
                completion(.success((link.claimed ?? NodeID(0), link.news)))
            }
        }
    }

    private func openLink(
        to address: HostPort, _ peer: String, _ side: PeerLink.Side,
        _ completion: @escaping (Result<PeerLink, Failure>) -> Void
    ) {
        connect(to: address, peer) { [unowned self] result in
            switch result {
            case .failure(let error):
                completion(.failure(.init(description: PeerComplaints.words(for: error))))
            case .success(let connection):
                let link = PeerLink(connection, identity: identity, side: side)
                others[ObjectIdentifier(link)] = link
                link.onRehearsal = { [unowned self] in joinRehearsal(over: $0) }
                link.onRemoved = { [unowned self, weak link] in
                    onRemoved?(link?.claimed ?? NodeID(0))
                }
                link.onOutdated = { [unowned self] in onOutdated?($0) }
                link.onClosed = { [unowned self] link, _, why in
                    others[ObjectIdentifier(link)] = nil
                    completion(.failure(.init(description: why)))
                }
                link.onOpen = { link, _ in
                    // Both hold `completion`, which can keep a snapshot's file on disk.
                    (link.onOpen, link.onClosed) = (nil, nil)
                    completion(.success(link))
                }
            }
        }
    }

    private func tookSnapshotLink(_ link: PeerLink, _ node: NodeID) {
        link.onFrame = nil
        link.onClosed = nil
        if let onSnapshotLink { onSnapshotLink(link, node) } else { link.finish() }
        keepUntilClosed(link)
    }

    /// Holds a link as long as it lives; its taker has set the callbacks.
    private func keepUntilClosed(_ link: PeerLink) {
        let told = link.onClosed
        link.onClosed = { [unowned self] link, node, reason in
            others[ObjectIdentifier(link)] = nil
            told?(link, node, reason)
        }
    }
}
