import Base
import Foundation
import Raft
import Replica
import Routing
import Storage
import Wire

/// The state file from which `restore` and `recover` continue: a copy of a backup or of a
/// survivor's rows, moved to a log index that the lost history has not used. See `NewHistory`.
package struct NewHistoryFile {
    /// The rows from which the file starts.
    package enum Source {
        /// A backup or state file, all of whose rows must be intact.
        case file(String)
        /// A state file whose damage is kept. The rows that a node loads must still be intact.
        case damagedFile(String)
        /// No rows, because a complete log follows.
        case empty
    }

    /// What the audit log records about the command that begins the history.
    package struct Origin {
        private let act: AuditLine.Act
        private let members: (before: Configuration, after: Configuration)
        private let flags: [String]

        /// `flags` are the command's options, without their dashes.
        package init(
            _ act: AuditLine.Act, from before: Configuration, to after: Configuration,
            flags: Set<String> = []
        ) {
            (self.act, members) = (act, (before, after))
            self.flags = flags.subtracting(["force-new-cluster"]).sorted()
        }

        fileprivate func audit(in history: inout Continuation) {
            var (before, after) = (AuditFacts(), AuditFacts())
            after.add("restoredTo", Text(RFC3339.text(milliseconds: history.time.milliseconds)))
            after.add("commandOptions", Text(flags.map { "--\($0)" }.joined(separator: " ")))
            for id in Set(members.before.members + members.after.members).sorted() {
                before.add(Text("node \(id)"), members.before.auditText(of: id))
                after.add(Text("node \(id)"), members.after.auditText(of: id))
            }
            history.audit(act, from: before, to: after)
        }
    }

    /// Where the new log begins.
    package let mark: AppliedMark
    /// The broadcasts that wait for a manager's decision.
    package let heldBroadcasts: [Broadcast]
    private let directory: DataDirectory
    private let identity: StoreIdentity

    /// Makes the file beside a directory's data, which does not change yet. `entries` are the log
    /// entries that follow the rows of `source`; they count as committed.
    package init(
        from source: Source, followedBy entries: [Entry] = [], in directory: DataDirectory,
        identity: StoreIdentity, origin: Origin, progress: BackupProgress
    ) throws {
        try self.init(source, in: directory, identity, progress) { store, name in
            var replay = OfflineReplay(try Self.load(store, from: name), at: store.applied)
            var rows: [RowChange] = []
            for entry in entries {
                _ = try replay.apply(entry, from: directory.logPath)
                rows += replay.applied.rows
            }
            try store.write(rows, applied: replay.mark)
            let wall = LogTime(milliseconds: WallClock.now())
            let index = NewHistory.index(after: Int64(replay.index.rawValue), at: wall)
            let history = Continuation(
                replay.state.routing, at: index, time: replay.meta.time, wall: wall)
            return (history, origin)
        }
    }

    /// Makes the file from a backup and the log archive. `review` runs once the archive is read,
    /// and can refuse what was found there.
    package init(
        _ archive: ArchiveReplay, in directory: DataDirectory, identity: StoreIdentity,
        progress: BackupProgress, review: () throws -> (Continuation, Origin)
    ) throws {
        try self.init(.file(archive.base.path), in: directory, identity, progress) { store, _ in
            try archive.run(writingTo: store)
            return try review()
        }
    }

    /// `prepare` brings the staged rows to the point from which the new history continues.
    private init(
        _ source: Source, in directory: DataDirectory, _ identity: StoreIdentity,
        _ progress: BackupProgress,
        prepare: (StateStore, _ name: String) throws -> (Continuation, Origin)
    ) throws {
        (self.directory, self.identity) = (directory, identity)
        do {
            let (store, name) = try Self.stage(source, in: directory, identity, progress)
            defer { store.close() }
            let (prepared, origin) = try prepare(store, name)
            var history = prepared
            origin.audit(in: &history)
            let mark = history.mark(after: store.applied)
            try store.write(history.applied.rows, applied: mark)
            store.close()
            let previous = try Lineage(of: store.path).history
            try Lineage(history: max(previous + 1, UInt64(clamping: WallClock.now())), source: 0)
                .record(in: store.path)
            self.mark = mark
            heldBroadcasts = history.state.unfinishedBroadcasts
        } catch {
            removeFile(directory.incomingPath)
            throw error
        }
    }

    /// Replaces the directory's rows and empties its log, in one atomic step. The old state file
    /// must be closed.
    package func install(log: LogStore) throws(StorageError) {
        _ = try StateInstall.install(
            directory.incomingPath, mark: mark, into: directory, log: log, identity: identity)
    }

    /// Opens the source's rows at `incomingPath`. `name` stands for them in error messages.
    private static func stage(
        _ source: Source, in directory: DataDirectory, _ identity: StoreIdentity,
        _ progress: BackupProgress
    ) throws -> (store: StateStore, name: String) {
        func copy(_ path: String, isDamaged: Bool) throws -> StateStore {
            try StateBackup.stage(
                path, isDamaged: isDamaged, in: directory, identity: identity, progress: progress)
        }
        switch source {
        case .file(let path): return (try copy(path, isDamaged: false), path)
        case .damagedFile(let path): return (try copy(path, isDamaged: true), path)
        case .empty:
            removeFile(directory.incomingPath)
            let store = try StateStore.open(path: directory.incomingPath, identity: identity)
            return (store, directory.logPath)
        }
    }

    private static func load(_ store: StateStore, from source: String) throws -> ReplicatedState {
        var state = ReplicatedState()
        // The level is loaded first. The rows of a newer one may not decode.
        try store.load { table, major, minor, value in
            guard state.routing.level <= .newest else { return }
            try state.load(table: table, major: major, minor: minor, value: value)
        }
        try BackupFile.check(state.routing.level, of: source, newest: .newest)
        try state.finishLoading(from: source)
        return state
    }
}

extension OfflineReplay {
    /// Applies an entry of this file, or throws the error for an operator.
    mutating func apply(_ entry: Entry, from file: String) throws -> (
        command: Command, outcome: Outcome
    )? {
        do {
            return try apply(entry)
        } catch {
            throw Roundhouse.StartFailure(
                description: "cannot apply entry \(entry.index) of \(file) (\(error)); if a newer "
                    + "release wrote it, use that release",
                code: Roundhouse.outdatedCode)
        }
    }
}
