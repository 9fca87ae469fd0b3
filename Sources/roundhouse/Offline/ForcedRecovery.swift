import APIModels
import Base
import Crypto
import Foundation
import NodeRuntime
import Raft
import Replica
import Routing
import Storage

/// `roundhouse recover`: makes the node of one data directory the only member of its cluster, after
/// a majority is gone for good. Never automatic: it gives up what only the others knew.
public enum ForcedRecovery {
    /// Tells what is there and what may be lost; with `isForced` it does it. Gives the exit code: 0
    /// done, 75 when it was only told. Throws when the files can't be trusted or a node runs.
    public static func run(_ configuration: NodeConfiguration, isForced: Bool) throws -> Int32 {
        do {
            return try recover(configuration, isForced: isForced)
        } catch let error as StorageError {
            throw Roundhouse.StartFailure(description: error.description, code: 74)
        }
    }

    private static func recover(
        _ configuration: NodeConfiguration, isForced: Bool
    ) throws -> Int32 {
        guard FileManager.default.fileExists(atPath: configuration.dataDirectory + "/log.db") else {
            throw Roundhouse.StartFailure(
                description: "\(configuration.dataDirectory) contains no node data; run recover on "
                    + "the data directory of a surviving node",
                code: 74)
        }
        // Locks the directory: a node that runs has it, and this ends here.
        let directory = try DataDirectory.open(configuration.dataDirectory)
        let found = try Stores.find(directory, configuration)
        defer { found.close() }
        let id = configuration.node
        let members = try newestMembers(found, configuration)
        guard members.contains(id) else {
            throw Roundhouse.StartFailure(
                description: "node \(id) is not a member according to its own log, so it cannot be "
                    + "recovered",
                code: 74)
        }
        report(found, members, id)
        if found.stored.directories?.pending != nil {
            print(
                "Warning: this data directory is new or an older copy, and has not caught up. "
                    + "Prefer any other survivor.")
        }
        let (source, entries) = try chooseSource(found)
        guard isForced else {
            print(
                "Nothing was changed. If the other nodes are permanently lost and no other "
                    + "survivor has a newer last entry, repeat the command with "
                    + "--force-new-cluster.")
            return 75
        }
        let sole = SoleMember(configuration, after: members)
        let alone = sole.configuration
        let term = found.stored.hardState.term.next
        let index = found.stored.last.index.next
        let membership = Entry(
            index: index, term: term, kind: .configuration, payload: alone.encoded)
        umask(0o077)
        let history = try NewHistoryFile(
            from: source, followedBy: entries + [membership], in: directory,
            identity: Stores.identity(configuration),
            origin: .init(.recoveredCluster, from: members, to: alone), progress: BackupProgress())
        // The membership comes first, so that no crash leaves the new history in the old cluster.
        try found.log.write([
            Persist(
                id: 1, hardState: HardState(term: term, votedFor: nil),
                entries: [membership],
                directories: Directories(
                    only: .init(
                        node: id, directory: SecureRandom.uint64(),
                        position: LogPosition(index: index, term: term))))
        ])
        found.state.close()
        try history.install(log: found.log)
        print(
            """
            Done: node \(id) is the only member, as of entry \(history.mark.index) of term \(term).
            \(sole.nextSteps)
            """)
        NewHistoryNotes.report(held: history.heldBroadcasts)
        return 0
    }

    /// The rows to continue from, and the log entries that follow them. Warns about damaged rows.
    private static func chooseSource(
        _ found: Stores.Found
    ) throws -> (NewHistoryFile.Source, [Entry]) {
        let unapplied = found.stored.tail.filter { $0.index > found.state.applied.index }
        do throws(StorageError) {
            try found.state.verify()
            return (.file(found.state.path), unapplied)
        } catch {
            guard error.isDamage else { throw error }
            print("Warning: the state file is damaged (\(error.description)).")
        }
        if found.stored.base.index == .zero {
            print("The log is complete, so recovery rebuilds the file from it.")
            let entries = try found.log.read(
                from: found.stored.base.index.next, through: found.stored.last.index,
                maxBytes: .max)
            return (.empty, entries)
        }
        print(
            """
            The log has been compacted, so recovery keeps the damage, or fails if the node needs
            those rows to start. Prefer another survivor with the same last entry. Otherwise repair
            this node afterwards, as docs/operating/disks.md describes for a single node. Until
            then it cannot make a backup, and no other node can join it.
            """)
        return (.damagedFile(found.state.path), unapplied)
    }

    /// Who takes part, as far as this directory knows. The founders are in no entry, and
    /// state.db may have lost its first write.
    private static func newestMembers(
        _ found: Stores.Found, _ settings: NodeConfiguration
    ) throws -> Configuration {
        try found.stored.configuration?.configuration
            ?? Replica.Mark.Meta(found.state.applied.meta)?.members?.configuration
            ?? FoundingMembers.configuration(of: settings, isPinned: true)
    }

    private static func report(_ found: Stores.Found, _ members: Configuration, _ id: NodeID) {
        let applied = found.state.applied
        let time = Replica.Mark.Meta(applied.meta)?.time ?? LogTime(milliseconds: 0)
        let others = members.members.filter { $0 != id }.map { "\($0)" }
            .joined(separator: ", ")
        print(
            """
            Node \(id) in \(found.directory.path)
              members in its log:  \(members.members.map { "\($0)" }.joined(separator: " "))
              last entry:          \(found.stored.last.index) of term \(found.stored.last.term)
              applied index:       \(applied.index), log time \(time.text)

            Recovery makes this node the only member. Consequences:
              - Every change after this node's last entry is lost, even if it was acknowledged.
                Telegram resends only the updates that were not acknowledged.
              - Entries at the end of this log that were never acknowledged become committed.
              - Messages that a lost leader was sending become `uncertain`.
            \(NewHistoryNotes.consequences)
              - The other nodes (\(others.isEmpty ? "none" : others)) must never start again with
                their old files. That would create two clusters with the same identity
                (split brain).
            """)
    }
}
