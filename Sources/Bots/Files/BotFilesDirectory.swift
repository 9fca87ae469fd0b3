import Glibc

/// The working directory of a self-hosted Bot API server. Opens only regular files inside it.
/// The calls block, so they belong on a worker thread.
///
/// The server's paths contain the bot's token, so no error quotes a path.
struct BotFilesDirectory: Sendable {
    /// Where this node sees the directory.
    let path: String
    /// Where the server sees it; nil: at the same path.
    let serverPath: String?

    /// An open regular file, closed when released.
    final class File: Sendable {
        let byteCount: Int
        private let descriptor: Int32

        fileprivate init(_ descriptor: Int32, byteCount: Int) {
            self.descriptor = descriptor
            self.byteCount = byteCount
        }

        deinit { close(descriptor) }

        /// Reads exactly `count` bytes.
        func read(_ count: Int, at offset: Int) throws(BotFiles.Failure) -> [UInt8] {
            var bytes = [UInt8](repeating: 0, count: count)
            var filled = 0
            while filled < count {
                let read = bytes[filled...].withUnsafeMutableBytes {
                    pread(descriptor, $0.baseAddress, $0.count, off_t(offset + filled))
                }
                if read < 0, errno == EINTR { continue }
                guard read >= 0 else { throw BotFilesDirectory.systemFailure() }
                guard read > 0 else { throw .refused("the file was truncated while it was read") }
                filled += read
            }
            return bytes
        }
    }

    /// The path within a bot's own directory, for a path that its program asks for. That may be the
    /// absolute path of a server in `--local` mode. Nil for the files at the top of the directory,
    /// which are the server's databases.
    static func ownPath(_ requested: [UInt8], token: [UInt8]) -> [UInt8]? {
        let slash = UInt8(ascii: "/")
        let withoutColon = token.map { $0 == UInt8(ascii: ":") ? UInt8(ascii: "~") : $0 }
        var names = requested.split(separator: slash).map(Array.init)[...]
        if let bot = names.firstIndex(where: { $0 == token || $0 == withoutColon }) {
            names = names[(bot + 1)...]
        }
        let hasDots = names.contains { $0.allSatisfy { $0 == UInt8(ascii: ".") } }
        return names.count < 2 || hasDots ? nil : Array(names.joined(separator: [slash]))
    }

    /// Opens the file at a path that `getFile` returned. Without `--local`, the path is relative to
    /// the bot's directory. That is named after the token, with "~" for ":" on file systems that
    /// allow no colon.
    func openFile(_ reported: [UInt8], token: [UInt8]) throws(BotFiles.Failure) -> File {
        guard reported.first != UInt8(ascii: "/") else { return try openFile(reported) }
        var bot = String(decoding: token, as: UTF8.self)
        if access("\(path)/\(bot)", F_OK) != 0 { bot = String(bot.map { $0 == ":" ? "~" : $0 }) }
        return try openFile(Array("\(serverPath ?? path)/\(bot)/".utf8) + reported)
    }

    /// Opens the file at an absolute path that `getFile` returned. Each component is opened
    /// relative to its parent and without following links, so a concurrent rename cannot redirect
    /// the lookup.
    private func openFile(_ reported: [UInt8]) throws(BotFiles.Failure) -> File {
        guard let names = relativeNames(of: reported), let leaf = names.last else {
            throw .refused(
                "the Bot API returned a path outside telegram.filesDirectory; if the server sees "
                    + "that directory under another path, set telegram.serverFilesDirectory")
        }
        var parent = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard parent >= 0 else { throw Self.systemFailure() }
        defer { close(parent) }
        for name in names.dropLast() {
            let child = try Self.openEntry(name, in: parent, type: S_IFDIR).descriptor
            close(parent)
            parent = child
        }
        let file = try Self.openEntry(leaf, in: parent, type: S_IFREG)
        return File(file.descriptor, byteCount: file.byteCount)
    }

    /// The components below the directory; nil if the path does not stay inside it.
    private func relativeNames(of reported: [UInt8]) -> [String]? {
        guard reported.count < Int(PATH_MAX), !reported.contains(0) else { return nil }
        let names = Self.names(reported)
        guard !names.contains("..") else { return nil }
        var roots = [serverPath ?? path]
        // The server resolves symbolic links in the path of its working directory.
        if serverPath == nil, let resolved = realpath(path, nil) {
            roots.append(String(cString: resolved))
            free(resolved)
        }
        let root = roots.map { Self.names(Array($0.utf8)) }.first { names.starts(with: $0) }
        return root.map { Array(names.dropFirst($0.count)) }
    }

    private static func names(_ path: [UInt8]) -> [String] {
        path.split(separator: UInt8(ascii: "/"))
            .map { String(decoding: $0, as: UTF8.self) }.filter { $0 != "." }
    }

    /// Checks the type before opening, because opening a device can have side effects, and again
    /// afterwards, because the entry may have been replaced.
    private static func openEntry(
        _ name: String, in parent: Int32, type: mode_t
    ) throws(BotFiles.Failure) -> (descriptor: Int32, byteCount: Int) {
        let wrongType = BotFiles.Failure.refused(
            "the path in telegram.filesDirectory has a symbolic link or is not a regular file")
        var status = stat()
        guard fstatat(parent, name, &status, AT_SYMLINK_NOFOLLOW) == 0 else {
            throw systemFailure()
        }
        guard status.st_mode & S_IFMT == type else { throw wrongType }
        let flags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC
        let descriptor = openat(parent, name, flags)
        guard descriptor >= 0 else { throw systemFailure() }
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == type else {
            close(descriptor)
            throw wrongType
        }
        return (descriptor, Int(status.st_size))
    }

    private static func systemFailure() -> BotFiles.Failure {
        let reason = String(cString: strerror(errno))
        return .refused("cannot read the file in telegram.filesDirectory: \(reason)")
    }
}
