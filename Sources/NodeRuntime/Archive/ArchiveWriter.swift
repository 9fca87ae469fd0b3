import Base
import Foundation
import Raft
import Replica
import Routing
import Storage

/// Writes, checks and expires one node's segments. Not for the loop's thread.
struct ArchiveWriter: Sendable {
    /// The node's log at one moment.
    struct Source: Sendable {
        let log: LogStore
        let statePath: String
        /// The log has, or soon will have, no entry up to this one.
        let floor: LogIndex
        let applied: LogIndex
        let header: SegmentCodec.Header
    }

    /// Appended to the folder's path for the file that names the newest segment.
    static let newestEnd = "/.newest"

    /// The directory of the segments.
    let folder: String
    /// The last entry that is archived or lost; nil before the first look at the log.
    private(set) var position: LogIndex?
    /// Whether the segments fail to lead from the newest backup to `position`.
    private(set) var needsBase = false
    /// The time of the oldest backup from which they lead to `position`.
    private(set) var restorableSince: LogTime?
    /// One outage counts once, however many entries and segments it loses.
    private(set) var gaps = 0
    /// How many segments this process has written.
    private(set) var written = 0

    private let backups: BackupFolder
    /// The name of a node's folder, without the node's ID.
    private let prefix: String
    private let directory: String
    private let dataDirectory: String
    private let maxAgeSeconds: Int64
    private let reserveBytes: UInt64
    private let log: Log
    private var lineage: Lineage?
    private var statePath = ""
    /// Whether no segment has been written since the last gap.
    private var isInGap = false
    /// The segments that should exist.
    private var known: Set<SegmentFile> = []
    /// The newest segment of an earlier run, until it is compared with the log.
    private var inherited: SegmentFile?
    /// A backup before this entry cannot be continued.
    private var oldestUsable = LogIndex.zero

    init(_ settings: BackupSettings, _ configuration: NodeConfiguration, log: Log) {
        prefix = "archive-\(configuration.cluster)-node"
        folder = "\(settings.directory)/\(prefix)\(configuration.node)"
        backups = BackupFolder(settings, configuration)
        (directory, dataDirectory) = (settings.directory, configuration.dataDirectory)
        maxAgeSeconds = Int64(settings.archiveMaxAgeMinutes) * 60
        reserveBytes = configuration.limits.diskReserveBytes
        self.log = log
    }

    /// Archives the entries through `source.applied`.
    mutating func append(from source: Source, at now: Int64) throws {
        let lineage = try resume(source, at: now)
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        if let tip = inherited {
            guard tip.last <= source.applied else {
                throw StorageError(.foreign, file: tip.path, "is ahead of this node's data")
            }
            try compare(tip, with: source, at: now)
        }
        if let position, position < source.floor {
            self.position = source.floor
            noteGap("entries \(position.next) to \(source.floor) are no longer in the log")
            needsBase = true
        }
        guard let position, position < source.applied else { return }
        if let free = DiskRoom.free(at: directory), free < reserveBytes {
            throw StorageError(
                .full, file: directory, "has less free space than limits.diskReserveMiB")
        }
        let segment = SegmentFile(
            in: folder, time: now, lineage: lineage, first: position.next, last: source.applied)
        try segment.write(from: source.log, header: source.header, draft: folder + ".partial")
        self.position = segment.last
        known.insert(segment)
        written += 1
        isInGap = false
        try DurableFile.write(
            String(segment.path.dropFirst(folder.count)), to: folder + Self.newestEnd)
    }

    /// Finds where to continue, after a start or a snapshot.
    private mutating func resume(_ source: Source, at now: Int64) throws -> Lineage {
        if let lineage, statePath == source.statePath { return lineage }
        try ArchiveSource.create(in: dataDirectory)
        let current = Lineage(
            history: try Lineage(of: source.statePath).history,
            source: ArchiveSource.read(in: dataDirectory))
        statePath = source.statePath
        guard current != lineage else { return current }
        lineage = current
        inherited = segments(in: folder).filter { $0.lineage == current }.max { $0.last < $1.last }
        position = inherited?.last ?? newestBase(at: now)?.mark.index ?? source.floor
        survey(at: now)
        return current
    }

    /// The data directory may be an older copy that has taken another course.
    private mutating func compare(_ tip: SegmentFile, with source: Source, at now: Int64) throws {
        let logged = try source.log.read(from: tip.last, through: tip.last, maxBytes: 1).first
        var archived: Entry?
        // The reason does not matter: any failure leads to a new backup.
        let isIntact = (try? tip.read { archived = $0 }) != nil
        inherited = nil
        guard !isIntact || logged.map({ $0.payload != archived?.payload }) == true else { return }
        oldestUsable = tip.last
        survey(at: now)
    }

    /// Deletes the expired segments, and checks that the others continue the newest backup.
    mutating func survey(at now: Int64) {
        unlink(folder + ".partial")
        let found = segments(in: folder)
        let missing = known.subtracting(found).map(\.path).min()
        known = expire(found, at: now)
        if let missing { noteGap("\(missing) is missing") }
        guard let position else { return }
        guard let base = newestBase(at: now) else { return needsBase = true }
        var start = position
        for segment in known.sorted(by: { $0.last > $1.last })
        where segment.lineage == lineage && segment.last >= start {
            start = min(start, LogIndex(segment.first.rawValue - 1))
        }
        start = max(start, oldestUsable)
        let isBroken = base.mark.index < start
        // An unreadable backup is no base.
        let bases = backups.times(through: now).reversed().lazy.compactMap { [backups] time in
            try? BaseBackup(path: backups.file(at: time))
        }
        restorableSince = bases.first { $0.lineage == lineage && $0.mark.index >= start }?.time
        if isBroken, !needsBase, missing == nil {
            noteGap("a segment after \(base.path) is missing or damaged")
        }
        needsBase = isBroken
    }

    /// Applies the maximum age to former members' folders. A host that returns with a new node ID
    /// leaves one behind.
    func expireFolders(except members: [NodeID], at now: Int64) {
        // `append` reports a directory that cannot be used.
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        for name in names where name.hasPrefix(prefix) {
            guard let id = UInt64(name.dropFirst(prefix.count)), !members.contains(NodeID(id))
            else { continue }
            let path = "\(directory)/\(name)"
            let kept = delete(segments(in: path)) { $0.time <= now - maxAgeSeconds }
            if kept.isEmpty { for end in [Self.newestEnd, ".partial"] { unlink(path + end) } }
        }
    }

    /// Returns the segments that remain.
    private func expire(_ segments: [SegmentFile], at now: Int64) -> Set<SegmentFile> {
        guard !segments.isEmpty else { return [] }
        let since = backups.times(through: now).last
        // An unreadable backup lets nothing expire early.
        let oldest = since.flatMap { try? BaseBackup(path: backups.file(at: $0)) }
        return delete(segments) { segment in
            if segment.time <= now - maxAgeSeconds { return true }
            guard let since, let oldest else { return false }
            if segment.lineage == oldest.lineage { return segment.last <= oldest.mark.index }
            return segment.time < since
        }
    }

    private func delete(_ segments: [SegmentFile], where hasExpired: (SegmentFile) -> Bool) -> Set<
        SegmentFile
    > {
        var kept = Set(segments)
        var failure: String?
        for segment in segments where hasExpired(segment) {
            guard unlink(segment.path) == 0 else {
                failure = "\(segment.path): \(String(cString: strerror(errno)))"
                continue
            }
            kept.remove(segment)
            // This fails until the hour's last segment is gone.
            rmdir(segment.directory)
        }
        if let failure {
            log.warning("failed to delete an old archive segment", ["reason": .text(failure)])
        }
        return kept
    }

    private mutating func noteGap(_ reason: String) {
        if !isInGap { gaps += 1 }
        isInGap = true
        log.warning("the log archive has a gap", ["reason": .text(reason)])
    }

    /// Nil unless the newest backup is readable and is this data directory's.
    private func newestBase(at now: Int64) -> BaseBackup? {
        let file = backups.times(through: now).first.map(backups.file(at:))
        let base = file.flatMap { try? BaseBackup(path: $0) }
        return base?.lineage == lineage ? base : nil
    }

    private func segments(in folder: String) -> [SegmentFile] {
        // `append` reports a directory that cannot be used.
        let paths = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
        return paths.compactMap { SegmentFile(path: "\(folder)/\($0)") }
    }
}
