import APIModels
import Base
import Foundation
import NodeRuntime
import Raft
import Replica
import Routing
import Storage

/// `roundhouse restore` of a base backup, with the log archive that continues it.
struct ArchiveRestore {
    let paths: [String]
    let target: RestoreTarget
    let configuration: NodeConfiguration
    /// The command's flags, without their dashes.
    let flags: Set<String>

    private var isRehearsal: Bool { flags.contains("rehearsal") }
    private var choices: LaterHistory.Choices {
        var choices = LaterHistory.Choices()
        choices.erases = !flags.contains("undo-erasures")
        choices.unsubscribes = !flags.contains("undo-unsubscribes")
        choices.revokes = !flags.contains("undo-revocations")
        return choices
    }

    /// Returns the exit code: 0 if it restored, and 75 after a dry run.
    func run() throws -> Int32 {
        let isDryRun = !isRehearsal && !flags.contains("force-new-cluster")
        // A rehearsal must not replace production's data.
        let replacesData =
            !isDryRun && !isRehearsal && (ArchiveLead(configuration)?.logEnd ?? .zero) > .zero
        if !isDryRun, !replacesData { try Backup.refuseData(configuration.dataDirectory) }
        let line = ProgressLine()
        defer { line.clear() }
        let progress = BackupProgress(report: { line.show($0, $1, of: $2) })
        let replay = try ArchiveReplay(
            paths, for: configuration, target: target, adoptsKey: flags.contains("adopt-key"),
            progress)
        if isDryRun {
            try replay.run(writingTo: nil)
            line.clear()
            try review(replay).show(.dryRun)
            return 75
        }
        umask(0o077)
        let directory = try DataDirectory.open(configuration.dataDirectory)
        var verdict: RestoreVerdict?
        var replaced: String?
        let history = try NewHistoryFile(
            replay, in: directory, identity: Stores.identity(configuration), progress: progress
        ) {
            line.clear()
            let found = try review(replay)
            guard !replay.isIncomplete || flags.contains("accept-gaps") else {
                found.show(.refused)
                throw Roundhouse.StartFailure(
                    description: "the archive has gaps, so nothing was restored; add another "
                        + "node's files, or repeat the command with --accept-gaps",
                    code: 74)
            }
            if replacesData { replaced = try OutdatedData.setAside(in: directory) }
            try RehearsalMark.set(isRehearsal, in: directory.path)
            try KeyEvidence.record(found.secrets, in: directory)
            try found.undone.write()
            verdict = found
            let origin = Backup.origin(configuration, after: try members(replay), flags: flags)
            return (found.undone.history, origin)
        }
        try Backup.install(
            history, in: directory, configuration, try members(replay), isRehearsal: isRehearsal,
            knowsRecipients: !replay.later.deliveries.hasGap && choices.unsubscribes)
        verdict?.show(.done)
        if let replaced {
            print("  Delete \(replaced), which holds the older copy's personal data.")
        }
        return 0
    }

    /// The members at the target. Node IDs that were assigned later stay reserved.
    private func members(_ replay: ArchiveReplay) throws -> Configuration {
        guard let members = replay.restored.meta.members?.configuration else {
            throw Backup.withoutMembers(replay.base.path)
        }
        try Backup.refuseRemoved(configuration.node, from: members)
        return members.reserving(through: replay.highestNode)
    }

    /// Prints what the restore does, and checks that this node can run it.
    private func review(_ replay: ArchiveReplay) throws -> RestoreVerdict {
        let report = ArchiveReport(replay: replay, choices: choices)
        report.show()
        let state = replay.restored.state.routing
        try BackupFile.check(state.level, of: replay.base.path, newest: configuration.newestLevel)
        _ = try members(replay)
        let evidence = KeyEvidence(replay)
        let (keyFile, adoptsKey) = (configuration.clusterKeyFile, flags.contains("adopt-key"))
        let secrets =
            adoptsKey
            ? try evidence.replacement(keyFile: keyFile)
            : try evidence.verifiedSecrets(keyFile: keyFile)
        let history = try replay.continuation(choices, secrets: secrets)
        // The opt-outs of erased customers can raise the level.
        try BackupFile.check(
            history.state.level, of: replay.base.path, newest: configuration.newestLevel)
        report.show(history.restrictions)
        print(isRehearsal ? Backup.rehearsalNotes : consequences)
        if adoptsKey, !evidence.proves(secrets) {
            KeyAdoption.report(evidence, secrets, keyFile: keyFile)
        }
        return RestoreVerdict(
            undone: UndoneAccount(replay, history, in: configuration.dataDirectory),
            configuration: configuration, secrets: secrets, warnings: report.warnings.count)
    }

    private var consequences: String {
        """
        Restoring creates \(configuration.dataDirectory), with node \(configuration.node) as the \
        only member. Consequences:
          - All other changes after the restored entry are undone.
          - Nothing is known about the time after the archive ends. Its erasures, unsubscribes and
            restrictions are forgotten, and its messages and webhook events can be sent again.
          - An erasure that found no customer left no entry, so repeat such requests.
          - New IDs start far above the lost ones, and every unfinished broadcast is held.
        \(Backup.productionNotes)
        """
    }
}
