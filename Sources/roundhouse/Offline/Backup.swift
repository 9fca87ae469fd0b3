import APIModels
import AdminCLI
import Base
import Foundation
import NodeRuntime
import Raft
import Replica
import Storage
import Wire

/// `roundhouse backup` and `restore`: a copy of what a node has applied, in one file, and a data
/// directory made out of it. Both work on files; no node is asked, and one that runs goes on.
public enum Backup {
    /// The end of the name of the file with a copy's hash, as sha256sum writes and checks it.
    static let hashEnd = ".sha256"

    /// Copies the rows of the node of this configuration; gives the exit code.
    public static func make(
        _ configuration: NodeConfiguration, to file: String, asJSON: Bool
    ) throws(Roundhouse.StartFailure) -> Int32 {
        try reporting {
            umask(0o077)
            let folder = URL(fileURLWithPath: file).deletingLastPathComponent().path
            guard FileManager.default.isWritableFile(atPath: folder) else {
                throw unwritable(file, "\(folder) does not exist or is not writable")
            }
            let mark = try StateBackup.make(
                of: configuration.dataDirectory, to: file,
                keyFingerprint: KeyEvidence.fingerprint(inDirectory: configuration.dataDirectory))
            let copy = try SnapshotFile.open(file)
            let hash = Hex.string(try copy.hash())
            let name = file.split(separator: "/").last.map(String.init) ?? file
            do {
                try Data("\(hash)  \(name)\n".utf8).write(
                    to: URL(fileURLWithPath: file + hashEnd), options: .atomic)
            } catch {
                throw unwritable(file + hashEnd, "\(error)")
            }
            let time = Replica.Mark.Meta(mark.meta)?.time.text ?? "not known"
            let bytes = try copy.size()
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

    /// Tells what a copy has and what its restoration loses; with `isForced` it makes the data
    /// directory of this configuration out of it. Gives the exit code: 0 done, 75 when it was only
    /// told. Another cluster key than the backup's is refused unless `adoptsKey` is set.
    public static func restore(
        _ file: String, _ configuration: NodeConfiguration, isForced: Bool,
        adoptsKey: Bool = false
    ) throws(Roundhouse.StartFailure) -> Int32 {
        try reporting {
            let isHashed = try compareHash(of: file)
            let mark = try StateBackup.examine(file)
            guard let meta = Replica.Mark.Meta(mark.meta), let members = meta.members else {
                throw Roundhouse.StartFailure(
                    description: "\(file) does not contain the cluster's membership", code: 74)
            }
            try refuseData(configuration.dataDirectory)
            let id = configuration.node
            let highest = members.configuration.highestUsed
            guard members.configuration.contains(id) || id > highest else {
                throw Roundhouse.StartFailure(
                    description: "node \(id) was removed from this cluster; use the ID of a "
                        + "member, or an ID above \(highest)",
                    code: 78)
            }
            let (evidence, keyFile) = (try KeyEvidence(backup: file), configuration.clusterKeyFile)
            let secrets =
                adoptsKey
                ? try evidence.replacement(keyFile: keyFile)
                : try evidence.verifiedSecrets(keyFile: keyFile)
            report(file, configuration, mark, meta, isHashed: isHashed)
            if adoptsKey, !evidence.proves(secrets) {
                KeyAdoption.report(evidence, secrets, keyFile: keyFile)
            }
            guard isForced else {
                print(
                    "Nothing was changed. To restore, make sure that no node of the old cluster "
                        + "will ever run again, then repeat the command with --force-new-cluster.")
                return 75
            }
            try install(file, configuration, members.configuration, secrets)
            return 0
        }
    }

    private static func unwritable(_ file: String, _ why: String) -> Roundhouse.StartFailure {
        Roundhouse.StartFailure(description: "cannot write \(file): \(why)", code: 73)
    }

    private static func install(
        _ file: String, _ configuration: NodeConfiguration, _ members: Configuration,
        _ secrets: Keyring
    ) throws {
        umask(0o077)
        let id = configuration.node
        let directory = try DataDirectory.open(configuration.dataDirectory)
        try KeyEvidence.record(secrets, in: directory)
        let (log, mark) = try StateBackup.restore(
            file, into: directory, identity: Stores.identity(configuration),
            decodeConfiguration: Replica.decodeConfiguration)
        defer { log.close() }
        let own = configuration.members[id] ?? configuration.peerListen
        let address = own.map { Configuration.Address(id: id, bytes: Array("\($0)".utf8)) }
        let alone = Configuration(
            voters: [id], addresses: address.map { [$0] } ?? [],
            highestUsed: max(members.highestUsed, id))
        let (term, index) = (mark.term.next, mark.index.next)
        try log.write([
            Persist(
                id: 1, hardState: HardState(term: term, votedFor: nil),
                entries: [
                    Entry(index: index, term: term, kind: .configuration, payload: alone.encoded)
                ])
        ])
        print(
            """
            Done: restored the backup into \(configuration.dataDirectory).
            Node \(id) is the only member, as of entry \(index) of term \(term).
            Start this node, then join the others as new nodes, with empty data directories and
            IDs above \(alone.highestUsed).
            """)
    }

    /// Compares a copy with the hash beside it; false when there is none.
    private static func compareHash(of file: String) throws -> Bool {
        guard let data = FileManager.default.contents(atPath: file + hashEnd) else { return false }
        let told = String(decoding: data, as: UTF8.self).prefix { !$0.isWhitespace }
        let hash = Hex.string(try SnapshotFile.open(file).hash())
        guard hash == told else {
            throw Roundhouse.StartFailure(
                description: "checksum mismatch: the SHA-256 of \(file) is \(hash), but "
                    + "\(file)\(hashEnd) contains \(told)",
                code: 74)
        }
        return true
    }

    private static func refuseData(_ path: String) throws {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        if let found = names.sorted().first(where: { $0.contains(".db") }) {
            throw Roundhouse.StartFailure(
                description: "\(path) already contains \(found); restore needs an empty data "
                    + "directory, so move the old one aside and keep it",
                code: 74)
        }
    }

    private static func report(
        _ file: String, _ configuration: NodeConfiguration, _ mark: AppliedMark,
        _ meta: Replica.Mark.Meta, isHashed: Bool
    ) {
        let members = meta.members?.configuration.members.map { "\($0)" } ?? []
        print(
            """
            \(file)
              applied index:       \(mark.index) of term \(mark.term), log time \(meta.time.text)
              members at backup:   \(members.joined(separator: " "))
              SHA-256:             \(isHashed ? "verified" : "not verified (no checksum file)")

            Restoring creates \(configuration.dataDirectory) from this backup, with
            node \(configuration.node) as the only member. Consequences:
              - Everything after that log time is lost: sessions, messages, settings and sign-ins.
                Telegram does not resend updates that were already acknowledged.
              - Clicks that were redirected but not yet in the log are lost.
              - Messages that were queued at backup time are sent, even if they have been sent
                since, so customers may receive them twice. Messages that were being sent become
                `uncertain`.
              - No node of the old cluster may ever start again with its old files. That would
                create two clusters with the same identity (split brain).
            """)
    }

    private static func reporting(
        _ body: () throws -> Int32
    ) throws(Roundhouse.StartFailure) -> Int32 {
        do {
            return try body()
        } catch let failure as Roundhouse.StartFailure {
            throw failure
        } catch let error as ConfigurationError {
            throw Roundhouse.StartFailure(description: error.description, code: 78)
        } catch let error as StorageError {
            throw Roundhouse.StartFailure(
                description: error.description, code: error.kind == .full ? 73 : 74)
        } catch {
            throw Roundhouse.StartFailure(description: "\(error)", code: 70)
        }
    }
}
