import Wire

/// Where a backup or a segment of the log archive comes from. It is stored beside the replicated
/// rows, so it needs no feature level.
public struct Lineage: Hashable, Sendable {
    /// When `restore` or `recover` began the cluster's history, in milliseconds since 1970; 0 for
    /// the first history. Snapshots pass it on to the other nodes.
    public var history: UInt64
    /// A random number for the data directory; 0 if its node has never archived.
    public var source: UInt64

    /// A lineage of these parts.
    public init(history: UInt64, source: UInt64) { (self.history, self.source) = (history, source) }

    /// Reads a backup or a state file. Only a backup's `source` is meaningful.
    public init(of path: String) throws(StorageError) {
        let database = try Database(path: path, role: .inspector)
        defer { database.close() }
        self.init(history: 0, source: 0)
        guard let bytes = try database.bytes(from: "SELECT body FROM identity WHERE id = 3") else {
            return
        }
        var reader = ByteReader(bytes)
        do {
            (history, source) = (try reader.u64(), try reader.u64())
        } catch {
            throw StorageError(.corrupt, file: path, "table identity, row 3 is corrupt")
        }
    }

    /// Stores it in a file that is not open.
    public func record(in path: String) throws(StorageError) {
        let database = try Database(path: path, role: .plain(.state))
        defer { database.close() }
        var writer = ByteWriter()
        writer.u64(history)
        writer.u64(source)
        try database.prepare("INSERT OR REPLACE INTO identity VALUES(3, ?)").run(1, writer.bytes)
    }
}
