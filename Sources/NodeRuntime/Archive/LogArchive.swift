import Base
import Foundation
import Jobs
import Raft
import Replica
import Routing
import Storage
import Synchronization
import Transport

/// Archives the committed log on one thread, and runs `backup.archiveCommand` on another. With the
/// archive off, it only expires the segments of earlier runs. Loop's thread only.
final class LogArchive {
    /// The writer, which the loop never locks.
    private final class Shared: Sendable {
        let writer: Mutex<ArchiveWriter>
        init(_ writer: ArchiveWriter) { self.writer = Mutex(writer) }
    }

    private struct Report: Sendable {
        var position: LogIndex?
        var needsBase = false
        var restorableSince: LogTime?
        var gaps = 0
        var written = 0
        var failure: String?
    }

    private static let tick: Duration = .milliseconds(250)
    /// How long compaction waits for a segment that is overdue.
    private static let grace: Duration = .seconds(30)
    /// The directory is listed once in this many intervals.
    private static let intervalsPerSurvey = 10
    /// A busy node writes a segment early after this many entries, so that its log stays short.
    private static let maxEntries: UInt64 = 100_000
    /// The longest pause between two backups for gaps is 2 to this power intervals.
    private static let maxBackoff = 10
    /// How long a shutdown waits for the last segment.
    private static let closeSeconds = 5
    /// The thresholds of `health`, which are those of the alerts.
    private static let maxLagSeconds: Int64 = 120
    private static let gapNotice: Duration = .seconds(3_600)

    /// Whether the segments continue a backup for which `backup.command` has yet to succeed.
    var awaitsBaseCopy = false
    /// Made here, because segments may be deleted only through the writer.
    let pruner: BackupPruner

    private let loop: EventLoop
    private let log: Log
    private let isEnabled: Bool
    private let interval: Duration
    private let folder: String
    private let command: BackupCommand?
    private let shared: Shared
    private let workers: WorkerPool
    private let end = EndSignal()
    private var currentNode: () -> Node? = { nil }
    private var report = Report()
    private var nextWrite = Duration.zero
    private var nextSurvey = Duration.zero
    private var holdsUntil: Duration?
    private var nextBase = Duration.zero
    /// The backups that gaps have caused since the last scheduled one.
    private var extraBases = 0
    private var hasNewBase = false
    /// `BackupPruner.Report.count` at the last survey.
    private var pruned = 0
    private var isCopying = false
    /// `Report.written` when the last successful command began.
    private var copied: Int?
    /// Everything before these times is in the folder, and has also been copied. In seconds.
    private var archivedAt: Int64 = 0
    private var lastSuccess: Int64 = 0
    private var failures = 0
    private var hasCopyFailed = false
    private var lastGap: Duration?
    private var hasLoggedWithholding = false
    private let hasCommands: Bool
    private let startedAt = WallClock.now() / 1000

    init(
        _ settings: BackupSettings, _ configuration: NodeConfiguration, loop: EventLoop, log: Log
    ) throws(TransportError) {
        let writer = ArchiveWriter(settings, configuration, log: log)
        (self.loop, self.log, isEnabled, folder) = (loop, log, settings.archive, writer.folder)
        interval = .seconds(settings.archiveIntervalSeconds)
        command = BackupCommand(forArchive: settings)
        let shared = Shared(writer)
        self.shared = shared
        pruner = BackupPruner(settings, configuration, log: log) {
            shared.writer.withLock { $0.survey(at: WallClock.now() / 1000) }
        }
        hasCommands = settings.archive && (command != nil || settings.command != nil)
        if command != nil, settings.command == nil {
            log.warning("backup.archiveCommand copies no backups; also set backup.command")
        }
        workers = try WorkerPool(name: "archive", threads: command == nil ? 1 : 2, queueLimit: 2)
    }

    /// Whether a backup made now could not be a base yet.
    var isStarting: Bool { isEnabled && report.position == nil && report.failure == nil }

    /// Whether a backup is due because the segments do not continue the newest one.
    var needsBase: Bool {
        report.needsBase && report.failure == nil && !hasNewBase && nextBase <= uptime
    }

    /// Whether no command may run. Nodes that lost their disks found a cluster without projects,
    /// whose copies must not hide or replace the real ones.
    var withholdsCopies: Bool { hasCommands && currentNode()?.state.projects.isEmpty != false }

    /// Nil if the node does not archive.
    var health: ArchiveHealth? {
        guard isEnabled, !loop.isIsolated else { return nil }
        if withholdsCopies { return .withheld }
        let lag = WallClock.now() / 1000 - max(lastSuccess, startedAt)
        if report.failure != nil || hasCopyFailed || lag > Self.maxLagSeconds { return .behind }
        return lastGap.map { uptime < $0 + Self.gapNotice } == true ? .gap : .current
    }

    /// Whether `backup.archiveCommand` is set and does not keep up.
    var lacksCopy: Bool { command != nil && (health == .behind || health == .withheld) }

    /// The time of the oldest backup from which the segments continue without a gap.
    var restorableSince: LogTime? { report.needsBase ? nil : report.restorableSince }

    /// The last entry that compaction may delete; nil if it need not wait.
    var cutLimit: LogIndex? {
        guard isEnabled, !loop.isIsolated else { return nil }
        if let holdsUntil, holdsUntil < uptime { return nil }
        return report.position ?? .zero
    }

    func start(currentNode: @escaping () -> Node?) {
        self.currentNode = currentNode
        lookLater()
    }

    /// Compaction is waiting, perhaps to remove an erased customer's entries.
    func hurry() { if report.failure == nil { nextWrite = min(nextWrite, uptime) } }

    /// A backup has been written. Repeated gaps get ever fewer, because each is a full copy.
    func didMakeBase() {
        if report.needsBase { awaitsBaseCopy = true }
        extraBases = report.needsBase ? extraBases + 1 : 0
        nextBase = uptime + interval * (1 << min(2 * extraBases, Self.maxBackoff))
        (hasNewBase, nextWrite) = (true, uptime)
    }

    /// Writes a last segment while the log is still open. A hung disk does not block the exit.
    func close() {
        end.give()
        let (shared, log, done) = (shared, log, DispatchSemaphore(value: 0))
        let (source, workers) = (loop.isIsolated ? nil : source, workers)
        Thread.detachNewThread {
            do {
                let now = WallClock.now() / 1000
                if let source {
                    try shared.writer.withLock { try $0.append(from: source, at: now) }
                }
            } catch {
                log.error("archiving the log failed", ["reason": .text("\(error)")])
            }
            workers.shutDown()
            done.signal()
        }
        _ = done.wait(timeout: .now() + .seconds(Self.closeSeconds))
    }

    /// The lines for `/metrics`.
    func write(to out: inout MetricsWriter) {
        guard isEnabled, !loop.isIsolated else { return }
        out.gauge(
            "roundhouse_archive_last_success_timestamp_seconds", lastSuccess,
            help: "Unix time up to which the log is archived and copied; 0 before the first time.")
        out.counter(
            "roundhouse_archive_failures_total", failures,
            help: "Archive segments and archive commands that failed.")
        out.counter(
            "roundhouse_archive_gaps_total", report.gaps, help: "Gaps found in the log archive.")
    }

    private var uptime: Duration { .nanoseconds(loop.now) }

    private var source: ArchiveWriter.Source? {
        guard isEnabled, let node = currentNode(), node.host.standing != .empty else { return nil }
        let status = node.readReplica { $0.status }
        // After a start, the node must first apply again what it had applied before.
        let hasCaughtUp = report.position != nil || end.isGiven || node.whyNotCurrent == nil
        let isSound = !status.isSuspended && node.readReplica { $0.failure == nil }
        guard hasCaughtUp, isSound, status.applied > .zero else { return nil }
        let key = node.secrets.active.fingerprint
        let isRotated = key == node.state.keyRotation?.fingerprint
        return ArchiveWriter.Source(
            log: node.stores.log.store, statePath: node.stores.statePath,
            floor: report.position == nil ? node.compaction.floor : node.logBase,
            applied: status.applied,
            header: SegmentCodec.Header(digest: status.digest, key: isRotated ? nil : key))
    }

    private func lookLater() {
        _ = loop.schedule(after: Self.tick) { [weak self] in self?.look() }
    }

    private func look() {
        // A rehearsal's folder and command may be production's. An empty node may yet join one.
        guard !loop.isIsolated else { return }
        guard let node = currentNode(), node.host.standing != .empty else { return lookLater() }
        let (began, source) = (uptime, source)
        holdsUntil = holdsUntil ?? began + interval + Self.grace
        let isLong = report.position.map {
            node.appliedIndex.rawValue > $0.rawValue + Self.maxEntries
        }
        let writes = began >= nextWrite || (isLong == true && report.failure == nil)
        let (pruner, count) = (pruner, pruner.report.count)
        let surveys = began >= nextSurvey || hasNewBase || count != pruned
        pruned = count
        guard surveys || (writes && source != nil) else { return lookLater() }
        if source != nil { nextWrite = began + interval }
        if surveys { nextSurvey = began + interval * Self.intervalsPerSurvey }
        if hasNewBase { (hasNewBase, report.needsBase) = (false, false) }
        let (shared, now, isCurrent) = (shared, WallClock.now() / 1000, node.whyNotCurrent == nil)
        let members = isCurrent && surveys ? node.members : nil
        // One segment and one command run at a time, so the queue has room.
        _ = workers.submit(on: loop) { () -> Report in
            pruner.makeRoom()
            return shared.writer.withLock { writer in
                if let members { writer.expireFolders(except: members, at: now) }
                return Self.work(&writer, source, surveys: surveys, at: now)
            }
        } completion: { [self] result in
            if result.gaps > report.gaps { lastGap = uptime }
            report = result
            if let reason = result.failure {
                failures += 1
                log.error("archiving the log failed", ["reason": .text(reason)])
            } else if source != nil {
                holdsUntil = began + interval + Self.grace
                if isCurrent, !result.needsBase, !awaitsBaseCopy { archivedAt = now }
                copy()
            }
            lookLater()
        }
    }

    private static func work(
        _ writer: inout ArchiveWriter, _ source: ArchiveWriter.Source?, surveys: Bool, at now: Int64
    ) -> Report {
        if surveys { writer.survey(at: now) }
        var failure: String?
        do {
            if let source { try writer.append(from: source, at: now) }
        } catch {
            failure = "\(error)"
        }
        return Report(
            position: writer.position, needsBase: writer.needsBase,
            restorableSince: writer.restorableSince, gaps: writer.gaps, written: writer.written,
            failure: failure)
    }

    /// Runs the command if there is anything new. After a failure, it runs in the next interval.
    private func copy() {
        guard !isCopying else { return }
        guard !withholdsCopies else {
            if !hasLoggedWithholding {
                log.warning("backup commands do not run until the cluster has a project")
            }
            return hasLoggedWithholding = true
        }
        guard let command, copied != report.written else { return lastSuccess = archivedAt }
        isCopying = true
        let (folder, log, end, written, time) = (folder, log, end, report.written, archivedAt)
        // See `look`.
        _ = workers.submit(on: loop) { () -> Bool in
            do throws(ChildProcess.Failure) {
                try command.run(for: folder) { end.isGiven }
                return true
            } catch {
                guard !end.isGiven else { return false }
                log.error(
                    "archive command failed",
                    [
                        "reason": .text("\(command.program) \(error.reason)"),
                        "output": .text(error.output),
                    ])
                return false
            }
        } completion: { [self] isDone in
            (isCopying, hasCopyFailed) = (false, !isDone)
            guard isDone else { return failures += 1 }
            (copied, lastSuccess) = (written, time)
            copy()
        }
    }
}
