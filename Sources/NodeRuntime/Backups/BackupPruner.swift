import Base
import Glibc
import Storage
import Synchronization

/// Deletes superseded backups, oldest first, and the segments that only they need, before a lack of
/// disk space can stop the node, its archive, a snapshot or its next backup. Only `report` is for
/// the loop's thread.
final class BackupPruner: Sendable {
    /// What has been deleted.
    struct Report: Sendable {
        /// The backups that this process has deleted.
        var count = 0
        /// The time of the backup after the last deleted one, until the node has `backup.keep`
        /// backups again. In seconds since 1970.
        var reach: Int64?

        /// What an operator should know.
        var text: String? {
            reach.map {
                "old backups were deleted to free disk space, so a restore now reaches back only "
                    + "to \(RFC3339.text(milliseconds: $0 * 1000)); add space, or lower backup.keep"
            }
        }
    }

    private let settings: BackupSettings
    private let folder: BackupFolder
    private let dataDirectory: String
    private let judge: RoomJudge
    private let log: Log
    private let expireSegments: @Sendable () -> Void
    /// Held while deleting, so that two threads do not both delete a backup for the same shortage.
    private let turn = Mutex(())
    private let latest = Mutex(Report())

    init(
        _ settings: BackupSettings, _ configuration: NodeConfiguration, log: Log,
        expireSegments: @escaping @Sendable () -> Void
    ) {
        self.settings = settings
        folder = BackupFolder(settings, configuration)
        dataDirectory = configuration.dataDirectory
        judge = RoomJudge(mark: configuration.limits.diskReserveBytes)
        self.log = log
        self.expireSegments = expireSegments
    }

    var report: Report { latest.withLock { $0 } }

    /// Whether deleting a backup gives the data directory more space.
    var sharesDataDisk: Bool {
        var (backups, data) = (stat(), stat())
        return stat(settings.directory, &backups) == 0 && stat(dataDirectory, &data) == 0
            && backups.st_dev == data.st_dev
    }

    /// Deletes backups if their disk has less than `limits.diskReserveMiB` free, or would have with
    /// a new file of this size. None is deleted in vain: for a file that would still not fit, or
    /// on a disk of their own that would still be full.
    func makeRoom(for size: UInt64 = 0) {
        turn.withLock { _ in
            // A snapshot's size comes from the network.
            let needed = judge.mark + min(size, .max / 2)
            guard var free = DiskRoom.free(at: settings.directory), free < needed else { return }
            let times = folder.superseded(through: now)
            let sizes = times.map { Self.allocatedBytes(of: folder.file(at: $0)) }
            guard (size == 0 && sharesDataDisk) || sizes.reduce(free, +) >= needed else { return }
            for (time, bytes) in zip(times, sizes) where free < needed + judge.margin {
                guard delete(at: time) else { return }
                // Some file systems report freed space only seconds later.
                free = max(free + bytes, DiskRoom.free(at: settings.directory) ?? 0)
            }
        }
    }

    /// False if no backup can be deleted.
    func deleteOldest() -> Bool {
        turn.withLock { _ in folder.superseded(through: now).first.map(delete(at:)) ?? false }
    }

    /// A new backup may have made the series complete again.
    func didMakeBackup() {
        guard folder.times(through: now).count >= settings.keep else { return }
        latest.withLock { $0.reach = nil }
    }

    private var now: Int64 { WallClock.now() / 1000 }

    private func delete(at time: Int64) -> Bool {
        do {
            try folder.delete(at: time)
        } catch {
            log.warning("failed to delete an old backup", ["reason": .text(error.description)])
            return false
        }
        expireSegments()
        let next = folder.times(through: now).last { $0 > time }
        let report = latest.withLock { report in
            report = Report(count: report.count + 1, reach: next)
            return report
        }
        log.warning(
            "deleted an old backup to free disk space",
            ["file": .text(folder.file(at: time)), "hint": .text(report.text ?? "")])
        return true
    }

    /// Backups are sparse, so this can be less than their length.
    private static func allocatedBytes(of file: String) -> UInt64 {
        var status = stat()
        return stat(file, &status) == 0 ? UInt64(status.st_blocks) * 512 : 0
    }
}
