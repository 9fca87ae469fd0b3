import Base
import Raft
import Replica
import Storage
import Transport

/// Makes the backups of the `backup` settings on a thread of its own. Loop's thread only.
final class ScheduledBackups {
    private static let tick: Duration = .seconds(1)

    private let loop: EventLoop
    private let log: Log
    private let schedule: BackupSchedule
    private let folder: BackupFolder
    private let worker: WorkerPool
    private let end = EndSignal()
    private var currentNode: () -> Node? = { nil }
    /// When the newest backup was begun, in seconds since 1970.
    private var lastSuccess: Int64?
    private var failures = 0
    /// The entry that state.db must hold before the due backup begins.
    private var awaited: LogIndex?

    /// Nil unless backups are scheduled.
    init?(_ configuration: NodeConfiguration, loop: EventLoop, log: Log) throws(TransportError) {
        guard let settings = configuration.backup else { return nil }
        self.loop = loop
        self.log = log
        schedule = BackupSchedule(
            intervalMinutes: settings.intervalMinutes, node: configuration.node)
        folder = BackupFolder(settings, configuration)
        worker = try WorkerPool(name: "backups", threads: 1, queueLimit: 1)
    }

    /// Finds the newest backup of an earlier run, then follows the schedule.
    func start(currentNode: @escaping () -> Node?) {
        self.currentNode = currentNode
        let folder = folder
        // The queue is empty, and closed only after the loop has ended.
        _ = worker.submit(on: loop) {
            folder.times(through: WallClock.now() / 1000).first
        } completion: { [self] newest in
            lastSuccess = newest
            look()
        }
    }

    /// Abandons a backup in progress, which deletes its unfinished file, and ends the thread.
    func close() {
        end.give()
        worker.shutDown()
    }

    /// The lines for `/metrics`.
    func write(to out: inout MetricsWriter) {
        out.gauge(
            "roundhouse_backup_last_success_timestamp_seconds", lastSuccess ?? 0,
            help: "Unix time of the newest scheduled backup; 0 if there is none.")
        out.counter(
            "roundhouse_backup_failures_total", failures, help: "Scheduled backups that failed.")
    }

    private func look(after delay: Duration) {
        _ = loop.schedule(after: delay) { [weak self] in self?.look() }
    }

    private func look() {
        let now = WallClock.now() / 1000
        // A node that is not ready may hold old state, which must not displace good backups.
        guard schedule.isDue(at: now, after: lastSuccess), let node = currentNode(),
            node.whyNotReady == nil
        else { return look(after: Self.tick) }
        let index = awaited ?? node.replica.status.applied
        guard node.stores.state.writtenIndex >= index else {
            awaited = index
            return look(after: Self.tick)
        }
        awaited = nil
        run(at: now, stateFile: node.stores.statePath)
    }

    private func run(at time: Int64, stateFile: String) {
        let (folder, log, end) = (folder, log, end)
        // One backup runs at a time, so the queue is empty.
        _ = worker.submit(on: loop) { () -> Bool in
            do {
                let progress = BackupProgress(isCancelled: { end.isGiven })
                let file = try folder.add(at: time, stateFile: stateFile, progress)
                do {
                    try folder.rotate(newest: time)
                } catch {
                    log.warning("failed to delete an old backup", ["reason": .text("\(error)")])
                }
                log.info("backup complete", ["file": .text(file)])
                return true
            } catch {
                if !end.isGiven { log.error("backup failed", ["reason": .text("\(error)")]) }
                return false
            }
        } completion: { [self] isDone in
            if isDone { lastSuccess = time } else { failures += 1 }
            look(after: isDone ? Self.tick : .seconds(schedule.retrySeconds))
        }
    }
}
