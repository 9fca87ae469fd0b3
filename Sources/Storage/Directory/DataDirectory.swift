import Glibc

/// A node's data directory, held by this process alone until the value is released.
public final class DataDirectory: Sendable {
    /// The directory.
    public let path: String
    /// The Raft log's file.
    public var logPath: String { path + "/log.db" }
    /// The applied rows' file.
    public var statePath: String { path + "/state.db" }
    /// The click spool's file.
    public var spoolPath: String { path + "/spool.db" }
    /// The search index's file.
    public var searchPath: String { path + "/search.db" }
    /// The aggregates for reports.
    public var reportsPath: String { path + "/reports.db" }
    /// The routing journal's file.
    public var journalPath: String { path + "/journal.db" }
    private let descriptor: Int32

    /// Makes the directory where it is missing (mode 0700, parent synced) and locks it.
    /// Throws `.locked`, naming the holder, when another process has it.
    ///
    /// The lock is on `lock` in the directory and belongs to the open file, so it ends with the
    /// process, however that ends. Network file systems may not keep it.
    ///
    /// Opening erases the `note` unless `keepsNote` is set, and earlier releases always do.
    public static func open(_ path: String, keepsNote: Bool = false) throws(StorageError)
        -> DataDirectory
    {
        try makeDirectories(path)
        let lockPath = path + "/lock"
        let descriptor = Glibc.open(lockPath, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw systemError(lockPath, "opening the lock") }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            defer { Glibc.close(descriptor) }
            guard errno == EWOULDBLOCK else { throw systemError(lockPath, "locking") }
            var buffer = [UInt8](repeating: 0, count: 32)
            let count = Glibc.pread(descriptor, &buffer, buffer.count, 0)
            let digits = buffer.prefix(max(0, count)).filter { $0 >= 0x30 && $0 <= 0x39 }
            let holder = digits.isEmpty ? "" : " (\(String(decoding: digits, as: UTF8.self)))"
            throw StorageError(
                .locked, file: path, "another process\(holder) is using this data directory")
        }
        let directory = DataDirectory(path: path, descriptor: descriptor)
        directory.write(note: keepsNote ? directory.note : "")
        return directory
    }

    /// The line after the process ID in the lock file; empty if there is none.
    public var note: String {
        var buffer = [UInt8](repeating: 0, count: Self.maxLockBytes)
        let count = max(0, pread(descriptor, &buffer, buffer.count, 0))
        let lines = buffer.prefix(count).split(separator: UInt8(ascii: "\n"))
        return lines.dropFirst().first.map { String(decoding: $0, as: UTF8.self) } ?? ""
    }
    private static let maxLockBytes = 256

    /// Replaces the note, which must not begin with a number. A failure or a power cut can lose it.
    public func write(note: String) {
        let bytes = Array("\(getpid())\n\(note.isEmpty ? "" : note + "\n")".utf8)
        // A lock without the process ID still holds.
        if ftruncate(descriptor, 0) == 0 { _ = pwrite(descriptor, bytes, bytes.count, 0) }
    }

    /// Throws when `open` could not create or write to the directory. Changes nothing.
    public static func checkWritable(_ path: String) throws(StorageError) {
        var status = stat()
        guard stat(path, &status) == 0 else {
            let parent = parentDirectory(of: path)
            guard errno == ENOENT, parent != path else { throw systemError(path, "opening") }
            return try checkWritable(parent)
        }
        guard status.st_mode & S_IFMT == S_IFDIR else {
            throw StorageError(.inputOutput, file: path, "is not a directory")
        }
        guard access(path, R_OK | W_OK | X_OK) == 0 else { throw systemError(path, "writing") }
        for file in ["lock", "log.db", "state.db", "spool.db"].map({ path + "/" + $0 }) {
            if access(file, R_OK | W_OK) != 0, errno != ENOENT {
                throw systemError(file, "opening")
            }
        }
    }

    /// Whether a process holds the directory's lock.
    public static func isLocked(_ path: String) -> Bool {
        let descriptor = Glibc.open(path + "/lock", O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { Glibc.close(descriptor) }
        return flock(descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK
    }

    /// Writes the lock file's content again and syncs it, which needs no free space.
    func rewriteLock() throws(StorageError) {
        let number = Array("\(getpid())\n".utf8)
        guard pwrite(descriptor, number, number.count, 0) >= 0, fdatasync(descriptor) == 0 else {
            throw systemError(path + "/lock", "writing")
        }
    }

    private init(path: String, descriptor: Int32) {
        self.path = path
        self.descriptor = descriptor
    }

    deinit { Glibc.close(descriptor) }
}

/// Makes a directory and its missing parents, syncing the parent of each one made.
private func makeDirectories(_ path: String) throws(StorageError) {
    if mkdir(path, 0o700) == 0 { return try syncDirectory(of: path) }
    if errno == ENOENT {
        let parent = parentDirectory(of: path)
        if parent != path {
            try makeDirectories(parent)
            guard mkdir(path, 0o700) == 0 || errno == EEXIST else {
                throw systemError(path, "creating the directory")
            }
            return try syncDirectory(of: path)
        }
    }
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR else {
        throw StorageError(.inputOutput, file: path, "cannot be created as a directory")
    }
}

/// The directory that holds a file, by its path alone.
func parentDirectory(of path: String) -> String {
    var bytes = Array(path.utf8)
    while bytes.count > 1, bytes.last == UInt8(ascii: "/") { bytes.removeLast() }
    guard let slash = bytes.lastIndex(of: UInt8(ascii: "/")) else { return "." }
    return slash == 0 ? "/" : String(decoding: bytes[0..<slash], as: UTF8.self)
}

/// Makes the name of a new file durable.
package func syncDirectory(of file: String) throws(StorageError) {
    let parent = parentDirectory(of: file)
    let descriptor = Glibc.open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard descriptor >= 0 else { throw systemError(parent, "opening the directory") }
    defer { Glibc.close(descriptor) }
    guard fsync(descriptor) == 0 else { throw systemError(parent, "syncing the directory") }
}

/// The failure that `errno` tells.
package func systemError(_ file: String, _ what: String) -> StorageError {
    let code = errno
    let kind: StorageError.Kind = code == ENOSPC || code == EDQUOT ? .full : .inputOutput
    return StorageError(kind, file: file, "\(what): \(String(cString: strerror(code)))")
}
