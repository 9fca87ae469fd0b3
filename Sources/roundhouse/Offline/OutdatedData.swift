import Base
import Foundation
import NodeRuntime
import Storage

/// The data directory of a single node that is behind its own archive. `serve` refuses it, and
/// `restore` replaces it.
enum OutdatedData {
    /// Throws if serving would lose what the node has acknowledged.
    static func refuse(_ configuration: NodeConfiguration, from source: ConfigurationSource) throws
    {
        guard let lead = ArchiveLead(configuration) else { return }
        let words =
            source.overrides.map { "\($0.variable)=\(quoted($0.value))" }
            + ["roundhouse restore", quoted(lead.directory), "--until latest"]
            + (source.file.map { ["--config", quoted($0)] } ?? []) + ["--force-new-cluster"]
        let (state, choice) =
            lead.logEnd == .zero
            ? ("is empty", "To start a new cluster instead, delete \(lead.directory).")
            : (
                "is an older copy: it ends at entry \(lead.logEnd)",
                "To go back on purpose, give --until a time instead."
            )
        throw Roundhouse.StartFailure(
            description: """
                \(configuration.dataDirectory) \(state), but this node's archive is ahead, at \
                entry \(lead.archiveEnd). Serving it would lose acknowledged messages and undo \
                erasures. To catch up, run this as the node's user and with its environment, and \
                start the node again:

                  \(words.joined(separator: " "))

                \(choice) If the cluster has other nodes by now, have this one join them with an \
                empty data directory.
                """,
            code: 74)
    }

    /// Moves the databases into a new folder, and returns its path. The cluster key and the backups
    /// stay, because a data directory can hold them too.
    static func setAside(in directory: DataDirectory) throws -> String {
        let folder = "\(directory.path)/replaced-\(WallClock.now() / 1000)"
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path).filter {
            $0.contains(".db") && !$0.hasPrefix(DataDirectory.incomingName)
                && !$0.hasPrefix("backup-")
        }
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
        for name in names.sorted() {
            try renameFile("\(directory.path)/\(name)", "\(folder)/\(name)")
        }
        try syncDirectory(of: folder)
        return folder
    }

    /// One word of a shell command.
    private static func quoted(_ word: String) -> String {
        let isPlain = word.allSatisfy { $0.isLetter || $0.isNumber || "/._-:,".contains($0) }
        return isPlain ? word : "'\(word.replacingOccurrences(of: "'", with: #"'\''"#))'"
    }
}
