import AdminCLI
import Base
import Foundation

/// Writes the folders and files of `init` and `certificate` with the right owners and modes.
struct SetupFiles {
    struct File {
        var name: String
        var text: String
        var isSecret = false
    }

    /// The service's group, if root writes for the service; nil if the files are for their owner.
    private var group: gid_t?

    /// For files that only their owner uses.
    init() {}

    /// For the nodes' files in a directory.
    init(forNodesIn directory: String) {
        guard geteuid() == 0, Self.isUnderEtc(directory) else { return }
        group = getgrnam("roundhouse")?.pointee.gr_gid
    }

    static func absolute(_ path: String) -> String {
        URL(fileURLWithPath: path).absoluteURL.standardized.path
    }

    static func parent(of path: String) -> String {
        URL(fileURLWithPath: absolute(path)).deletingLastPathComponent().path
    }

    static func isUnderEtc(_ path: String) -> Bool { (absolute(path) + "/").hasPrefix("/etc/") }

    /// Whether a name is in use, even by a dangling link.
    static func exists(_ path: String) -> Bool {
        var status = stat()
        return lstat(path, &status) == 0
    }

    /// The names in a directory; none if it is missing or unreadable.
    static func names(in directory: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []).sorted()
    }

    static func alreadyExists(_ path: String, _ advice: String) -> Arguments.Problem {
        Arguments.Problem(
            description: "\(path) already exists, and nothing was changed; \(advice)",
            code: EX_IOERR)
    }

    /// Creates a directory and its parents, unless it exists.
    func ensureDirectory(_ path: String) throws(Arguments.Problem) {
        guard !Self.exists(path) else { return }
        try ensureDirectory(Self.parent(of: path))
        try createFolder(path, [])
    }

    /// Creates a folder that does not exist yet, with its files. A failure leaves nothing behind.
    func createFolder(_ path: String, _ files: [File]) throws(Arguments.Problem) {
        guard mkdir(path, 0o700) == 0 else { throw Self.unwritable(path) }
        do throws(Arguments.Problem) {
            if let group, chown(path, 0, group) != 0 || chmod(path, 0o750) != 0 {
                throw Self.unwritable(path)
            }
            try write(files, into: path)
        } catch {
            // The first error is the one to report.
            try? FileManager.default.removeItem(atPath: path)
            throw error
        }
    }

    /// Writes all files under temporary names, then renames them in order. A file that is replaced
    /// passes on its owner and mode, so that whoever could read it still can. A new file takes
    /// them from the file named `model` with the same extension.
    func write(
        _ files: [File], into folder: String, like model: String? = nil
    ) throws(Arguments.Problem) {
        let drafts = files.map { "\(folder)/.\($0.name).\(getpid())" }
        defer { for draft in drafts { unlink(draft) } }
        for (file, draft) in zip(files, drafts) {
            let path = "\(folder)/\(file.name)"
            var status = stat()
            let similar = model.map {
                "\(folder)/\($0).\(URL(fileURLWithPath: path).pathExtension)"
            }
            if stat(path, &status) != 0, stat(similar ?? path, &status) != 0 {
                (status.st_uid, status.st_gid) = (.max, group ?? .max)
                status.st_mode =
                    group == nil ? (file.isSecret ? 0o600 : 0o644) : (file.isSecret ? 0o440 : 0o640)
            }
            let descriptor = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            guard descriptor >= 0 else { throw Self.unwritable(path) }
            defer { close(descriptor) }
            let bytes = Array(file.text.utf8)
            guard Glibc.write(descriptor, bytes, bytes.count) == bytes.count,
                fchown(descriptor, status.st_uid, status.st_gid) == 0,
                fchmod(descriptor, status.st_mode & 0o777) == 0, fsync(descriptor) == 0
            else { throw Self.unwritable(path) }
        }
        for (file, draft) in zip(files, drafts) where rename(draft, "\(folder)/\(file.name)") != 0 {
            throw Self.unwritable("\(folder)/\(file.name)")
        }
    }

    private static func unwritable(_ path: String) -> Arguments.Problem {
        Arguments.Problem(
            description: "cannot write \(path): \(String(cString: strerror(errno)))",
            code: EX_CANTCREAT)
    }
}
