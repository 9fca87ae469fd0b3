/// reports.db: aggregates of sessions, clicks and online time. A `ReportIndexer` builds it from
/// state.db, and rebuilds it if it is missing or corrupt. Usable from any thread.
public final class ReportStore: Sendable {
    let file: DerivedFile<ReportFile>
    var reclaimable: any Reclaimable { file }

    /// The file is opened or created on first use.
    public init(path: String, identity: StoreIdentity) {
        file = DerivedFile(path: path, identity: identity, options: .reports)
    }

    /// Whether the aggregates include every entry up to a log index. While retention runs, a
    /// session can briefly count both itself and in the kept totals; `withTotals` excludes that.
    public func includes(_ index: UInt64, withTotals: Bool = false) -> Bool {
        let isReached = try? file.use { (file) throws(StorageError) in
            file.index.map { $0 >= max(index, withTotals ? file.totalsIndex : 0) }
        }
        return isReached ?? false
    }

    /// The file holds nothing that was erased up to this log index.
    public func erasedThrough() throws(StorageError) -> Int64 {
        try file.use { (file) throws(StorageError) in file.erased }
    }

    /// See `ReportFile.isBuilding`.
    func isBuilding() throws(StorageError) -> Bool {
        try file.use { (file) throws(StorageError) in file.isBuilding }
    }

    /// Queries one aggregate. The file does not change meanwhile.
    func read<Aggregate: ReportAggregate, Value: Sendable>(
        _ kind: Aggregate.Type, _ body: (Aggregate) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        try file.use { (file) throws(StorageError) in
            guard let aggregate = file.aggregates.compactMap({ $0 as? Aggregate }).first else {
                preconditionFailure("\(kind) is missing from ReportFile.kinds")
            }
            return try body(aggregate)
        }
    }

    /// Reads some changed rows. Returns the log index that the file has reached, or nil if there
    /// is more to read.
    func step(
        _ changes: ChangedRows, _ reader: StateReader, rows: Int,
        nanoseconds: Int64 = ReportFile.stepNanoseconds
    ) throws(StorageError) -> UInt64? {
        var result = Result<UInt64?, StorageError>.success(nil)
        do throws(StorageError) {
            try file.write { [path = file.path] (file) throws(StorageError) in
                do throws(StorageError) {
                    result = .success(
                        try file.step(changes, reader, rows: rows, nanoseconds: nanoseconds))
                } catch {
                    // An error in state.db is no reason to delete this file.
                    guard error.file != path else { throw error }
                    result = .failure(error)
                }
            }
            return try result.get()
        } catch {
            file.close()
            throw error
        }
    }

    /// See `ReportFile.emptyWAL`.
    func emptyWAL() throws(StorageError) {
        try file.use { (file) throws(StorageError) in try file.emptyWAL() }
    }

    /// Closes the file for an orderly stop; see `ReportBacklog`.
    func close(saving changes: ChangedRows, _ reader: StateReader) {
        // After a failure, the next start compares the files. The file itself is as good as before.
        try? file.use { (file) throws(StorageError) in _ = try? file.saveBacklog(changes, reader) }
        file.close()
    }

    /// Closes the file; the next use opens it again.
    func close() { file.close() }
}
