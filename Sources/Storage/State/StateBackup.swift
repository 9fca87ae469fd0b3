import Glibc
import Raft

/// Copies of the applied rows for keeping, made beside a node that may be running: only readers'
/// connections are opened, in one transaction, so a busy node neither stops nor is held up, and the
/// copy is what it held at one moment.
public enum StateBackup {
    /// Pages copied between two reports of progress: 1 MiB.
    private static let stepPages = 256

    /// Copies the rows of a data directory into a file that is not there yet, reads the copy
    /// through and compares it with its sums, and makes it durable. Gives up to where it goes.
    /// The copy records `keyFingerprint`, the fingerprint of the directory's cluster key.
    /// `finish` sees the complete copy before it gets its name.
    public static func make(
        of directory: String, to path: String, keyFingerprint: [UInt8]?, progress: BackupProgress,
        finish: (_ partial: String) throws(StorageError) -> Void
    ) throws(StorageError) -> AppliedMark {
        guard access(path, F_OK) != 0 else {
            throw StorageError(.inputOutput, file: path, "already exists; nothing was changed")
        }
        let partial = path + ".partial"
        removeFile(partial)
        do throws(StorageError) {
            try copy(stateFile(of: directory), to: partial, progress)
            try record(keyFingerprint, in: partial)
            try StateInstall.verify(partial, progress: progress)
            let mark = try examine(partial)
            try syncFile(partial)
            try finish(partial)
            try renameFile(partial, path)
            try syncDirectory(of: path)
            return mark
        } catch {
            removeFile(partial)
            throw error
        }
    }

    /// Up to where a copy goes.
    public static func examine(_ path: String) throws(StorageError) -> AppliedMark {
        let database = try Database(path: path, role: .reader(.state))
        defer { database.close() }
        return try StateFile.mark(in: database)
    }

    /// Whose copy it is and up to where it goes, without changing any file.
    public static func describe(_ path: String) throws(StorageError) -> (
        identity: StoreIdentity, mark: AppliedMark
    ) {
        let database = try Database(path: path, role: .inspector)
        defer { database.close() }
        return (try database.claimedIdentity(), try StateFile.mark(in: database))
    }

    /// Checks a copy's structure and every row, without changing any file. Returns whose copy it
    /// is and up to where it goes.
    public static func verify(
        _ path: String, _ progress: BackupProgress
    ) throws(StorageError) -> (identity: StoreIdentity, mark: AppliedMark) {
        let database = try Database(path: path, role: .inspector)
        defer { database.close() }
        try database.execute("BEGIN")
        try progress.step("Checking the file's structure")
        let check = try database.bytes(from: "PRAGMA integrity_check(1)") ?? []
        let result = String(decoding: check, as: UTF8.self)
        guard result == "ok" else {
            let line = result.split(separator: "\n").last ?? ""
            throw StorageError(.corrupt, file: path, "integrity check failed: \(line)")
        }
        guard try database.hasTable("identity") else {
            throw StorageError(.unknownFormat, file: path, "is not a Roundhouse backup")
        }
        let identity = try database.claimedIdentity()
        try database.compareIdentity(.state, identity)
        try StateInstall.verifyRows(of: database, progress)
        return (identity, try StateFile.mark(in: database))
    }

    /// The fingerprint of the cluster key that a copy records; nil in copies of release 0.1.0.
    public static func keyFingerprint(of path: String) throws(StorageError) -> [UInt8]? {
        let database = try Database(path: path, role: .inspector)
        defer { database.close() }
        return try database.bytes(from: "SELECT body FROM identity WHERE id = 2")
    }

    private static func record(_ keyFingerprint: [UInt8]?, in path: String) throws(StorageError) {
        let database = try Database(path: path, role: .plain(.state))
        defer { database.close() }
        // A state file that was restored still has the row of its backup.
        try database.execute("DELETE FROM identity WHERE id = 2")
        guard let keyFingerprint else { return }
        try database.prepare("INSERT INTO identity VALUES(2, ?)").run(1, keyFingerprint)
    }

    /// Copies a backup or a state file to the directory's `incomingPath`, verifies the copy and
    /// opens it as this node's. `StateInstall` can install it once it is closed. A file that
    /// `isDamaged` is not verified; the copy keeps its sums, so the damage stays detectable.
    public static func stage(
        _ path: String, isDamaged: Bool, in directory: DataDirectory, identity: StoreIdentity,
        progress: BackupProgress
    ) throws(StorageError) -> StateStore {
        let incoming = directory.incomingPath
        removeFile(incoming)
        try copy(path, to: incoming, progress)
        if !isDamaged { try StateInstall.verify(incoming, progress: progress) }
        try StateInstall.adopt(
            incoming, mark: try examine(path), identity: identity, options: .state)
        return try StateStore.open(path: incoming, identity: identity)
    }

    /// The state file in force, by log.db's mark.
    private static func stateFile(of directory: String) throws(StorageError) -> String {
        let path = directory + "/log.db"
        guard access(path, F_OK) == 0 else {
            throw StorageError(.inputOutput, file: directory, "contains no node data")
        }
        let database = try Database(path: path, role: .reader(.log))
        defer { database.close() }
        return directory + "/" + (try LogFile.mark(in: database).state?.file ?? "state.db")
    }

    private static func copy(
        _ from: String, to path: String, _ progress: BackupProgress
    ) throws(StorageError) {
        try progress.step("Copying")
        let database = try Database(path: from, role: .reader(.state))
        defer { database.close() }
        // One read transaction spans all steps; otherwise every write would restart the copy.
        try database.execute("BEGIN; SELECT count(*) FROM sqlite_schema")
        let copy = try DatabaseCopy(of: database, to: path, .state)
        defer { copy.close() }
        while try !copy.step(pages: stepPages) {
            try progress.step("Copying", copy.pages.copied, of: copy.pages.total)
        }
    }
}
