import Dispatch
import Raft
import Replica
import Storage
import Wire

/// Brings search.db and reports.db of a stopped node up to date, on a thread each.
func updateDerivedFiles(directory: String, cluster: String, node: UInt64) throws {
    let identity = StoreIdentity(cluster: Text(cluster), node: NodeID(node))
    let data = try DataDirectory.open(directory)
    let (log, stored) = try LogStore.open(
        path: data.logPath, identity: identity, tailBytes: 0,
        decodeConfiguration: Configuration.init(encoded:))
    defer { log.close() }
    let state = try data.openState(log: log, stored: stored, identity: identity)
    defer { state.close() }
    let applied = state.applied.index.rawValue

    let search = SearchStore(path: data.searchPath, identity: identity)
    var limits = SearchIndexer.Limits()
    limits.batchRows = 20_000
    let searchIndexer = SearchIndexer(
        store: search, reader: try state.reader(), limits: limits,
        onFailure: { fatalError("search.db: \($0)") })
    defer { searchIndexer.close() }
    searchIndexer.applied(applied)

    let reportIndexer = ReportIndexer(
        store: ReportStore(path: data.reportsPath, identity: identity), reader: try state.reader(),
        applied: applied, onFailure: { fatalError("reports.db: \($0)") })
    defer { reportIndexer.close() }
    let reported = DispatchSemaphore(value: 0)
    _ = reportIndexer.catchUp(to: applied) { reported.signal() }
    reported.wait()

    // The search indexer has no completion, so its progress is polled.
    while try search.index() < applied { _ = reported.wait(timeout: .now() + .milliseconds(200)) }
}
