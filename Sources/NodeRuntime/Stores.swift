import Base
import Jobs
import Raft
import Replica
import Storage
import Synchronization
import Transport

/// The node's files with their threads.
package final class Stores: Sendable {
    /// log.db's writer.
    let log: LogWriter
    /// state.db's writer.
    package let state: StateWriter
    /// state.db's reader, for the query thread.
    package let reader: StateReader
    /// state.db's reader for the thread that reads sessions in order to restore them.
    let restoreReader: StateReader
    /// Whether commands are queueing, in which case indexers and pushes yield.
    let saturation = Saturation()
    /// search.db, made from state.db by a thread of its own.
    package let search: SearchStore
    package let indexer: SearchIndexer
    /// reports.db, built from state.db by a thread of its own.
    package let reports: ReportStore
    package let reportIndexer: ReportIndexer
    /// journal.db, made from log.db and state.db by a thread of its own.
    package let journal: JournalStore
    let keeper: JournalKeeper
    /// spool.db's writer.
    package let spool: SpoolWriter
    /// Returns the files' free pages to the file system.
    let reclaimer: SpaceReclaimer
    /// Where they are.
    let directory: DataDirectory
    /// The state file in force.
    let statePath: String
    private let relay: StorageRelay

    /// What a start finds on the disk.
    package struct Found: Sendable {
        package var directory: DataDirectory
        var identity: StoreIdentity
        package var log: LogStore
        package var stored: StoredLog
        package var state: StateStore
        var spool: ClickSpool

        /// Closes all of it, when nothing is to run over it.
        package func close() {
            log.close()
            state.close()
            spool.close()
        }
    }

    /// Whose files these are.
    package static func identity(_ configuration: NodeConfiguration) -> StoreIdentity {
        StoreIdentity(cluster: configuration.cluster, node: configuration.node)
    }

    /// A start loads this much of the log, about as many entries as Raft keeps in memory.
    private static let tailBytes = 1 << 20

    /// Opens and verifies the log alone.
    static func openLog(
        _ directory: DataDirectory, _ configuration: NodeConfiguration
    ) throws(StorageError) -> (store: LogStore, stored: StoredLog) {
        try LogStore.open(
            path: directory.logPath, identity: identity(configuration), tailBytes: tailBytes,
            decodeConfiguration: Configuration.init(encoded:))
    }

    /// Opens and checks the files; nothing runs yet.
    package static func find(
        _ directory: DataDirectory, _ configuration: NodeConfiguration
    ) throws(StorageError) -> Found {
        let identity = identity(configuration)
        var (log, stored) = try openLog(directory, configuration)
        var opened: StateStore?
        do throws(StorageError) {
            let state = try directory.openState(log: log, stored: stored, identity: identity)
            opened = state
            // Raft needs every entry from the last applied one on in memory.
            let from = max(state.applied.index, stored.base.index.next)
            let through =
                stored.tail.first.map { LogIndex($0.index.rawValue - 1) } ?? stored.last.index
            stored.tail = try log.read(from: from, through: through, maxBytes: .max) + stored.tail
            let spool = try ClickSpool.open(path: directory.spoolPath, identity: identity)
            return Found(
                directory: directory, identity: identity, log: log, stored: stored, state: state,
                spool: spool)
        } catch {
            opened?.close()
            log.close()
            throw error
        }
    }

    /// Starts the threads over what was found; `relay` carries their news to the loop.
    init(
        _ found: Found, of node: NodeID, limits settings: NodeLimits, relay: StorageRelay
    ) throws(StorageError) {
        directory = found.directory
        statePath = found.state.path
        self.relay = relay
        reader = try found.state.reader()
        restoreReader = try found.state.reader()
        let searched = try found.state.reader()
        let reported = try found.state.reader()
        let onFailure: @Sendable (StorageError) -> Void = { error in relay.failed(error) }
        let onFull: @Sendable (StorageError?) -> Void = { relay.writerChanged(isFull: $0 != nil) }
        log = LogWriter(
            store: found.log, onDurable: { id in relay.wrote(id) },
            onSync: { relay.syncNanoseconds.store($0, ordering: .relaxed) }, onFull: onFull,
            onFailure: onFailure)
        reports = ReportStore(path: found.directory.reportsPath, identity: found.identity)
        reportIndexer = ReportIndexer(
            store: reports, reader: reported, applied: found.state.applied.index.rawValue,
            saturation: saturation, onBuild: { relay.buildsReports($0) },
            onFailure: { error in relay.reportsFailed(error) })
        var limits = StateWriter.Limits()
        limits.maxPendingRows = settings.stateRows
        limits.checkpointPages -= limits.checkpointStagger * Int(node.rawValue % 3)
        limits.scrubBytesPerSecond = settings.scrubMiBPerSecond << 20
        state = StateWriter(
            store: found.state, limits: limits, reports: reportIndexer, onFull: onFull,
            onBadRows: { error in relay.foundBadRows(error) },
            onFailure: { error in relay.stateFailed(error) })
        spool = SpoolWriter(spool: found.spool, onFailure: onFailure)
        search = SearchStore(path: found.directory.searchPath, identity: found.identity)
        var searchLimits = SearchIndexer.Limits()
        searchLimits.sweepRest = settings.searchSweepRest
        indexer = SearchIndexer(
            store: search, reader: searched, limits: searchLimits, saturation: saturation,
            onFailure: { error in relay.searchFailed(error) })
        journal = JournalStore(path: found.directory.journalPath, identity: found.identity)
        keeper = JournalKeeper(
            store: journal, log: found.log, reader: try found.state.reader(),
            form: .init(
                kept: { entry in try JournalTape.kept(of: entry) },
                time: { mark in Replica.Mark.Meta(mark.meta)?.time }, resetsTime: resetsTime,
                commandOffset: JournalTape.commandOffset),
            limits: settings.journal, saturation: saturation,
            onFailure: { error in relay.journalFailed(error) })
        reclaimer = SpaceReclaimer(
            state: found.state, search: search, reports: reports, journal: journal,
            onRefusal: { file, reason in relay.reclaimFailed(file, reason) },
            onStateFailure: { error in relay.stateFailed(error) })
    }

    /// From here on nothing that the threads tell reaches a node.
    func silence() { relay.node = nil }

    /// Writes what is queued and closes everything. Blocks until then.
    func close() {
        reclaimer.close()
        keeper.close()
        log.close()
        indexer.close()
        reader.close()
        restoreReader.close()
        state.close()
        reportIndexer.close()
        spool.close()
    }
}

/// Carries the stores' news from their threads to the node on the loop's.
final class StorageRelay: @unchecked Sendable {  // `node` is touched on the loop only
    private let loop: EventLoop
    /// Set once the node is made, before the loop runs.
    weak var node: Node?
    /// The duration of the last log write. `wrote` passes it on, which saves waking the loop twice.
    let syncNanoseconds = Atomic<Int64>(0)

    init(loop: EventLoop) { self.loop = loop }

    /// The write of this number is durable.
    func wrote(_ id: UInt64) {
        let seconds = Double(syncNanoseconds.load(ordering: .relaxed)) / 1e9
        loop.post {
            self.node?.metrics.logSyncSeconds.observe(seconds)
            self.node?.backlog.wrote(id)
        }
    }
    /// A store failed for good.
    func failed(_ error: StorageError) {
        loop.post { self.node?.storageFailed(error) }
    }
    /// state.db failed for good; what is bad in it can be had again.
    func stateFailed(_ error: StorageError) {
        loop.post {
            guard let node = self.node, !node.isStopping else { return }
            guard error.kind == .corrupt else { return node.storageFailed(error) }
            node.host.replaceState(node, error)
        }
    }
    /// Rows of state.db are not those that were written.
    func foundBadRows(_ error: StorageError) {
        loop.post { self.node?.repair.begin(error) }
    }
    /// search.db can't be read or written; it is tried again, or made anew.
    func searchFailed(_ error: StorageError) { indexingFailed("search index error", error) }
    /// Reports are incomplete between these two lines of the log.
    func buildsReports(_ build: ReportIndexer.Build) {
        loop.post {
            guard let log = self.node?.log else { return }
            guard case .begun(let error) = build else { return log.info("report index built") }
            let reason = error?.description ?? "reports.db is new or incomplete"
            log.info("building report index", ["reason": .text(reason)])
        }
    }
    /// Indexing for reports failed and will be retried.
    func reportsFailed(_ error: StorageError) { indexingFailed("report index error", error) }
    /// A corrupt row of state.db would block an indexer until the next scrub.
    private func indexingFailed(_ message: String, _ error: StorageError) {
        loop.post {
            guard let node = self.node, !node.isStopping else { return }
            node.log.warning(message, ["reason": .text(error.description)])
            if error.kind == .corrupt, error.file == node.stores.statePath {
                node.repair.begin(error)
            }
        }
    }
    /// journal.db can't be read or written; it is tried again, or a new one begins.
    func journalFailed(_ error: StorageError) {
        loop.post {
            self.node?.log.warning(
                "routing journal error", ["reason": .text(error.description)])
        }
    }
    /// The free pages of a file keep their disk space.
    func reclaimFailed(_ file: String, _ reason: String) {
        loop.post {
            self.node?.log.warning(
                "failed to return free pages to the file system",
                ["file": .text(file), "reason": .text(reason)])
        }
    }
    /// A write found no room and is tried again, or such a write has succeeded at last.
    func writerChanged(isFull: Bool) {
        loop.post { self.node?.disk.writerChanged(isFull: isFull) }
    }
}

/// Threads for what must not hold up the loop.
package struct Workers {
    /// Password hashing: 128 MiB each, so only a few at a time.
    package let passwords: WorkerPool
    /// Reading state.db for the console.
    package let queries: WorkerPool
    /// Reading the evicted sessions that commands wait for.
    let restores: WorkerPool
    /// Reading reports.db, which can take seconds and must not delay other queries.
    package let reports: WorkerPool
    /// Playing the routing journal.
    package let whatIf: WorkerPool
    /// Reading files of customers.
    package let imports: WorkerPool
    /// Reading, writing and hashing snapshots.
    let snapshots: WorkerPool
    /// Looking at the disk's room and keeping the reserve.
    let disk: WorkerPool
    /// Test writes, which block for as long as the disk hangs.
    let writeCheck: WorkerPool
    /// Given when the node ends: what takes minutes is not played to its end.
    package let end = EndSignal()

    init(passwordThreads: Int) throws(TransportError) {
        passwords = try WorkerPool(name: "passwords", threads: passwordThreads, queueLimit: 64)
        queries = try WorkerPool(name: "queries", threads: 1, queueLimit: 1000)
        restores = try WorkerPool(name: "restores", threads: 1, queueLimit: 16)
        reports = try WorkerPool(name: "report-queries", threads: 1, queueLimit: 1000)
        whatIf = try WorkerPool(name: "what-if", threads: 1, queueLimit: 4)
        imports = try WorkerPool(name: "imports", threads: 1, queueLimit: 16)
        snapshots = try WorkerPool(name: "snapshots", threads: 1, queueLimit: 64)
        disk = try WorkerPool(name: "disk-watch", threads: 1, queueLimit: 16)
        writeCheck = try WorkerPool(name: "write-check", threads: 1, queueLimit: 1)
    }
    func shutDown() {
        end.give()
        passwords.shutDown()
        queries.shutDown()
        restores.shutDown()
        reports.shutDown()
        whatIf.shutDown()
        imports.shutDown()
        snapshots.shutDown()
        disk.shutDown()
        writeCheck.shutDown()
    }
}

/// Tells long work on other threads that nobody waits for it any more. Any thread.
package final class EndSignal: Sendable {
    private let flag = Atomic<Bool>(false)

    /// Whether it was given.
    package var isGiven: Bool { flag.load(ordering: .relaxed) }

    /// Gives it, for good.
    func give() { flag.store(true, ordering: .relaxed) }
}

extension NodeLimits {
    /// The timeouts of consensus and the guard of log time.
    var replica: Replica.Limits {
        var limits = Replica.Limits()
        limits.raft.electionTimeout = .milliseconds(electionTimeoutMilliseconds)
        limits.raft.heartbeatInterval = limits.raft.electionTimeout / 5
        limits.waitsForCalls = true
        limits.clockJump = .seconds(clockJumpHours * 3600)
        return limits
    }

    /// What the routing journal keeps.
    var journal: JournalKeeper.Limits {
        var limits = JournalKeeper.Limits()
        limits.retentionMilliseconds = Int64(journalDays) * 86_400_000
        limits.bytes = Int64(journalMiB) << 20
        return limits
    }
}
