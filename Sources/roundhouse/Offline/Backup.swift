import APIModels
import AdminCLI
import Base
import Foundation
import NodeRuntime
import Raft
import Replica
import Routing
import Storage
import Wire

/// `roundhouse backup`, `backup verify` and `restore`. They work on files: no node is asked, and
/// one that runs goes on.
public enum Backup {
    /// Copies the rows of the node of this configuration; gives the exit code, which is 0 only if
    /// `verify` accepts the copy.
    public static func make(
        _ configuration: NodeConfiguration, to file: String, asJSON: Bool
    ) throws -> Int32 {
        try reporting {
            umask(0o077)
            guard !file.isEmpty, !file.hasSuffix("/") else {
                throw unwritable("\"\(file)\"", "--to needs the name of a file")
            }
            let folder = URL(fileURLWithPath: file).deletingLastPathComponent().path
            guard FileManager.default.isWritableFile(atPath: folder) else {
                throw unwritable(file, "\(folder) does not exist or is not writable")
            }
            awaitRows(in: configuration.dataDirectory)
            let (mark, hash) = try showingProgress {
                try BackupFile.make(of: configuration.dataDirectory, to: file, $0)
            }
            let found: Contents
            do {
                found = try inspect(file, newestLevel: configuration.newestLevel)
            } catch {
                unlink(file)
                unlink(file + BackupFile.checksumEnd)
                throw error
            }
            do {
                _ = try check(file, of: found.identity, against: configuration)
            } catch {
                // The copy is sound, and `restore --adopt-key` needs one after a key was lost.
                Terminal.complain("warning: this configuration cannot restore the backup: \(error)")
            }
            if RehearsalMark.exists(in: configuration.dataDirectory) {
                Terminal.complain("warning: this is a backup of a rehearsal, not of production")
            }
            let time = found.meta.time.text
            let bytes = try SnapshotFile.open(file).size()
            AdminOutput(isJSON: asJSON).show([
                "file": .text(Text(file)), "bytes": .int(Int64(clamping: bytes)),
                "sha256": .text(Text(hash)), "cluster": .text(configuration.cluster),
                "node": .int(Int64(clamping: configuration.node.rawValue)),
                "index": .int(Int64(clamping: mark.index.rawValue)),
                "term": .int(Int64(clamping: mark.term.rawValue)), "logTime": .text(Text(time)),
            ])
            return 0
        }
    }

    /// Checks that a backup can be restored and that a node can start from it, and changes no file.
    /// With a configuration, also checks the cluster name and key. Gives the exit code.
    static func verify(
        _ file: String, _ configuration: NodeConfiguration?, asJSON: Bool
    ) throws -> Int32 {
        try reporting {
            guard access(file, R_OK) == 0 else {
                throw Roundhouse.StartFailure(
                    description: "cannot read \(file): \(String(cString: strerror(errno)))",
                    code: EX_NOINPUT)
            }
            let (identity, mark, meta, level, isHashed) = try inspect(
                file, newestLevel: configuration?.newestLevel ?? .newest)
            let isKeyProven = try configuration.map { try check(file, of: identity, against: $0) }
            AdminOutput(isJSON: asJSON).show([
                "file": .text(Text(file)), "valid": true,
                "bytes": .int(Int64(clamping: try SnapshotFile.open(file).size())),
                "cluster": .text(identity.cluster),
                "node": .int(Int64(clamping: identity.node.rawValue)),
                "index": .int(Int64(clamping: mark.index.rawValue)),
                "term": .int(Int64(clamping: mark.term.rawValue)),
                "logTime": .text(Text(meta.time.text)), "level": .int(Int64(level.rawValue)),
                "checksumFile": isHashed ? "matches" : "missing",
                "clusterKey": isKeyProven.map { $0 ? "matches" : "unknown" } ?? "not checked",
            ])
            return 0
        }
    }

    /// A running node writes state.db a moment after its log. Waits up to two seconds for that, so
    /// that the backup includes what was just done, such as a key rotation.
    private static func awaitRows(in directory: String) {
        let files = DirectoryInspection(directory)
        guard DataDirectory.isLocked(directory), let last = files.lastIndex else { return }
        for _ in 0..<40 {
            if files.applied?.index ?? .zero >= last { return }
            usleep(50_000)
        }
    }

    private typealias Contents = (
        identity: StoreIdentity, mark: AppliedMark, meta: Replica.Mark.Meta, level: FeatureLevel,
        isHashed: Bool
    )

    /// Throws unless a node can start from this backup.
    private static func inspect(_ file: String, newestLevel: FeatureLevel) throws -> Contents {
        let (isHashed, found, level) = try showingProgress {
            (
                try BackupFile.compareChecksum(of: file, $0), try StateBackup.verify(file, $0),
                try BackupFile.load(file, newestLevel: newestLevel, $0).routing.level
            )
        }
        guard let meta = Replica.Mark.Meta(found.mark.meta), meta.members != nil else {
            throw withoutMembers(file)
        }
        return (found.identity, found.mark, meta, level, isHashed)
    }

    /// Throws for another cluster's name or key. False if the backup cannot prove the key right.
    private static func check(
        _ file: String, of identity: StoreIdentity, against configuration: NodeConfiguration
    ) throws -> Bool {
        guard identity.cluster == configuration.cluster else {
            throw StorageError(
                .foreign, file: file,
                "is a backup of the cluster \(identity.cluster), not \(configuration.cluster)")
        }
        let evidence = try KeyEvidence(backup: file)
        return evidence.proves(try evidence.verifiedSecrets(keyFile: configuration.clusterKeyFile))
    }

    /// Restores a backup that no archive continues; see `ArchiveRestore` for the others.
    ///
    /// Tells what a copy has and what its restoration loses; with `isForced` it makes the data
    /// directory of this configuration out of it. Gives the exit code: 0 done, 75 when it was only
    /// told. Another cluster key than the backup's is refused unless `adoptsKey` is set. A
    /// rehearsal endangers nothing, and so needs no `isForced`.
    public static func restore(
        _ file: String, _ configuration: NodeConfiguration, isForced: Bool,
        adoptsKey: Bool = false, isRehearsal: Bool = false
    ) throws -> Int32 {
        try reporting {
            let isHashed = try showingProgress { try BackupFile.compareChecksum(of: file, $0) }
            let mark = try StateBackup.examine(file)
            try showingProgress {
                try BackupFile.checkLevel(of: file, newestLevel: configuration.newestLevel, $0)
            }
            guard let meta = Replica.Mark.Meta(mark.meta), let members = meta.members else {
                throw withoutMembers(file)
            }
            try refuseData(configuration.dataDirectory)
            try refuseRemoved(configuration.node, from: members.configuration)
            let (evidence, keyFile) = (try KeyEvidence(backup: file), configuration.clusterKeyFile)
            let secrets =
                adoptsKey
                ? try evidence.replacement(keyFile: keyFile)
                : try evidence.verifiedSecrets(keyFile: keyFile)
            describe(file, mark, meta, isHashed: isHashed)
            if isRehearsal { print(rehearsalNotes) } else { reportConsequences(configuration) }
            if adoptsKey, !evidence.proves(secrets) {
                KeyAdoption.report(evidence, secrets, keyFile: keyFile)
            }
            print(withoutArchiveNote)
            guard isForced || isRehearsal else {
                print(dryRunNote)
                return 75
            }
            umask(0o077)
            let directory = try DataDirectory.open(configuration.dataDirectory)
            try RehearsalMark.set(isRehearsal, in: directory.path)
            try KeyEvidence.record(secrets, in: directory)
            let identity = Stores.identity(configuration)
            let flags = ["adopt-key": adoptsKey, "rehearsal": isRehearsal].filter { $0.value }.keys
            let origin = Self.origin(configuration, after: members.configuration, flags: Set(flags))
            let history = try showingProgress {
                try NewHistoryFile(
                    from: .file(file), in: directory, identity: identity, origin: origin,
                    progress: $0)
            }
            try install(
                history, in: directory, configuration, members.configuration,
                isRehearsal: isRehearsal)
            return 0
        }
    }

    private static func showingProgress<Value>(
        _ body: (BackupProgress) throws -> Value
    ) rethrows -> Value {
        let line = ProgressLine()
        defer { line.clear() }
        return try body(BackupProgress(report: { line.show($0, $1, of: $2) }))
    }

    static func withoutMembers(_ file: String) -> Roundhouse.StartFailure {
        Roundhouse.StartFailure(
            description: "\(file) does not contain the cluster's membership", code: 74)
    }

    private static func unwritable(_ file: String, _ why: String) -> Roundhouse.StartFailure {
        Roundhouse.StartFailure(description: "cannot write \(file): \(why)", code: 73)
    }

    /// What the audit log records about a restore. The directory must have its `RehearsalMark`.
    static func origin(
        _ configuration: NodeConfiguration, after members: Configuration, flags: Set<String>
    ) -> NewHistoryFile.Origin {
        let alone = SoleMember(configuration, after: members).configuration
        return .init(.restoredCluster, from: members, to: alone, flags: flags)
    }

    /// Makes the directory that of a cluster with this node as its only member.
    static func install(
        _ history: NewHistoryFile, in directory: DataDirectory, _ configuration: NodeConfiguration,
        _ members: Configuration, isRehearsal: Bool, knowsRecipients: Bool = false
    ) throws {
        let (id, identity) = (configuration.node, Stores.identity(configuration))
        let (log, _) = try LogStore.open(
            path: directory.logPath, identity: identity,
            decodeConfiguration: Configuration.init(encoded:))
        defer { log.close() }
        try history.install(log: log)
        let sole = SoleMember(configuration, after: members)
        let alone = sole.configuration
        let purpose = isRehearsal ? " as a rehearsal" : ""
        let (term, index) = (history.mark.term.next, history.mark.index.next)
        let entries = [
            Entry(index: index, term: term, kind: .configuration, payload: alone.encoded)
        ]
        try log.write([
            Persist(id: 1, hardState: HardState(term: term, votedFor: nil), entries: entries)
        ])
        print(
            """
            Done: restored the backup into \(configuration.dataDirectory)\(purpose).
            Node \(id) is the only member, as of entry \(index) of term \(term).
            \(isRehearsal ? sole.rehearsalSteps : sole.nextSteps)
            """)
        NewHistoryNotes.report(held: history.heldBroadcasts, knowsRecipients: knowsRecipients)
    }

    static func refuseRemoved(_ id: NodeID, from members: Configuration) throws {
        let highest = members.highestUsed
        guard members.contains(id) || id > highest else {
            throw Roundhouse.StartFailure(
                description: "node \(id) was removed from this cluster; use the ID of a "
                    + "member, or an ID above \(highest)",
                code: 78)
        }
    }

    static func refuseData(_ path: String) throws {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        if let found = names.sorted().first(where: { $0.contains(".db") }) {
            throw Roundhouse.StartFailure(
                description: "\(path) already contains \(found); restore needs an empty data "
                    + "directory, so move the old one aside and keep it",
                code: 74)
        }
    }

    private static func describe(
        _ file: String, _ mark: AppliedMark, _ meta: Replica.Mark.Meta, isHashed: Bool
    ) {
        let members = meta.members?.configuration.members.map { "\($0)" } ?? []
        print(
            """
            \(file)
              applied index:       \(mark.index) of term \(mark.term), log time \(meta.time.text)
              members at backup:   \(members.joined(separator: " "))
              SHA-256:             \(isHashed ? "verified" : "not verified (no checksum file)")

            """)
    }

    static let dryRunNote =
        "Nothing was changed. To restore, make sure that no node of the old cluster will ever run "
        + "again, then repeat the command with --force-new-cluster."

    private static let withoutArchiveNote = """
        Warning: no log archive continues this backup, either beside it or in backup.directory.
        Any later erasures, unsubscribes, blocks and revoked access are therefore undone. If you
        have the archive, put its folder beside the backup.
        """

    static let productionNotes = """
          - No node of the old cluster may ever start again with its old files. That would
            create two clusters with the same identity (split brain).

        Warning: the restored cluster acts as production as soon as it starts. It takes over
        the bots' webhooks, polls their updates, and repeats webhook events and conversions.
        To test a backup while the original cluster runs, use --rehearsal instead.
        """

    static let rehearsalNotes = """
        This is a rehearsal. The restored cluster contacts neither Telegram, nor any other outside
        service, nor the original nodes, and it makes no scheduled backups. The original cluster
        can keep running. A rehearsal cannot become a production cluster; delete its data
        directory when you are done, because it contains customers' data.

        """

    private static func reportConsequences(_ configuration: NodeConfiguration) {
        print(
            """
            Restoring creates \(configuration.dataDirectory) from this backup, with
            node \(configuration.node) as the only member. Consequences:
              - Everything after that log time is lost: sessions, messages, settings and sign-ins.
                Telegram does not resend updates that were already acknowledged.
              - Clicks that were redirected but not yet in the log are lost.
              - Messages that were queued at backup time are sent, even if they have been sent
                since, so customers may receive them twice. Messages that were being sent become
                `uncertain`.
            \(NewHistoryNotes.consequences)
            \(productionNotes)
            """)
    }

    static func reporting(_ body: () throws -> Int32) throws -> Int32 {
        do {
            return try body()
        } catch let error as StorageError {
            throw Roundhouse.StartFailure(
                description: error.description, code: error.kind == .full ? 73 : 74)
        }
    }
}
