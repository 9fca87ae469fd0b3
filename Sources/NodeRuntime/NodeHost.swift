import APIModels
import Base
import Bots
import Crypto
import Glibc
import Deliveries
import HTTP
import HTTPService
import Jobs
import Peers
import Raft
import Replica
import Routing
import Storage
import Transport
import Wire

/// Makes the node, and makes it anew in the same process when its rows were replaced. Loop's thread
/// only.
///
/// The lock of the data directory, the loop, the listeners for people and operators and the keys
/// belong to the host; everything that lives from the replicated state belongs to a `Node`. Files
/// are opened and rows loaded on a thread of their own; meanwhile the listeners answer that the
/// node is not ready, and why.
final class NodeHost: @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// What the process is doing.
    enum Stage {
        /// Files are opened and rows loaded, or a snapshot is installed.
        case loading(String)
        /// The rows are lost and the log does not go back far enough: a peer is asked.
        case recovering(Recovery)
        case serving(Node)
        case ended
    }

    let configuration: NodeConfiguration
    let loop: EventLoop
    let log: Log
    let stalls: StallWatch
    var secrets: Keyring
    let publicFront: HTTPFront
    let operationsFront: HTTPFront
    let publicTLS: TLSServerContext?
    /// What this node shows to other nodes; nil in clear.
    let certificates: PeerCertificates?
    let listenAddresses: ListenAddresses
    let directory: DataDirectory
    let makeDelegate: NodeDelegateMaker
    /// A hash to check when a login is unknown, so that both cost the same time.
    let decoyHash: String
    /// The process's exit code, and what to say, once it is to end.
    private(set) var ending: (code: Int32, error: (any Error)?)?
    private(set) var stage = Stage.loading("starting")
    let serviceManager: ServiceManager
    private(set) lazy var startup = StartupWatch(host: self)
    /// Set from the first SIGTERM or SIGINT on.
    private(set) var shutdown: Shutdown?
    /// Whether the files could not be opened for lack of disk space, which is tried again.
    private(set) var awaitsRoom = false
    let worker: WorkerPool
    /// Timers and answers under way may still name them; they hold next to nothing.
    private var retired: [Node] = []
    /// With what Telegram and hooks are reached, whichever node it is: threads and certificates of
    /// its own would stay with each that gave way. Two, for a hook's name may be slow to look up.
    let botAccess: BotAccess
    private let hookNames: Resolver
    private let hookTrust: TLSClientContext
    /// Nil if backups are turned off.
    let backups: ScheduledBackups?
    private let descriptors: DescriptorBudget
    private let connectionWatch: ConnectionWatch
    /// How many snapshots this process has installed, and sent.
    private(set) var snapshotsInstalled = 0
    var snapshotsSent = 0
    /// How often bad rows were replaced by a peer's.
    var repairs = 0
    /// Counts on over the nodes of a process.
    private var metrics = Metrics()

    /// Checks the configuration against the directory, locks it and opens the listeners.
    init(
        _ configuration: NodeConfiguration, _ log: Log, makeDelegate: @escaping NodeDelegateMaker
    ) throws {
        self.makeDelegate = makeDelegate
        self.configuration = configuration
        self.log = log
        serviceManager = ServiceManager(log: log)
        decoyHash = configuration.limits.scrypt.decoy()
        let checked = try Preflight(configuration, log)
        listenAddresses = try ListenAddresses(configuration, waitingWith: log)
        // Locked before anything is written: a second process must not change anything in it.
        directory = try DataDirectory.open(
            configuration.dataDirectory, keepsNote: configuration.newestLevel == .newest)
        secrets = try checked.commitKey(in: directory)
        for warning in checked.warnings {
            log.warning("startup check warning", ["reason": .text(warning)])
        }
        certificates = checked.certificates
        publicTLS = checked.publicTLS
        hookTrust = checked.hookTrust
        if let proxy = checked.botProxy {
            log.info(
                "using a proxy for the Bot API",
                ["proxy": .text("\(proxy.url)"), "source": .text(proxy.source)])
        }
        descriptors = checked.descriptors
        loop = try EventLoop()
        stalls = StallWatch(loop: loop, log: log)
        worker = try WorkerPool(name: "starter", threads: 1, queueLimit: 16)
        botAccess = try BotAccess(
            configuration.telegram, loop: loop, tls: checked.botTrust, proxy: checked.botProxy?.url,
            connections: descriptors.botConnections, poolScale: descriptors.botPoolScale)
        hookNames = try Resolver(loop: loop)
        backups = try ScheduledBackups(configuration, loop: loop, log: log)
        var bounds = configuration.limits
        bounds.connections = descriptors.publicConnections
        publicFront = try HTTPFront(
            loop: loop, listen: listenAddresses.public, tls: publicTLS,
            bounds: bounds, trustedProxies: configuration.trustedProxies)
        publicFront.setAccepting(false)
        bounds.connections = descriptors.operations
        operationsFront = try HTTPFront(
            loop: loop, listen: listenAddresses.operations, tls: nil, bounds: bounds,
            trustedProxies: [])
        connectionWatch = ConnectionWatch(
            loop: loop, log: log, budget: descriptors, publicFront: publicFront,
            operationsFront: operationsFront)
        if RehearsalMark.exists(in: directory.path) { isolate() }
        connectionWatch.start()
        backups?.start { [unowned self] in node }
        if configuration.peerListen != nil { certificates?.watch(on: loop) }
        answerNotReady()
    }

    /// The node, while there is one.
    var node: Node? { if case .serving(let node) = stage { node } else { nil } }

    /// Nil if no backup may be deleted. A rehearsal's backup directory may be production's, and an
    /// empty node may yet join a rehearsal.
    var pruner: BackupPruner? { standing == .live ? backups?.archive.pruner : nil }

    /// A snapshot of this size was put off for lack of space, so its next attempt gets that of old
    /// backups.
    func makeRoom(forSnapshot size: UInt64, on pool: WorkerPool) {
        guard let pruner else { return }
        // If the pool is busy, the next attempt asks again.
        _ = pool.submit(on: loop) {
            if pruner.sharesDataDisk { pruner.makeRoom(for: size) }
        } completion: {
        }
    }

    /// Opens the files and loads the rows, then serves.
    func start() {
        let (directory, configuration) = (directory, configuration)
        run { () throws -> Loaded in try Loaded.load(from: directory, configuration) }
    }

    /// Begins an orderly shutdown with this drain time, or hurries the one in progress.
    func leave(drainTime: Duration) {
        if let shutdown { return shutdown.hurry() }
        shutdown = Shutdown(host: self, drainTime: drainTime)
        shutdown?.start()
    }

    /// Ends the process.
    func end(code: Int32, error: (any Error)? = nil) {
        if ending == nil { ending = (code, error) }
        loop.stop()
    }

    /// Writes what is queued and ends every thread; after the loop has ended.
    func close() {
        worker.shutDown()
        backups?.archive.close()
        if let node {
            node.workers.shutDown()
            node.stores.close()
        }
        backups?.close()
        stage = .ended
        loop.shutDown()
    }

    /// Links of a node to its peers, not started.
    func makePeers(incarnation: UInt64) -> PeerLinks {
        let identity = PeerLink.Identity(
            cluster: configuration.cluster, node: configuration.node, incarnation: incarnation,
            url: Text(configuration.publicListener.baseURL), keys: secrets.listed.map(\.peerKey),
            levels: .init(newest: configuration.newestLevel))
        let links = PeerLinks(loop: loop, identity: identity, certificates: certificates, log: log)
        links.keys = { [unowned self] in secrets.listed.map(\.peerKey) }
        links.standing = { [unowned self] in standing }
        links.enterRehearsal = { [unowned self] in enterRehearsal() }
        links.acceptLimit = descriptors.peers
        return links
    }

    // MARK: Loading

    /// Does something on the thread that ends with loaded rows, then serves.
    private func run(_ body: @escaping @Sendable () throws -> Loaded) {
        let started = worker.attempt(on: loop, body) { [self] result in
            guard ending == nil else { return }
            do {
                switch result {
                case .success(let loaded): try serve(loaded)
                case .failure(let error): try recover(from: error)
                }
            } catch {
                end(code: 70, error: error)
            }
        }
        precondition(started, "the starter's queue is for one")
    }

    private func serve(_ loaded: Loaded) throws {
        let started = loop.now
        awaitsRoom = false
        let incarnation = SecureRandom.uint64()
        let applied = loaded.found.state.applied
        let known =
            Replica.Mark.Meta(applied.meta)?.members?.configuration
            ?? loaded.found.stored.configuration?.configuration
        var limits = configuration.limits.replica
        limits.newestLevel = configuration.newestLevel
        limits.raft.allowsMissingFounders = configuration.allowsMissingFounders
        if configuration.peerListen != nil { limits.raft.foundingDelay = Node.foundingDelay }
        let replica = try Replica(
            id: configuration.node, incarnation: incarnation,
            configuration: try FoundingMembers.configuration(
                of: configuration, isPinned: known == nil),
            stored: loaded.found.stored, state: loaded.state,
            mark: applied, limits: limits, seed: SecureRandom.uint64(),
            now: Instant(nanoseconds: EventLoop.clock()),
            wall: LogTime(milliseconds: WallClock.now()))
        let relay = StorageRelay(loop: loop)
        let stores = try Stores(
            loaded.found, of: configuration.node, limits: configuration.limits, relay: relay)
        let node = try Node(
            host: self, stores: stores, replica: replica, incarnation: incarnation,
            logBase: loaded.found.stored.base.index)
        relay.node = node
        node.metrics = metrics
        node.onStop = { [unowned self] code in end(code: code) }
        stage = .serving(node)
        try node.start()
        log.info(
            "serving",
            [
                "version": .text(Roundhouse.version),
                "cluster": .text(configuration.cluster.string),
                "public": .text(configuration.publicListener.baseURL),
                "operations": .text("\(configuration.operationsListen)"),
                "applied": .count(applied.index.rawValue),
                "loadMilliseconds": .number(loaded.nanoseconds / 1_000_000),
                "beginMilliseconds": .number((loop.now - started) / 1_000_000),
            ])
    }

    func makeSender(to destination: any Destination, of node: Node) -> DeliveryJob {
        DeliveryJob(destination, network: outgoingNetwork, node: node)
    }

    /// The trust, proxy and address checks of the `hooks` settings.
    var outgoingNetwork: OutgoingNetwork {
        OutgoingNetwork(
            tls: hookTrust, resolver: hookNames, proxy: configuration.hooks.proxy,
            allowsPrivate: configuration.hooks.allowsPrivate)
    }

    /// The same for the provider of company sign-in, which only administrators choose.
    var ssoNetwork: OutgoingNetwork {
        OutgoingNetwork(
            tls: hookTrust, resolver: hookNames, proxy: configuration.hooks.proxy,
            allowsPrivate: configuration.ssoAllowsPrivate)
    }

    // MARK: In place of a node

    /// The node gives way; its stores are closed and `next` says with what the next one starts.
    private func retire(
        _ node: Node, _ reason: String, next: @escaping @Sendable () throws -> Loaded
    ) {
        stage = .loading(reason)
        answerNotReady()
        metrics = node.metrics
        let ended = node.retire()
        retired.append(node)
        let (stores, workers) = (node.stores, node.workers)
        run { () throws -> Loaded in
            // The old rows in memory go first: there need not be room for both.
            ended.drop()
            workers.shutDown()
            stores.close()
            return try next()
        }
    }

    /// A snapshot was received whole: it takes the place of the node's rows.
    func install(_ header: SnapshotHeader) {
        let (directory, configuration, log) = (directory, configuration, log)
        let next = { @Sendable () throws -> Loaded in
            try Loaded.install(header.mark, in: directory, configuration)
            log.info("snapshot installed", ["index": .count(header.mark.index.rawValue)])
            return try Loaded.load(from: directory, configuration)
        }
        snapshotsInstalled += 1
        switch stage {
        case .serving(let node):
            retire(node, "installing a snapshot", next: next)
        case .recovering(let recovery):
            recovery.close()
            stage = .loading("installing a snapshot")
            run(next)
        case .loading, .ended: break
        }
    }

    /// state.db can't be used any more while the node runs, or only the log can give its rows
    /// again: the node starts anew without it.
    func replaceState(_ node: Node, _ error: StorageError) {
        log.error(
            "state.db is unusable; replacing it", ["reason": .text(error.description)])
        retire(node, "replacing an unusable state.db") { () throws -> Loaded in throw error }
    }

    /// The time between two attempts to open the files on a full disk.
    private static let roomPause: Duration = .seconds(2)

    /// Frees what the node can, and starts again. An exit would last until an operator notices.
    private func awaitRoom(after problem: StorageError) {
        if !awaitsRoom {
            log.error("waiting for disk space to start", ["reason": .text(problem.description)])
        }
        let pause: Duration = awaitsRoom ? Self.roomPause : .zero
        awaitsRoom = true
        stage = .loading(
            "the disk of \(directory.path) is full; free up space, or raise its quota")
        let (directory, configuration, pruner) = (directory, configuration, pruner)
        _ = loop.schedule(after: pause) { [unowned self] in
            run { () throws -> Loaded in
                let judge = RoomJudge(mark: configuration.limits.diskReserveBytes)
                // Less space may be enough to start.
                _ = DiskReserve(in: directory, size: judge.reserve)
                    .fits(spare: judge.margin, pruning: pruner)
                return try Loaded.load(from: directory, configuration)
            }
        }
    }

    /// A start failed. Bad rows are put aside: a log that is whole gives them again, else a peer
    /// does. A full disk is waited for; everything else ends the process.
    private func recover(from error: any Error) throws {
        if let problem = error as? StorageError, problem.kind == .full {
            return awaitRoom(after: problem)
        }
        guard let problem = error as? StorageError, problem.kind == .corrupt,
            let log = try? Stores.openLog(directory, configuration)
        else { throw error }
        let (base, record) = (log.stored.base.index, log.store.stateRecord)
        // Rows that a peer once gave are never made from the log again, see `StartCheck`.
        let isWhole = base == .zero && record == nil
        let members = log.stored.configuration?.configuration
        log.store.close()
        let path = directory.statePath(record)
        guard problem.file.hasPrefix(path) else { throw error }
        let recovery = Recovery(host: self, from: base, members: members)
        if !isWhole, !recovery.hasPeers { throw error }
        self.log.error(
            "state.db is unusable; moving it to bad-state.db",
            ["reason": .text(problem.description)])
        try directory.putAside(path)
        if isWhole { return start() }
        stage = .recovering(recovery)
        try recovery.start()
    }

    // MARK: Meanwhile

    private func answerNotReady() {
        publicFront.onRequest = { [unowned self] exchange in answerNotReady(exchange) }
        operationsFront.onRequest = { [unowned self] exchange in answerNotReady(exchange) }
        publicFront.programError = HTTPResponse.botError
        publicFront.onLargeBody = { [unowned self] body in
            body.refuse(notReady(body.head.request))
        }
    }

    /// Where answers are for programs.
    private static let apiPrefix = Array("/api/".utf8)

    private func answerNotReady(_ exchange: Exchange) {
        if exchange.request.pathString == "/healthz" {
            return exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "text/plain; charset=utf-8",
                    body: Array("ok\n".utf8)))
        }
        exchange.respond(notReady(exchange.request))
    }

    /// Why the process is not ready; nil if it is.
    var whyNotReady: String? {
        switch stage {
        case .loading(let what): what
        case .recovering(let recovery): recovery.description
        case .serving(let node): node.whyNotReady
        case .ended: "shutting down"
        }
    }

    private func notReady(_ request: HTTPRequest) -> HTTPResponse {
        let reason = whyNotReady ?? "starting"
        if request.isBotAPICall {
            return .botUnavailable("this node is not ready: \(reason)")
        }
        if request.hasPathPrefix(NodeHost.apiPrefix) {
            return Problem(
                503, "not_ready", "Node not ready",
                detail: "This node cannot serve requests yet: \(reason). Nothing was changed.",
                hint: "Use another node, or try again in a moment."
            ).response
        }
        var response = HTTPResponse(
            status: 503, contentType: "text/plain; charset=utf-8",
            body: Array("not ready: \(reason)\n".utf8))
        response.headers.append("Retry-After", "1")
        return response
    }
}

/// The rows of a node that has given way, on their way to a thread where freeing them holds nobody
/// up.
final class RetiredState: @unchecked Sendable {  // given away once, then dropped once
    private var replica: Replica?
    private let id: NodeID

    init(_ replica: Replica) {
        self.replica = replica
        id = replica.id
    }

    /// A replica of nothing for the node to hold instead.
    func placeholder(_ now: Int64) -> Replica? {
        try? Replica(
            id: id, incarnation: 0, configuration: Configuration(voters: [id, NodeID(0)]),
            stored: StoredLog(), state: ReplicatedState(), mark: Replica.Mark(),
            limits: Replica.Limits(), seed: 0, now: Instant(nanoseconds: now),
            wall: LogTime(milliseconds: 0))
    }

    /// Frees the rows.
    func drop() { replica = nil }
}

/// What a start has read from the disk.
struct Loaded: Sendable {
    var found: Stores.Found
    var state: ReplicatedState
    /// How long it took.
    var nanoseconds: Int64

    /// Opens and checks the files and loads the rows. Slow; not on the loop's thread.
    static func load(
        from directory: DataDirectory, _ configuration: NodeConfiguration
    ) throws -> Loaded {
        let started = EventLoop.clock()
        DiskReserve.releaseIfTight(in: directory)
        var found = try Stores.find(directory, configuration)
        var state = ReplicatedState()
        var beyond: NewerLevel?
        do {
            try found.identifyDirectory(of: configuration.node)
            try found.state.load { table, major, minor, value in
                try state.load(table: table, major: major, minor: minor, value: value)
                // The level comes before everything that could not be read without knowing it.
                if table == .scalar, state.routing.level > configuration.newestLevel {
                    let problem = NewerLevel(
                        file: found.state.path, level: state.routing.level,
                        newest: configuration.newestLevel)
                    beyond = problem
                    throw problem
                }
            }
            try state.finishLoading(from: found.state.path)
        } catch {
            found.close()
            throw beyond ?? error
        }
        // The allocator would keep what loading has freed, and the rows of a retired node.
        Heap.returnFreeMemory()
        return Loaded(found: found, state: state, nanoseconds: EventLoop.clock() - started)
    }

    /// Puts a received snapshot in the place of the rows.
    static func install(
        _ mark: AppliedMark, in directory: DataDirectory, _ configuration: NodeConfiguration
    ) throws {
        let (log, _) = try Stores.openLog(directory, configuration)
        defer { log.close() }
        _ = try StateInstall.install(
            directory.incomingPath, mark: mark, into: directory, log: log,
            identity: Stores.identity(configuration))
    }
}

extension ReplicatedState {
    /// Ends the loading of a file's rows. Throws `.corrupt` if they contradict each other.
    mutating func finishLoading(from file: String) throws(StorageError) {
        do { try finishLoading() } catch {
            throw StorageError(.corrupt, file: file, "rows are inconsistent: \(error)")
        }
    }
}
