import Base
import Raft
import Replica
import Routing
import Storage

/// A stored secret that only the right cluster key can decrypt.
struct SealedSecret {
    /// For messages: "project 7" or "hook 12".
    var owner: String
    var purpose: Secrets.Purpose
    var bytes: [UInt8]

    /// Whether these keys decrypt it.
    func opens(with secrets: Secrets) -> Bool { secrets.open(bytes, for: purpose) != nil }

    /// For example "bot token of project 7".
    var name: String { "\(purpose.rawValue) of \(owner)" }

    /// The secrets in a state file or a backup. Rows that can't be read are skipped: a start
    /// reports or repairs those.
    static func all(inStateFile file: String) -> [SealedSecret] {
        var state = RoutingState()
        try? DirectoryInspection.visitRows(of: [.project, .hook], in: file) {
            try? state.load(table: $0, major: $1, minor: $2, value: $3)
        }
        return state.projects.flatMap { project in
            all(in: project.settings, of: "project \(project.id.rawValue)")
                + state.hooks(of: project.id).map {
                    SealedSecret(
                        owner: "hook \($0.id.rawValue)", purpose: .hookSecret,
                        bytes: $0.sealedSecret)
                }
        }
    }

    /// The projects' secrets in the log, for a node whose state file is lost or behind.
    static func all(inLogOf directory: DirectoryInspection) -> [SealedSecret] {
        var found: [SealedSecret] = []
        try? directory.visitEntries { entry in
            guard let settings = command(of: entry).flatMap(projectSettings) else { return }
            found += all(in: settings, of: "log entry \(entry.index)")
        }
        return found
    }

    private static func projectSettings(in command: Command) -> ProjectSettings? {
        if case .through(_, let inner) = command { return projectSettings(in: inner) }
        if case .ifUnchanged(_, let inner) = command { return projectSettings(in: inner) }
        if case .createProject(_, let settings) = command { return settings }
        if case .updateProject(_, _, let settings) = command { return settings }
        return nil
    }

    private static func all(in settings: ProjectSettings, of owner: String) -> [SealedSecret] {
        [
            SealedSecret(owner: owner, purpose: .botToken, bytes: settings.sealedToken),
            SealedSecret(owner: owner, purpose: .webhookSecret, bytes: settings.sealedSecret),
        ].filter { !$0.bytes.isEmpty }
    }
}
