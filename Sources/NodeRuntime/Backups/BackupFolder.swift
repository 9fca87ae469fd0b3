import Base
import Foundation
import Raft
import Storage

/// One node's scheduled backups in `backup.directory`, which other nodes and other files may share.
/// Not for the loop's thread. Times are seconds since 1970.
struct BackupFolder: Sendable {
    /// What follows the time in the name of a backup.
    private static let backupEnd = ".db"
    /// The same for the empty file which records that `backup.command` succeeded for a backup.
    private static let doneEnd = ".db.done"
    /// The same for the files that an interrupted backup can leave behind.
    private static let leftoverEnds = [
        ".db.partial", ".db.partial-journal", ".db.partial-wal", ".db.partial-shm",
        ".db.sha256.new", ".db.sha256", doneEnd + ".new", doneEnd,
    ]

    private let settings: BackupSettings
    private let prefix: String
    private let dataDirectory: String
    private let reserveBytes: UInt64

    init(_ settings: BackupSettings, _ configuration: NodeConfiguration) {
        self.settings = settings
        prefix = "backup-\(configuration.cluster)-node\(configuration.node)-"
        dataDirectory = configuration.dataDirectory
        reserveBytes = configuration.limits.diskReserveBytes
    }

    /// The times of the backups, newest first. Those dated in the future are the result of a wrong
    /// clock, and are neither counted nor deleted.
    func times(through now: Int64) -> [Int64] {
        files().filter { $0.end == Self.backupEnd && $0.time <= now }.map(\.time).sorted(by: >)
    }

    /// The time of the newest backup for which `backup.command` succeeded.
    func newestDone(through now: Int64) -> Int64? {
        files().filter { $0.end == Self.doneEnd && $0.time <= now }.map(\.time).max()
    }

    /// Records that `backup.command` succeeded for a backup.
    func markDone(at time: Int64) throws(ConfigurationError) {
        try DurableFile.write("", to: path(time, Self.doneEnd))
    }

    /// The path of the backup of this time.
    func file(at time: Int64) -> String { path(time, Self.backupEnd) }

    /// Makes a backup and returns its path. `pruner` makes room for it.
    func add(
        at time: Int64, stateFile: String, pruner: BackupPruner, _ progress: BackupProgress
    ) throws -> String {
        try FileManager.default.createDirectory(
            atPath: settings.directory, withIntermediateDirectories: true)
        let complete = Set(times(through: .max))
        for file in files() where Self.leftoverEnds.contains(file.end) {
            if !complete.contains(file.time) { unlink(path(file.time, file.end)) }
        }
        // An unreadable backup proves nothing, and a new one is all the more needed.
        if let newest = times(through: time).first.map(file(at:)),
            let saved = try? StateBackup.examine(newest),
            let own = DirectoryInspection(dataDirectory).applied, saved.index > own.index
        {
            throw StorageError(
                .foreign, file: newest,
                "is ahead of this node's data (entry \(saved.index), against \(own.index)), so the "
                    + "data directory may have been lost; restore the backup, or move the backups "
                    + "away to start a new series")
        }
        let size = [stateFile, stateFile + "-wal"].compactMap(SnapshotFile.size(at:)).reduce(0, +)
        pruner.makeRoom(for: size)
        if let free = DiskRoom.free(at: settings.directory), free < size + reserveBytes {
            throw StorageError(
                .full, file: settings.directory,
                "has \(free >> 20) MiB free, but a backup needs \((size >> 20) + 1) MiB and must "
                    + "leave \(reserveBytes >> 20) MiB (limits.diskReserveMiB); free some space")
        }
        let file = path(time, Self.backupEnd)
        // Only a failed write reveals a quota. Each further attempt follows a deletion.
        while true {
            do throws(StorageError) {
                _ = try BackupFile.make(of: dataDirectory, to: file, progress)
                return file
            } catch {
                guard error.kind == .full, pruner.deleteOldest() else { throw error }
            }
        }
    }

    /// Deletes the oldest backups beyond `backup.keep`, counting back from the one just made.
    func rotate(newest: Int64) throws(StorageError) {
        var failure: StorageError?
        var times = times(through: newest)
        let earlier = settings.archive ? ofEarlierLineages(times) : []
        times.removeAll(where: earlier.contains)
        let expired = earlier.filter { newest - $0 >= settings.archiveMaxAgeMinutes * 60 }
        // Backups that follow gaps in the archive displace each other, and not the older ones.
        if settings.archive, times.count > 2, times[0] - times[2] < settings.intervalMinutes * 60 {
            times.append(times.remove(at: 1))
        }
        for time in expired + times.dropFirst(settings.keep) {
            do throws(StorageError) { try delete(at: time) } catch { failure = error }
        }
        if let failure { throw failure }
    }

    /// Deletes a backup and the files that describe it.
    func delete(at time: Int64) throws(StorageError) {
        let file = path(time, Self.backupEnd)
        guard unlink(file) == 0 || errno == ENOENT else { throw systemError(file, "deleting") }
        unlink(file + BackupFile.checksumEnd)
        unlink(path(time, Self.doneEnd))
    }

    /// The backups that a newer one replaces, oldest first. That is never true of the newest, nor
    /// of the last one before a restore or a lost data directory.
    func superseded(through now: Int64) -> [Int64] {
        let times = times(through: now)
        guard times.count > 1 else { return [] }
        var newer: Set<Lineage> = []
        let replaced = times.filter { time in
            // An unreadable backup replaces none, and is of no use itself.
            guard let lineage = try? Lineage(of: file(at: time)) else { return time != times[0] }
            let isReplaced = lineage.source == 0 ? !newer.isEmpty : newer.contains(lineage)
            newer.insert(lineage)
            return isReplaced
        }
        return replaced.reversed()
    }

    /// The backups from before a restore or a lost data directory. No newer backup can be the base
    /// of their segments, so they expire by age as those do.
    private func ofEarlierLineages(_ times: [Int64]) -> [Int64] {
        // An unreadable backup is no base.
        let lineages = times.map { try? Lineage(of: file(at: $0)) }
        return zip(times, lineages).filter { _, lineage in
            (lineage?.source ?? 0) != 0 && lineage != lineages[0]
        }.map(\.0)
    }

    private func path(_ time: Int64, _ end: String) -> String {
        "\(settings.directory)/\(prefix)\(Self.stamp(time))\(end)"
    }

    /// `20261121T100000Z`.
    static func stamp(_ time: Int64) -> String {
        RFC3339.text(milliseconds: time * 1000).prefix(19).filter { !"-:".contains($0) } + "Z"
    }

    /// The reverse of `stamp`.
    static func time(ofStamp stamp: Substring) -> Int64? {
        var text = Array(stamp)
        guard text.count == 16 else { return nil }
        for (place, mark) in [(13, ":"), (11, ":"), (6, "-"), (4, "-")] as [(Int, Character)] {
            text.insert(mark, at: place)
        }
        guard let time = RFC3339.milliseconds(String(text)), Self.stamp(time / 1000) == stamp
        else { return nil }
        return time / 1000
    }

    /// The files whose names start with this node's prefix and a time.
    private func files() -> [(time: Int64, end: String)] {
        // `add` reports a directory that cannot be used.
        let names = (try? FileManager.default.contentsOfDirectory(atPath: settings.directory)) ?? []
        return names.filter { $0.hasPrefix(prefix) }.compactMap { name in
            let rest = name.dropFirst(prefix.count)
            let stamp = rest.prefix { $0 != "." }
            return Self.time(ofStamp: stamp).map { ($0, String(rest.dropFirst(stamp.count))) }
        }
    }
}
