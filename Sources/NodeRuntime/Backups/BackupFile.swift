import Base
import Crypto
import Foundation
import Raft
import Replica
import Routing
import Storage
import Wire

/// A backup and the checksum file beside it. Every call is slow, so none is for the loop's thread.
package enum BackupFile {
    /// Appended to a backup's name for its checksum file, which `sha256sum -c` can check.
    package static let checksumEnd = ".sha256"
    private static let hashStep = 1 << 20

    /// Backs up a data directory. The file gets its name only when it is verified and has its
    /// checksum file.
    package static func make(
        of directory: String, to file: String, _ progress: BackupProgress
    ) throws(StorageError) -> (mark: AppliedMark, sha256: String) {
        var sha256 = ""
        let mark = try StateBackup.make(
            of: directory, to: file,
            keyFingerprint: KeyEvidence.fingerprint(inDirectory: directory), progress: progress
        ) { (partial) throws(StorageError) in
            guard Replica.Mark.Meta(try StateBackup.examine(partial).meta)?.members != nil else {
                throw StorageError(
                    .inputOutput, file: directory,
                    "has nothing to back up, because its node has not stored the cluster's "
                        + "membership yet; wait until the node is ready, or back up another node")
            }
            let history = try Lineage(of: partial).history
            try Lineage(history: history, source: ArchiveSource.read(in: directory)).record(
                in: partial)
            sha256 = try hash(partial, progress)
            let name = URL(fileURLWithPath: file).lastPathComponent
            do throws(ConfigurationError) {
                try DurableFile.write("\(sha256)  \(name)\n", to: file + checksumEnd)
            } catch {
                throw systemError(error.file, "writing")
            }
        }
        return (mark, sha256)
    }

    /// Compares a backup with its checksum file; false if there is none.
    package static func compareChecksum(
        of file: String, _ progress: BackupProgress
    ) throws(StorageError) -> Bool {
        guard access(file + checksumEnd, F_OK) == 0 else { return false }
        guard let data = FileManager.default.contents(atPath: file + checksumEnd) else {
            throw StorageError(.inputOutput, file: file + checksumEnd, "cannot be read")
        }
        let recorded = String(decoding: data, as: UTF8.self).prefix { !$0.isWhitespace }
        let actual = try hash(file, progress)
        guard actual == recorded else {
            throw StorageError(
                .corrupt, file: file,
                "checksum mismatch: its SHA-256 is \(actual), but \(file)\(checksumEnd) contains "
                    + recorded)
        }
        return true
    }

    /// Loads the rows into memory as a starting node does.
    package static func load(
        _ file: String, newestLevel: FeatureLevel, _ progress: BackupProgress
    ) throws -> ReplicatedState {
        let tables = RowTable.allCases.filter(\.isLoadedAtStart)
        var state = try loadRows(of: tables, in: file, newestLevel: newestLevel, progress)
        try state.finishLoading(from: file)
        return state
    }

    /// Throws if the feature level is above `newestLevel`. Reads only the table that has the level.
    package static func checkLevel(
        of file: String, newestLevel: FeatureLevel, _ progress: BackupProgress
    ) throws {
        _ = try loadRows(of: [.scalar], in: file, newestLevel: newestLevel, progress)
    }

    /// Throws if a file's feature level is above `newest`.
    package static func check(_ level: FeatureLevel, of file: String, newest: FeatureLevel) throws {
        guard level > newest else { return }
        throw Roundhouse.StartFailure(
            description: NewerLevel(file: file, level: level, newest: newest).description,
            code: Roundhouse.outdatedCode)
    }

    private static func loadRows(
        of tables: [RowTable], in file: String, newestLevel: FeatureLevel,
        _ progress: BackupProgress
    ) throws -> ReplicatedState {
        var state = ReplicatedState()
        for (place, table) in tables.enumerated() {
            try progress.step("Loading the state", Int64(place), of: Int64(tables.count))
            var problem: String?
            try DirectoryInspection.visitRows(of: [table], in: file) { _, major, minor, value in
                guard problem == nil else { return }
                do {
                    try state.load(table: table, major: major, minor: minor, value: value)
                } catch {
                    problem = "table \(table), row (\(major), \(minor)): \(error)"
                }
            }
            try check(state.routing.level, of: file, newest: newestLevel)
            if let problem { throw StorageError(.corrupt, file: file, problem) }
        }
        return state
    }

    private static func hash(
        _ path: String, _ progress: BackupProgress
    ) throws(StorageError) -> String {
        let file = try SnapshotFile.open(path)
        let (size, stream) = (try file.size(), SHA256Stream())
        for offset in stride(from: 0, to: size, by: hashStep) {
            try progress.step("Computing the checksum", Int64(offset), of: Int64(size))
            try file.read(at: offset, count: hashStep).withUnsafeBytes { stream.add($0) }
        }
        return Hex.string(stream.finish())
    }
}
