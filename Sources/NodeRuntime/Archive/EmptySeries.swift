import Foundation
import Raft
import Replica
import Routing
import Storage

/// Finds the files of nodes that were started with empty disks and founded a new cluster.
enum EmptySeries {
    /// The lineages that never have a project, and had none when another lineage already had one.
    /// They cannot be of that one's cluster, because even a deleted project keeps its row.
    static func find(_ bases: [BaseBackup], _ files: Set<SegmentFile>) -> Set<Lineage> {
        let series = Dictionary(grouping: files, by: \.lineage)
        guard Set(bases.map(\.lineage)).union(series.keys).count > 1 else { return [] }
        var emptyAt: [Lineage: LogTime] = [:]
        var usedAt: [Lineage: LogTime] = [:]
        for base in bases.sorted(by: { $0.time < $1.time }) where usedAt[base.lineage] == nil {
            var isUsed = false
            // The restore reports a damaged file if it needs it.
            let read: Void? = try? DirectoryInspection.visitRows(of: [.project], in: base.path) {
                _, _, _, _ in isUsed = true
            }
            guard read != nil else { continue }
            if isUsed {
                usedAt[base.lineage] = base.time
            } else {
                emptyAt[base.lineage] = base.time
            }
        }
        for (lineage, files) in series where usedAt[lineage] == nil {
            for file in files.sorted(by: { $0.first < $1.first }) where usedAt[lineage] == nil {
                _ = try? file.read { entry in
                    guard usedAt[lineage] == nil, let time = logTime(of: entry) else { return }
                    if command(of: entry).map(showsProject) == true {
                        usedAt[lineage] = time
                    } else if file.first == LogIndex(1) {
                        emptyAt[lineage] = time
                    }
                }
            }
        }
        guard let first = usedAt.values.min() else { return [] }
        return Set(emptyAt.filter { usedAt[$0.key] == nil && $0.value > first }.keys)
    }

    private static func showsProject(_ command: Command) -> Bool {
        if case .through(_, let inner) = command { return showsProject(inner) }
        if case .ifUnchanged(_, let inner) = command { return showsProject(inner) }
        if case .createProject = command { return true }
        return command.updatedChat != nil
    }
}
