import APIModels
import Base
import Foundation
import NodeRuntime
import Raft
import Replica
import Routing
import Storage

/// `roundhouse restore --until`: a base backup plus the log archive.
struct ArchiveRestore {
    let paths: [String]
    let target: RestoreTarget
    let configuration: NodeConfiguration
    /// The command's flags, without their dashes.
    let flags: Set<String>

    private var isRehearsal: Bool { flags.contains("rehearsal") }
    private var erases: Bool { !flags.contains("undo-erasures") }
    private var unsubscribes: Bool { !flags.contains("undo-unsubscribes") }

    /// Returns the exit code: 0 if it restored, and 75 after a dry run.
    func run() throws -> Int32 {
        let isDryRun = !isRehearsal && !flags.contains("force-new-cluster")
        if !isDryRun { try Backup.refuseData(configuration.dataDirectory) }
        let line = ProgressLine()
        defer { line.clear() }
        let progress = BackupProgress(report: { line.show($0, $1, of: $2) })
        let replay = try ArchiveReplay(
            paths, cluster: configuration.cluster, target: target,
            adoptsKey: flags.contains("adopt-key"), progress)
        if isDryRun {
            try replay.run(writingTo: nil)
            line.clear()
            _ = try review(replay)
            _ = try replay.continuation(
                erases: erases, unsubscribes: unsubscribes, newest: configuration.newestLevel)
            print(Backup.dryRunNote)
            if replay.isIncomplete { print("Because of the gaps, also add --accept-gaps.") }
            return 75
        }
        umask(0o077)
        let directory = try DataDirectory.open(configuration.dataDirectory)
        let history = try NewHistoryFile(
            replay, erases: erases, unsubscribes: unsubscribes, in: directory,
            configuration: configuration, progress: progress
        ) {
            line.clear()
            let secrets = try review(replay)
            guard !replay.isIncomplete || flags.contains("accept-gaps") else {
                throw Roundhouse.StartFailure(
                    description: "the archive has gaps, so nothing was restored; add another "
                        + "node's directory, or repeat the command with --accept-gaps",
                    code: 74)
            }
            try RehearsalMark.set(isRehearsal, in: directory.path)
            try KeyEvidence.record(secrets, in: directory)
            return Backup.origin(configuration, after: try members(replay), flags: flags)
        }
        try Backup.install(
            history, in: directory, configuration, try members(replay), isRehearsal: isRehearsal,
            knowsRecipients: !replay.later.deliveries.hasGap && unsubscribes)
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

    /// Prints what the restore does, checks that this node can run it, and returns the key.
    private func review(_ replay: ArchiveReplay) throws -> Keyring {
        ArchiveReport(replay: replay, target: target, erases: erases, unsubscribes: unsubscribes)
            .show()
        let state = replay.restored.state.routing
        try BackupFile.check(state.level, of: replay.base.path, newest: configuration.newestLevel)
        _ = try members(replay)
        let evidence = KeyEvidence(replay)
        let (keyFile, adoptsKey) = (configuration.clusterKeyFile, flags.contains("adopt-key"))
        let secrets =
            adoptsKey
            ? try evidence.replacement(keyFile: keyFile)
            : try evidence.verifiedSecrets(keyFile: keyFile)
        print(isRehearsal ? Backup.rehearsalNotes : consequences)
        if adoptsKey, !evidence.proves(secrets) {
            KeyAdoption.report(evidence, secrets, keyFile: keyFile)
        }
        return secrets
    }

    private var consequences: String {
        """
        Restoring creates \(configuration.dataDirectory), with node \(configuration.node) as the \
        only member. Consequences:
          - All other changes after the restored entry are lost, including revoked access.
          - Nothing is known about the time after the archive ends. Erasures and unsubscribes of
            that time are forgotten, and messages that were sent in it can be sent again.
          - An erasure that found no customer left no entry, so repeat such requests.
          - Timers that were running fire again, with their webhook events.
          - New IDs start far above the lost ones, and every unfinished broadcast is held.
        \(Backup.productionNotes)
        """
    }
}
