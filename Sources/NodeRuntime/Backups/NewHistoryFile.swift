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
        identity: StoreIdentity, progress: BackupProgress
    ) throws {
        (self.directory, self.identity) = (directory, identity)
        do {
            let (store, name) = try Self.stage(source, in: directory, identity, progress)
            defer { store.close() }
            var state = try Self.load(store, from: name)
            var mark = store.applied
            var meta =
                Replica.Mark.Meta(mark.meta)
                ?? Replica.Mark.Meta(time: LogTime(milliseconds: 0), members: nil)
            var rows: [RowChange] = []
            for entry in entries {
                do {
                    rows += try state.applyOffline(entry, &meta)
                } catch {
                    throw Roundhouse.StartFailure(
                        description: "cannot apply entry \(entry.index) of \(directory.logPath) "
                            + "(\(error)); if a newer release wrote it, use that release",
                        code: Roundhouse.outdatedCode)
                }
                (mark.index, mark.term) = (entry.index, entry.term)
            }
            let wall = LogTime(milliseconds: Int64(Date().timeIntervalSince1970 * 1000))
            let index = NewHistory.index(after: Int64(mark.index.rawValue), at: wall)
            var routing = state.routing
            rows += routing.beginNewHistory(at: index, time: meta.time, wall: wall)
            (mark.index, mark.meta) = (LogIndex(UInt64(index)), meta.encoded)
            try store.write(rows, applied: mark)
            self.mark = mark
            heldBroadcasts = routing.unfinishedBroadcasts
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
        guard state.routing.level <= .newest else {
            let refusal = NewerLevel(file: source, level: state.routing.level, newest: .newest)
            throw Roundhouse.StartFailure(
                description: refusal.description, code: Roundhouse.outdatedCode)
        }
        try state.finishLoading(from: source)
        return state
    }
}
