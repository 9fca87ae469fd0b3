import Base
import Jobs
import Raft
import Replica
import Storage
import Transport

/// Makes the backups of the `backup` settings on a thread of its own. A backup has succeeded once
/// its file is written and `backup.command`, if set, has succeeded for it. Loop's thread only.
final class ScheduledBackups {
    private static let tick: Duration = .seconds(1)

    let archive: LogArchive
    private let loop: EventLoop
    private let log: Log
    private let schedule: BackupSchedule
    private let folder: BackupFolder
    private let dataDirectory: String
    private let command: BackupCommand?
    private let worker: WorkerPool
    private let end = EndSignal()
    private var currentNode: () -> Node? = { nil }
    /// When the newest backup was begun, in seconds since 1970.
    private var newest: Int64?
    /// The same for the newest backup that has succeeded.
    private var lastSuccess: Int64?
    private var failures = 0
    private let startedAt = WallClock.now() / 1000
    /// The entry that state.db must hold before the due backup begins.
    private var awaited: LogIndex?
    /// Whether the data directory had its `ArchiveSource` when the node started.
    private var hadSource = false

    /// Nil if backups are turned off.
    init?(_ configuration: NodeConfiguration, loop: EventLoop, log: Log) throws(TransportError) {
        guard let settings = configuration.backup else { return nil }
        self.loop = loop
        self.log = log
        schedule = BackupSchedule(
            intervalMinutes: settings.intervalMinutes, node: configuration.node)
        folder = BackupFolder(settings, configuration)
        dataDirectory = configuration.dataDirectory
        command = BackupCommand(settings)
        archive = try LogArchive(settings, configuration, loop: loop, log: log)
        worker = try WorkerPool(name: "backups", threads: 1, queueLimit: 1)
    }

    /// Finds the newest backup of an earlier run, then follows the schedule.
    func start(currentNode: @escaping () -> Node?) {
        guard !loop.isIsolated else { return }
        self.currentNode = currentNode
        archive.start(currentNode: currentNode)
        let (folder, dataDirectory) = (folder, dataDirectory)
        // The queue is empty, and closed only after the loop has ended.
        _ = worker.submit(on: loop) {
            let now = WallClock.now() / 1000
            return (
                newest: folder.times(through: now).first, done: folder.newestDone(through: now),
                source: ArchiveSource.read(in: dataDirectory)
            )
        } completion: { [self] found in
            newest = found.newest
            hadSource = found.source != 0
            lastSuccess = command == nil ? found.newest : found.done
            archive.awaitsBaseCopy = lastSuccess != newest
            look()
        }
    }

    /// Abandons a backup in progress, which deletes its unfinished file or stops its command, and
    /// ends the thread.
    func close() {
        end.give()
        worker.shutDown()
    }

    /// Whether this node's backups keep to their schedule.
    var health: BackupHealth {
        BackupHealth(
            newest: lastSuccess, due: lastSuccess.map(schedule.next(after:)) ?? startedAt,
            hasFailed: failures > 0, now: WallClock.now() / 1000)
    }

    /// Whether the commands have copied a recent backup, and keep up with the archive.
    var copiesOffSite: Bool { command != nil && health.state == .recent && !archive.lacksCopy }

    /// The lines for `/metrics`.
    func write(to out: inout MetricsWriter) {
        out.gauge(
            "roundhouse_backup_last_success_timestamp_seconds", lastSuccess ?? 0,
            help: "Unix time of the newest scheduled backup; 0 if there is none.")
        out.gauge(
            "roundhouse_backup_recent", health.state == .recent ? 1 : 0,
            help: "1 if a scheduled backup has succeeded and the next one is not overdue.")
        out.counter(
            "roundhouse_backup_failures_total", failures, help: "Scheduled backups that failed.")
        out.counter(
            "roundhouse_backup_pruned_total", archive.pruner.report.count,
            help: "Old backups that were deleted early to free disk space.")
        archive.write(to: &out)
    }

    private func look(after delay: Duration) {
        _ = loop.schedule(after: delay) { [weak self] in self?.look() }
    }

    private func look() {
        // A rehearsal's folder and command may be production's. An empty node may yet join one.
        guard !loop.isIsolated else { return }
        guard let current = currentNode(), current.host.standing != .empty else {
            return look(after: Self.tick)
        }
        let now = WallClock.now() / 1000
        let isDue = schedule.isDue(at: now, after: newest) || (archive.needsBase && now != newest)
        // A node that is not ready may hold old state, which must not displace good backups.
        guard isDue, !archive.isStarting, let node = currentNode(),
            node.whyNotCurrent == nil
        else {
            // The command may read the source, which a new archive creates when it starts.
            let mayCopy = !archive.withholdsCopies && (hadSource || !archive.isStarting)
            guard let newest, newest > lastSuccess ?? 0, mayCopy else {
                return look(after: Self.tick)
            }
            return retry(newest)
        }
        let index = awaited ?? node.replica.status.applied
        guard node.stores.state.writtenIndex >= index else {
            awaited = index
            return look(after: Self.tick)
        }
        awaited = nil
        run(at: now, stateFile: node.stores.statePath)
    }

    private func run(at time: Int64, stateFile: String) {
        let (folder, log, end, pruner) = (folder, log, end, archive.pruner)
        // One backup runs at a time, so the queue is empty.
        _ = worker.submit(on: loop) { () -> Bool in
            do {
                let progress = BackupProgress(isCancelled: { end.isGiven })
                let file = try folder.add(at: time, stateFile: stateFile, pruner: pruner, progress)
                do {
                    try folder.rotate(newest: time)
                } catch {
                    log.warning("failed to delete an old backup", ["reason": .text("\(error)")])
                }
                pruner.didMakeBackup()
                log.info("backup complete", ["file": .text(file)])
                return true
            } catch {
                if !end.isGiven { log.error("backup failed", ["reason": .text("\(error)")]) }
                return false
            }
        } completion: { [self] isDone in
            guard isDone else { return failed() }
            newest = time
            archive.didMakeBase()
            finish(time)
        }
    }

    /// Runs the command again for an earlier backup, unless that has been damaged or deleted.
    private func retry(_ time: Int64) {
        let (file, end) = (folder.file(at: time), end)
        // Nothing else runs, so the queue is empty.
        _ = worker.submit(on: loop) { () -> Bool in
            let progress = BackupProgress(isCancelled: { end.isGiven })
            // Any failure leads to a new backup.
            return (try? BackupFile.compareChecksum(of: file, progress)) == true
        } completion: { [self] isIntact in
            if isIntact { return finish(time) }
            log.warning("backup is damaged or missing; making a new one", ["file": .text(file)])
            newest = nil
            look(after: Self.tick)
        }
    }

    /// Runs the command for a backup that is written.
    private func finish(_ time: Int64) {
        guard let command else { return succeeded(time) }
        guard !archive.withholdsCopies else { return look(after: Self.tick) }
        let (folder, log, end, file) = (folder, log, end, folder.file(at: time))
        // The backup has left the queue.
        _ = worker.submit(on: loop) { () -> Bool in
            do throws(ChildProcess.Failure) {
                try command.run(for: file) { end.isGiven }
            } catch {
                guard !end.isGiven else { return false }
                log.error(
                    "backup command failed",
                    [
                        "file": .text(file), "reason": .text("\(command.program) \(error.reason)"),
                        "output": .text(error.output),
                    ])
                return false
            }
            // Without the record, a restart only repeats the command.
            try? folder.markDone(at: time)
            log.info("backup command complete", ["file": .text(file)])
            return true
        } completion: { [self] isDone in
            if isDone { succeeded(time) } else { failed() }
        }
    }

    private func succeeded(_ time: Int64) {
        lastSuccess = time
        archive.awaitsBaseCopy = false
        look(after: Self.tick)
    }

    private func failed() {
        failures += 1
        look(after: .seconds(schedule.retrySeconds))
    }
}
