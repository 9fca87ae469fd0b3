import APIModels
import Base
import Bots
import Crypto
import HTTPService
import Jobs
import OpenID
import Peers
import Raft
import Replica
import Routing
import Storage
import Translators
import Transport
import Wire

/// One node: the `Replica`, and the shell that carries out its effects. Loop's thread only.
///
/// Every input of a turn goes into the replica as it comes; at the turn's end its effects are taken
/// once and carried out in their order: start the write, send, hand rows to state.db, answer.
final class Node: @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// What made it.
    unowned let host: NodeHost
    let configuration: NodeConfiguration
    let loop: EventLoop
    let log: Log
    var secrets: Keyring { host.secrets }
    /// Random for each node that the process makes.
    let incarnation: UInt64
    let stores: Stores
    let workers: Workers
    var metrics = Metrics()

    /// The protocol's state. Calling one of its methods may copy it; `readReplica` does not.
    private(set) var replica: Replica {
        _read { yield lender.replica }
        _modify { yield &lender.replica }
    }
    private var lender: ReplicaLender
    let peers: PeerLinks
    /// What this node shows to other nodes; nil in clear.
    var certificates: PeerCertificates? { host.certificates }
    /// See `makeJobs`; set by `start`.
    private var jobs = JobList([])
    /// The parts that call Telegram.
    private(set) lazy var bots = BotServices(
        node: self, access: host.botAccess, listenerTLS: host.publicTLS, pool: workers.queries)
    private(set) var clicks: ClickIntake!
    private(set) var live: LiveHub!
    /// Requests that wait until this node has caught up with what their sender saw.
    let indexWaits: IndexWaits
    private(set) var snapshots: Snapshots!
    private(set) var compaction: Compaction!
    private(set) var repair: Repair!
    private(set) var disk: DiskWatch!
    private(set) lazy var health = HealthWatch(node: self)
    private(set) lazy var offSite = OffSiteWatch(node: self)
    private(set) lazy var audiences = Audiences(node: self)
    private(set) lazy var translator = makeTranslator()
    private(set) lazy var backlog = BacklogWatch(node: self)
    private(set) lazy var clusterWatch = ClusterWatch(node: self)
    private(set) lazy var levelRaiser = LevelRaiser(node: self)
    private(set) lazy var processMetrics = ProcessMetrics(node: self, pool: workers.disk)
    private(set) lazy var ssoChecks = SSOChecks(
        node: self, client: OpenIDClient(loop: loop, network: host.ssoNetwork))
    private(set) var hours: HoursResolver!
    private var restorer: Restorer!
    private(set) var borrowed: BorrowedSessions!
    /// Handles the requests of the listeners; set by `start`.
    private(set) var delegate: (any NodeDelegate)!
    /// Just before the first entry in log.db.
    private(set) var logBase: LogIndex
    var publicFront: HTTPFront? { host.publicFront }
    /// Called when the node must stop, with the process's exit code.
    var onStop: ((Int32) -> Void)?

    private var waiting: [RequestID: (Answer) -> Void] = [:]
    private var nextRequest: UInt64 = 1
    private var timeOfReplica: Int64 = .min
    private var timer: LoopTimer?
    /// When the replica wants to be asked for effects, whatever comes; nanoseconds of the loop.
    private var nextDeadline = Int64.max
    private var isCarryingOut = false
    private var hasNewInput = false
    private var isResigning = false
    private var isEndingCalls = false
    private var leaderlessSince: Int64?
    private(set) var role = Raft.RoleChange(role: .follower, term: .zero, leader: nil)
    private(set) var isStopping = false { didSet { workers.end.give() } }
    /// Whether this node votes: one that joins is promoted only near the tip of the log, and until
    /// then lacks what the others know.
    var isVoter: Bool { isListedAsVoter && !isDirectoryPending }
    /// Whether the node handles webhooks, clicks and API requests.
    var isServing: Bool { isVoter && isLevelServed }
    /// `Replica.isLevelServed`, cached because every request asks.
    private(set) var isLevelServed = false
    var isListedAsVoter = false
    /// Whether this node's data directory waits to be admitted.
    private(set) var isDirectoryPending = false
    private(set) var isRetired = false
    /// Cached, because every update asks.
    private(set) lazy var hasParkedUpdates = state.parkedUpdateCount > 0

    /// A node over opened stores; `start` lets it work.
    init(
        host: NodeHost, stores: Stores, replica: Replica, incarnation: UInt64, logBase: LogIndex
    ) throws(TransportError) {
        self.host = host
        configuration = host.configuration
        loop = host.loop
        log = host.log
        self.stores = stores
        self.logBase = logBase
        lender = ReplicaLender(replica: replica)
        self.incarnation = incarnation
        workers = try Workers(passwordThreads: configuration.limits.passwordChecks)
        peers = host.makePeers(incarnation: incarnation)
        leaderlessSince = EventLoop.clock()
        indexWaits = IndexWaits(loop: loop)
        clicks = ClickIntake(node: self)
        live = LiveHub(node: self)
        snapshots = Snapshots(node: self, pool: workers.snapshots)
        compaction = Compaction(node: self)
        repair = Repair(node: self)
        disk = DiskWatch(node: self, pool: workers.disk)
        hours = HoursResolver(node: self)
        restorer = Restorer(node: self)
        borrowed = BorrowedSessions(node: self)
    }

    /// Connects the parts and begins.
    func start() throws {
        delegate = host.makeDelegate(NodeHandle(self), NodeServices(of: self))
        followKeyRotation()
        peers.onUp = { [unowned self] peer in
            metrics.count(.peerConnections)
            let newest = peers.levels(of: peer).newest
            input { $0.linkOpened(to: peer, newest: newest) }
        }
        peers.onDown = { [unowned self] peer in
            bots.frontDoor.hasPeerLeft = true
            input { $0.linkClosed(to: peer) }
        }
        peers.onFrame = { [unowned self] peer, frame in
            input { $0.received(frame, from: peer) }
        }
        peers.onRemoved = { [unowned self] peer in
            input { $0.removalTold() }
            wasRemoved(says: peer)
        }
        peers.onOutdated = { [unowned self] in isOutdated("\($0)") }
        peers.levels = { [unowned self] in
            .init(newest: configuration.newestLevel, inForce: state.level)
        }
        peers.wasRemoved = { [unowned self] in
            replica.raft.committedConfiguration.excludes($0)
        }
        peers.admitsStranger = { [unowned self] in admitsStranger($0) }
        peers.introduction = { [unowned self] in introduction }
        peers.onSnapshotLink = { [unowned self] link, peer in
            snapshots.opened(SnapshotLink(link, with: peer))
        }
        snapshots.taker.isNeeded = { [unowned self] mark in
            repair.wants(mark) || replica.needsSnapshot(through: mark.index, term: mark.term)
        }
        snapshots.taker.onReady = { [unowned self] header in
            if repair.isUnderWay { repair.took(header) } else { host.install(header) }
        }
        snapshots.taker.onFailed = { [unowned self] _ in repair.transferFailed() }
        loop.onTurnEnd = { [unowned self] in carryOut() }
        if let listen = host.listenAddresses.peer { try peers.start(listen: listen) }
        host.publicFront.onRequest = delegate.route
        host.publicFront.onLargeBody = delegate.consider
        host.publicFront.appliedIndex = { [weak self] in self?.appliedIndex.rawValue }
        host.operationsFront.onRequest = delegate.routeOperations
        jobs = JobList(makeJobs())
        jobs.start()
        hasNewInput = true
    }

    // MARK: What the rest of the server asks

    /// The routing state as applied here.
    var state: RoutingState {
        _read { yield replica.state.routing }
    }
    func lendState(to body: (RoutingState) -> Void) { lender.lend { body($0.state.routing) } }
    /// Like `read`, for the whole replica.
    func readReplica<Value>(_ body: (Replica) -> Value) -> Value {
        var value: Value?
        lender.lend { value = body($0) }
        return value!
    }
    /// The last applied index.
    var appliedIndex: LogIndex { replica.mark.index }
    /// The last index in the log.
    var lastIndex: LogIndex { readReplica { $0.status.last } }
    /// Log time now, as far as this node can tell: for what pages show and for when a link expires,
    /// never for decisions.
    var logTime: LogTime { replica.logTime }
    /// This node's wall clock, corrected if the cluster knows it to be wrong.
    var clusterTime: LogTime { LogTime(milliseconds: WallClock.now() + replica.wallCorrection) }
    /// How much longer than on fast hardware a commit may take to be applied here.
    var commitLatency: Duration { replica.commitLatency }
    /// Requests that wait for the cluster.
    var waitingRequests: Int { waiting.count + restorer.count }
    /// The term in which this node leads and has begun its epoch; nil otherwise.
    private(set) var officeEpoch: UInt64?
    private(set) var officeChangedAt: Int64 = 0

    /// Puts a command to the cluster; the completion is called once, on a later turn.
    func submit(_ command: Command, key: RequestKey?, completion: @escaping (Answer) -> Void) {
        // The node has given way to another one, which does not know who asks.
        guard !isRetired else { return loop.later { completion(.refused(.shuttingDown)) } }
        let patience = Duration.seconds(configuration.limits.commandSeconds)
        let submission = Submission(
            number: nextRequest, command: command, key: key,
            deadline: Instant(nanoseconds: loop.now).advanced(by: patience), completion: completion)
        nextRequest += 1
        if restorer.mustHold(command) { restorer.hold(submission) } else { propose(submission) }
    }

    /// Whether a command needs a session that has left memory.
    func needsEvictedSessions(_ command: Command) -> Bool { replica.needsEvictedSessions(command) }

    /// Gives the replica a command. An eviction that gets into the log first sends it back.
    func propose(_ submission: Submission) {
        let request = RequestID(nextRequest)
        nextRequest += 1
        waiting[request] = { [unowned self] answer in
            guard case .applied(_, .refused(.evicted)) = answer else {
                return submission.completion(answer)
            }
            restorer.hold(submission)
        }
        input {
            $0.submitted(
                submission.command, request: request, deadline: submission.deadline,
                key: submission.key)
        }
    }

    /// Gives the replica a request of another kind; the completion is called once, on a later turn.
    func ask(
        within patience: Duration, _ body: (inout Replica, RequestID, Instant) -> Void,
        completion: @escaping (Answer) -> Void
    ) {
        guard !isRetired else { return loop.later { completion(.refused(.shuttingDown)) } }
        let request = RequestID(nextRequest)
        nextRequest += 1
        waiting[request] = completion
        let deadline = Instant(nanoseconds: loop.now).advanced(by: patience)
        input { body(&$0, request, deadline) }
    }

    /// Begins an orderly shutdown: lets calls end, hands over the leadership, then stops.
    func leave() {
        guard !isStopping else { return }
        isStopping = true
        log.info("shutting down", ["pending": .count(waiting.count)])
        publicFront?.close()
        bots.endCalls { [self] in
            input { $0.leaveRequested() }
            waitToLeave(until: loop.now + Node.leavePatience)
        }
    }
    /// How long an orderly shutdown may take from the hand-over on, in nanoseconds.
    static let leavePatience: Int64 = 3_000_000_000

    private func waitToLeave(until deadline: Int64) {
        if (replica.mayLeave && waitingRequests == 0) || loop.now >= deadline {
            stop(code: 0)
        } else {
            _ = loop.schedule(after: .milliseconds(10)) { [weak self] in
                self?.waitToLeave(until: deadline)
            }
        }
    }

    /// Ends the process: what is queued is written, then `onStop`. What this turn has for other
    /// nodes still leaves, when the turn ends: a leader that was removed hands over with it.
    func stop(code: Int32) {
        isStopping = true
        peers.close(afterFlush: true)
        onStop?(code)
    }

    /// Ends for good, so that another node can take its place in the process. What it was asked
    /// is answered as unknown, its connections are closed, and its rows leave with the result, to
    /// be dropped on another thread. Its stores are still open then.
    func retire() -> RetiredState {
        clicks.flush()
        (isStopping, isRetired) = (true, true)
        loop.onTurnEnd = nil
        timer?.cancel()
        stores.silence()
        snapshots.close()
        peers.close()
        jobs.retire()
        let asked = waiting.keys.sorted { $0.rawValue < $1.rawValue }
        for request in asked { waiting.removeValue(forKey: request)?(.unknown) }
        let old = RetiredState(replica)
        if let empty = old.placeholder(loop.now) { replica = empty }
        return old
    }

    // MARK: Inputs and effects

    /// Gives the replica an input, after the time.
    private func input(_ body: (inout Replica) -> Void) {
        guard !isRetired else { return }
        advanceTime()
        body(&replica)
        hasNewInput = true
        // An input that comes while effects are carried out needs a turn of its own.
        if isCarryingOut { loop.later {} }
    }

    /// The loop's time stands still within a turn, so once a turn is enough.
    func advanceTime() {
        guard loop.now != timeOfReplica else { return }
        timeOfReplica = loop.now
        replica.timeAdvanced(
            to: Instant(nanoseconds: loop.now),
            wall: LogTime(milliseconds: WallClock.time(at: loop.now)))
    }

    /// The log was cut.
    func logWasCut(through index: LogIndex, term: Term) {
        logBase = index
        input { $0.logCut(through: index, term: term) }
    }
    /// A follower has a whole snapshot.
    func snapshotSent(to peer: NodeID, index: LogIndex) {
        input { $0.snapshotSent(to: peer, index: index) }
    }
    /// A follower gets no snapshot now.
    func snapshotFailed(to peer: NodeID) { input { $0.snapshotFailed(to: peer) } }
    /// A snapshot is on its way.
    func snapshotProgressed(to peer: NodeID) { input { $0.snapshotProgressed(to: peer) } }

    /// The disk has more or less room than before.
    func roomChanged(to room: Room) { input { $0.roomChanged(to: room) } }

    /// Offers one of Telegram's dates to a single node that doubts its clock. `time` is evaluated
    /// only then.
    func witness(time: () -> LogTime?) {
        guard !isRetired else { return }
        advanceTime()
        guard readReplica({ $0.needsTimeWitness }), let time = time() else { return }
        input { $0.timeWitnessed(time) }
    }

    /// Sets the status that peers receive with each probe reply.
    func share(status: [UInt8]) { replica.sharedStatus = status }

    /// The replica may know that a write of log.db is durable.
    func persisted(_ id: UInt64) { input { $0.persisted(id: id) } }

    private func carryOut() {
        clicks.flush()
        guard hasNewInput || loop.now >= nextDeadline else { return }
        isCarryingOut = true
        defer { isCarryingOut = false }
        hasNewInput = false
        advanceTime()
        let effects = replica.takeEffects()
        if let failure = effects.failure {
            log.error("fatal error; shutting down", ["reason": .text(failure.description)])
            return stop(code: failure.isNewerRelease ? Roundhouse.outdatedCode : 70)
        }
        if let persist = effects.persist { stores.log.submit(persist) }
        for (peer, frame) in effects.send {
            metrics.count(.peerBytesSent, by: frame.count)
            peers.send(frame, to: peer)
        }
        isDirectoryPending = replica.raft.isPending
        if !isLevelServed { isLevelServed = replica.isLevelServed }
        if let changed = effects.configurationChanged { follow(changed) }
        if effects.removed { wasRemoved(says: nil) }
        if let change = effects.change { tookRole(change) }
        if let mark = effects.mark { applied(effects, mark) }
        for (request, answer) in effects.answers {
            waiting.removeValue(forKey: request)?(answer)
        }
        for request in effects.readEntries { readEntries(request) }
        snapshots.wanted(by: effects.snapshotsWanted)
        for notice in effects.notices { say(notice) }
        followOffice()
        followResignation()
        if effects.runAgain { hasNewInput = true }
        if hasNewInput { loop.later {} }
        schedule(effects.nextDeadline?.nanoseconds ?? .max)
    }

    /// Wakes the loop by then. An earlier time that was scheduled before stands: it does no harm.
    private func schedule(_ deadline: Int64) {
        nextDeadline = deadline
        guard deadline < .max else { return }
        if let timer {
            timer.reschedule(at: deadline)
        } else {
            let delay = max(0, deadline - loop.now)
            // The timer only wakes the loop; the turn's end does the rest.
            timer = loop.schedule(after: .nanoseconds(delay)) {}
        }
    }

    private func applied(_ effects: Replica.Effects, _ mark: Replica.Mark) {
        stores.state.submit(effects.rows, applied: mark)
        metrics.count(.commandsApplied, by: effects.commandCount)
        stores.saturation.applied(entries: Int64(effects.commandCount), now: loop.now)
        borrowed.applied(effects.rows)
        indexWaits.applied(mark.index)
        stores.indexer.applied(mark.index.rawValue)
        stores.keeper.applied(mark.index.rawValue)
        if effects.rows.contains(where: { $0.table == .keyRotation }) { followKeyRotation() }
        if effects.rows.contains(where: { $0.table == .parkedUpdate }) {
            hasParkedUpdates = state.parkedUpdateCount > 0
        }
        for row in effects.rows where row.table == .botTest {
            bots.watch.testChanged(of: ProjectID(row.major))
        }
        for (_, event) in effects.events { jobs.applied(event) }
        for (index, old, new) in effects.memberChanges {
            auditMembers(from: old, to: new, at: index)
        }
        if live.isWatched { live.applied(effects) }
    }

    private func readEntries(_ request: Raft.EntriesRequest) {
        stores.log.read(
            from: request.from, through: request.through, maxBytes: request.maxBytes
        ) { [loop, weak self] result in
            let node = self
            loop.post { node?.tookEntries(result, from: request.from) }
        }
    }

    private func tookEntries(_ result: Result<[Entry], StorageError>, from: LogIndex) {
        guard !isRetired else { return }
        switch result {
        case .success(let entries): input { $0.entriesRead(entries, from: from) }
        case .failure(let error): storageFailed(error)
        }
    }

    /// A store failed for good: nothing that this node says can be trusted any more.
    func storageFailed(_ error: StorageError) {
        log.error("storage failed; shutting down", ["reason": .text(error.description)])
        stop(code: 74)
    }

    // MARK: Office

    private func tookRole(_ change: Raft.RoleChange) {
        if change.leader != nil { metrics.sawLeader(in: change.term) }
        if role.role == .leader, change.role != .leader { logStepDown() }
        log.info(
            "role changed",
            [
                "role": .text("\(change.role)"), "term": .count(change.term.rawValue),
                "leader": .text(change.leader.map { "\($0)" } ?? "none"),
            ])
        if change.leader == nil {
            leaderlessSince = leaderlessSince ?? loop.now
        } else if let since = leaderlessSince {
            metrics.leaderlessSeconds.observe(Double(loop.now - since) / 1e9)
            leaderlessSince = nil
        }
        role = change
        if let leader = change.leader { clusterWatch.saw(leader, in: change.term) }
    }

    /// Pauses sending for a planned change of leader, and tells the replica when it may proceed.
    private func followResignation() {
        if replica.isResigning != isResigning {
            isResigning.toggle()
            bots.delivery.isPaused = isResigning
        }
        guard isResigning, replica.awaitsCalls, !isEndingCalls else { return }
        isEndingCalls = true
        bots.endCalls { [self] in
            isEndingCalls = false
            input { $0.callsFinished() }
        }
    }

    /// A leader is active once its epoch has begun at a level that this release serves.
    private func followOffice() {
        let isInOffice = role.role == .leader && replica.state.routing.epoch == role.term.rawValue
        let epoch = isInOffice && isLevelServed ? role.term.rawValue : nil
        guard epoch != officeEpoch else { return }
        (officeEpoch, officeChangedAt) = (epoch, loop.now)
        jobs.leadershipChanged()
    }
}
