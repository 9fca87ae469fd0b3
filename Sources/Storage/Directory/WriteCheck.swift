import Glibc

/// Tests whether a data directory still stores what its node writes. Any thread; `run` takes as
/// long as the disk does.
public struct WriteCheck: Sendable {
    private let directory: DataDirectory
    /// The files that the node cannot do without, as it opened them.
    private let files: [(path: String, device: dev_t, inode: ino_t)]

    /// The node's databases must be open, and stay so while the check is used.
    public init(_ directory: DataDirectory) {
        self.directory = directory
        let databases = [directory.logPath, directory.statePath, directory.spoolPath]
        files = databases.flatMap { [$0, $0 + "-wal"] }.compactMap { path in
            var status = stat()
            return stat(path, &status) == 0 ? (path, status.st_dev, status.st_ino) : nil
        }
    }

    /// Makes a small synced write. Throws if that fails, or if a file is no longer at its path:
    /// writes to it would succeed, and be lost at the next start.
    public func run() throws(StorageError) {
        for file in files {
            var status = stat()
            guard stat(file.path, &status) == 0 || errno == ENOENT else {
                throw systemError(file.path, "checking")
            }
            guard (status.st_dev, status.st_ino) == (file.device, file.inode) else {
                throw StorageError(
                    .inputOutput, file: file.path,
                    "was deleted, moved or replaced while the node was running")
            }
        }
        try directory.rewriteLock()
    }
}
