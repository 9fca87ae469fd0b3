import Raft
import Replica
import Routing
import Storage

/// A backup as a starting point in the log archive.
package struct BaseBackup: Sendable {
    /// The file.
    package let path: String
    /// Its log time.
    package let time: LogTime
    let cluster: String
    let lineage: Lineage
    let mark: AppliedMark

    /// Reads the description without verifying the rows.
    init(path: String) throws(StorageError) {
        let (identity, mark) = try StateBackup.describe(path)
        guard let meta = Replica.Mark.Meta(mark.meta), meta.members != nil else {
            throw StorageError(.corrupt, file: path, "does not contain the cluster's membership")
        }
        (self.path, self.mark, time, cluster) = (path, mark, meta.time, "\(identity.cluster)")
        lineage = try Lineage(of: path)
    }

    /// Verifies the file and loads its state.
    func load(_ progress: BackupProgress) throws -> OfflineReplay {
        if try !BackupFile.compareChecksum(of: path, progress) {
            _ = try StateBackup.verify(path, progress)
        }
        return OfflineReplay(try BackupFile.load(path, newestLevel: .newest, progress), at: mark)
    }
}
