import Base
import Foundation
import Raft
import Replica
import Storage

/// The entries that a cluster's only node has archived and no longer has, because its data
/// directory is empty or an older copy. In a larger cluster, the other nodes have them.
package struct ArchiveLead {
    /// The node's backup directory.
    package let directory: String
    /// Where the node's log ends; zero if the directory is empty.
    package let logEnd: LogIndex
    /// Where its backups and segments end.
    package let archiveEnd: LogIndex

    /// Nil unless the node is behind. Files that cannot be read are left to the node's start.
    package init?(_ configuration: NodeConfiguration) {
        let data = configuration.dataDirectory
        guard let directory = configuration.backup?.directory, !RehearsalMark.exists(in: data)
        else { return nil }
        // Listed before the log is read, because a running node adds to both.
        let archived = Self.files(of: configuration, in: directory)
        let files = DirectoryInspection(data)
        let isEmpty = files.lastIndex == nil && access(files.statePath, F_OK) != 0
        let history = isEmpty ? 0 : try? Lineage(of: files.statePath).history
        guard let history, let logEnd = isEmpty ? .zero : files.lastIndex, isEmpty || logEnd > .zero
        else { return nil }
        // A copy from before the node's first segment has no source.
        let source = ArchiveSource.read(in: data)
        let own = archived.filter { lineage, _ in
            lineage.history > history
                || (lineage.history == history && (source == 0 || lineage.source == source))
        }
        guard let archiveEnd = own.map(\.last).max(), archiveEnd > logEnd,
            Self.isAlone(configuration, files)
        else { return nil }
        (self.directory, self.logEnd, self.archiveEnd) = (directory, logEnd, archiveEnd)
    }

    private static func files(of configuration: NodeConfiguration, in directory: String)
        -> [(lineage: Lineage, last: LogIndex)]
    {
        let node = "\(configuration.cluster)-node\(configuration.node)"
        let folder = "\(directory)/archive-\(node)"
        let segments = ((try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? [])
            .compactMap { SegmentFile(path: "\(folder)/\($0)") }
        let backups = ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? [])
            .filter { $0.hasPrefix("backup-\(node)-") && $0.hasSuffix(".db") }
            .compactMap { try? BaseBackup(path: "\(directory)/\($0)") }
        // Nothing can be restored without a backup.
        guard !backups.isEmpty else { return [] }
        return segments.map { ($0.lineage, $0.last) } + backups.map { ($0.lineage, $0.mark.index) }
    }

    private static func isAlone(_ configuration: NodeConfiguration, _ files: DirectoryInspection)
        -> Bool
    {
        let logged = try? files.verifyLog(decodeConfiguration: Configuration.init(encoded:))
        let applied = files.applied.flatMap { Replica.Mark.Meta($0.meta)?.members?.configuration }
        guard let members = logged ?? applied else {
            return configuration.members.count <= 1 && configuration.join.isEmpty
        }
        return members.members == [configuration.node]
    }
}
