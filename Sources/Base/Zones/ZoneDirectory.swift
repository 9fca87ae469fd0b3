import Foundation
import Glibc
import Wire

/// The system's time zone database. Nothing is cached, so an updated `tzdata` needs no restart.
package struct ZoneDirectory: Sendable {
    /// The directory in `TZDIR`, or the usual one.
    package static let system = ZoneDirectory(
        path: ProcessInfo.processInfo.environment["TZDIR"].flatMap { $0.isEmpty ? nil : $0 }
            ?? "/usr/share/zoneinfo")
    /// The largest zone file has 4 KB.
    private static let maxFileBytes = 64 << 10
    /// `tzdata.zi` has about 110 KB.
    private static let maxSourceBytes = 512 << 10
    private static let maxReleaseBytes = 32
    /// Entries that are no IANA names, and that differ between machines.
    private static let localEntries: Set<Substring> = ["localtime", "posixrules", "posix", "right"]

    let path: String

    /// The database in a directory.
    package init(path: String) { self.path = path }

    /// A zone's rules and its file's time in milliseconds; nil if it has no valid file.
    func zone(named name: String) -> (rules: ZoneFile, modified: Int64)? {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.allSatisfy({ !$0.isEmpty && $0.utf8.allSatisfy(Self.isNameByte) }),
            !Self.localEntries.contains(parts[0]),
            let file = read(name, limit: Self.maxFileBytes)
                ?? target(ofAlias: name).flatMap({ read($0, limit: Self.maxFileBytes) }),
            let rules = ZoneFile(file.bytes)
        else { return nil }
        return (rules, file.modified)
    }

    /// The zone that an alias stands for. Some distributions package the aliases' files apart.
    private func target(ofAlias name: String) -> String? {
        guard let source = read("tzdata.zi", limit: Self.maxSourceBytes)?.bytes else { return nil }
        let end = Array(" \(name)".utf8)
        return source.split(separator: UInt8(ascii: "\n"))
            .first { $0.starts(with: "L ".utf8) && $0.suffix(end.count).elementsEqual(end) }
            .map { String(decoding: $0.dropFirst(2).dropLast(end.count), as: UTF8.self) }
    }

    /// The tzdata release, such as `2026b`; empty if the directory does not state it.
    package var release: String {
        for (name, prefix) in [("tzdata.zi", "# version "), ("+VERSION", "")] {
            guard let start = read(name, limit: Self.maxReleaseBytes)?.bytes,
                start.starts(with: prefix.utf8)
            else { continue }
            let word = start.dropFirst(prefix.utf8.count).prefix(while: Self.isNameByte)
            let release = String(decoding: word, as: UTF8.self)
            if Int(release.prefix(4)) != nil { return release }
        }
        return ""
    }

    /// The start of a regular file.
    private func read(_ name: String, limit: Int) -> (bytes: [UInt8], modified: Int64)? {
        let descriptor = open("\(path)/\(name)", O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            return nil
        }
        var bytes = [UInt8](repeating: 0, count: min(limit, Int(status.st_size)))
        let count = bytes.count
        guard Glibc.read(descriptor, &bytes, count) == count else { return nil }
        let time = status.st_mtim
        return (bytes, Int64(time.tv_sec) &* 1000 &+ Int64(time.tv_nsec) / 1_000_000)
    }

    /// Without a dot, a name cannot leave the directory.
    private static func isNameByte(_ byte: UInt8) -> Bool {
        byte.isURLSafe || byte == UInt8(ascii: "+")
    }
}
