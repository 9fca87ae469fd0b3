import Base
import Foundation
import Raft
import Replica
import Routing
import Storage
import Wire

/// Applies the log archive to a base backup up to a target, and then reads on to the archive's end
/// to learn what must not be forgotten. Memory holds one block of entries, two states and the
/// messages after the target.
package final class ArchiveReplay {
    /// Entries that no intact segment has.
    package struct Gap {
        /// The missing entries.
        package let entries: ClosedRange<LogIndex>
        /// The last known log time before them.
        package let after: LogTime
        /// The later backup that shows their effects; nil if there is none.
        package var backup: String?
        /// Whether they are a whole history that has no backup to apply them to.
        package var lacksBase = false
    }

    /// An entry of the audit log with its log index.
    package typealias Change = (index: Int64, line: AuditLine)

    /// How many audited changes are shown on each side of the target.
    package static let maxChanges = 15
    /// The rows are written in transactions of about this size.
    private static let batchBytes = 8 << 20

    /// The backup that it starts from.
    package let base: BaseBackup
    /// The state to restore.
    package private(set) var restored: OfflineReplay
    /// The fingerprint of that state's cluster key; nil if only its rotation or secrets can tell.
    package private(set) var restoredKey: [UInt8]?
    /// What followed that state.
    package private(set) var later = LaterHistory(after: ReplicatedState(), at: 0)
    /// The gaps after that state.
    package private(set) var gaps: [Gap] = []
    /// When the later histories in the archive began.
    package private(set) var laterHistories: [LogTime] = []
    /// The last audited changes that are restored.
    package private(set) var changesBefore: [Change] = []
    /// The audited changes that are not.
    package private(set) var changesAfter: [Change] = []
    /// The log time of the command that follows the restored state; nil if that is not known.
    private var nextTime: LogTime?
    /// The log time at which the archive ends.
    package private(set) var endTime: LogTime
    /// The highest node ID that was ever used.
    package private(set) var highestNode = NodeID(0)

    /// The point to restore to.
    package let target: RestoreTarget
    private var evictions = ReplayedEvictions()
    private var catalog: ArchiveCatalog
    private let adoptsKey: Bool
    /// Segments whose digests differ from the replay's, until a later digest confirms the replay.
    private var disputed: [SegmentFile] = []
    private var refuted: Set<Lineage> = []
    private let wanted: LogIndex
    private let progress: BackupProgress
    /// The fingerprints of the keys that the cluster is known to have had.
    private var keys: Set<[UInt8]> = []

    /// Finds and loads the newest usable backup before the target. The node's own backup
    /// directory and the archive beside a named backup are read as well, but only `paths` decide
    /// what is restored.
    package init(
        _ paths: [String], for configuration: NodeConfiguration, target: RestoreTarget,
        adoptsKey: Bool, _ progress: BackupProgress
    ) throws {
        let cluster = configuration.cluster
        var catalog = try Self.catalog(paths, for: configuration, target)
        let named = catalog.bases.filter { !catalog.unnamed.contains($0.path) }
        let early = named.filter {
            target.includes($0.mark.index, at: $0.time, history: $0.lineage.history)
        }
        var found: (BaseBackup, OfflineReplay)?
        for base in early.reversed() {
            found = try Self.load(base, progress, &catalog.problems).map { (base, $0) }
            if found != nil { break }
        }
        guard let (base, replay) = found else {
            let oldest = named.map(\.time.milliseconds).min().map {
                " before the target; the oldest is of \(RFC3339.text(milliseconds: $0))"
            }
            let problem = "no usable backup of the cluster \(cluster)\(oldest ?? "")"
            throw StorageError(
                .unavailable, file: paths.joined(separator: ", "),
                ([problem] + catalog.problems).joined(separator: "\n  "))
        }
        try catalog.verify(after: base, target, progress)
        (self.adoptsKey, self.target) = (adoptsKey, target)
        let own = catalog.segments.filter { $0.file.lineage.history == base.lineage.history }
            .filter { !catalog.unnamed.contains($0.file.path) }
        wanted = own.compactMap(\.wanted).max() ?? .zero
        (self.catalog, self.base, self.progress) = (catalog, base, progress)
        (restored, endTime) = (replay, base.time)
    }

    /// Whether the files beside a backup, or the node's own, tell anything about a later time.
    package static func continues(_ backup: String, for configuration: NodeConfiguration) throws
        -> Bool
    {
        // The restore of the backup alone explains why the file cannot be used.
        guard (try? BaseBackup(path: backup))?.cluster == "\(configuration.cluster)" else {
            return false
        }
        return try catalog([backup], for: configuration, .backup).continuesChosen
    }

    private static func catalog(
        _ paths: [String], for configuration: NodeConfiguration, _ target: RestoreTarget
    ) throws -> ArchiveCatalog {
        try ArchiveCatalog(
            paths, own: configuration.backup?.directory, cluster: "\(configuration.cluster)",
            readsAllLineages: target == .backup)
    }

    /// The files that could not be used, and why.
    package var problems: [String] { catalog.problems }

    /// The newest file that naming a backup has left out, if it is newer than all that was read.
    package var unread: String? {
        catalog.excluded.filter { $0.time > endTime }.max { $0.time < $1.time }?.path
    }

    /// Whether the backup's history has no segment at all.
    package var lacksSegments: Bool { !catalog.archivedHistories.contains(base.lineage.history) }

    /// The start of the history that ran at the target time, if it has no backup before that time.
    package var unreachedHistory: LogTime? {
        guard case .time(let time) = target else { return nil }
        return laterHistories.last { $0 <= time }
    }

    /// Whether entries after the restored one could not be read or applied.
    package var isIncomplete: Bool {
        !gaps.isEmpty || unread != nil || lacksSegments || unreachedHistory != nil
    }

    /// Whether the restored state is known to be the one at the target.
    package var reachesTarget: Bool {
        guard restored.index >= wanted else { return false }
        switch target {
        case .backup: return true
        case .entry(let index): return restored.index == index
        case .time(let time):
            return unreachedHistory == nil
                && (restored.meta.time == time || time < nextTime ?? time)
        case .latest:
            let named = catalog.segments.map(\.file).filter { !catalog.unnamed.contains($0.path) }
            return !lacksSegments && !named.contains { $0.last > restored.index }
        }
    }

    /// A directory that was not named, and whose segments go beyond the restored entry. `own` is
    /// the node's backup directory.
    package func furtherDirectory(own: String?) -> String? {
        let further = catalog.segments.map(\.file).filter {
            $0.last > restored.index && catalog.unnamed.contains($0.path)
        }
        guard let path = further.last?.path else { return nil }
        return catalog.neighbourhood.flatMap { path.hasPrefix($0 + "/archive-") ? $0 : nil } ?? own
    }

    /// The customers whose conversations went on after the restored entry, unless they are erased.
    package var customers: some Sequence<LaterConversations.Customer> {
        later.customers { try evictions.read($0, after: base) }
    }

    /// How many customers were erased after the restored entry.
    package var erasureCount: Int {
        later.erasures.count { try evictions.read($0, after: base) }
    }

    /// The start of the new history, after `run`, for a cluster with these keys. Changes no file.
    package func continuation(_ choices: LaterHistory.Choices, secrets: Keyring) throws
        -> Continuation
    {
        let wall = LogTime(milliseconds: WallClock.now())
        return try later.continuation(
            at: NewHistory.index(after: Int64(catalog.highestIndex.rawValue), at: wall),
            time: restored.meta.time, end: endTime, wall: wall, choices,
            reading: { [evictions, base] in try evictions.read($0, after: base) }
        ) { new, old, kind in
            let purpose: Secrets.Purpose =
                switch kind {
                case .botToken: .botToken
                case .webhookSecret: .webhookSecret
                case .twoFactor: .twoFactorSecret
                case .hookSecret: .hookSecret
                case .conversionSecret: .conversionSecret
                case .translationKey: .translationKey
                case .programWebhook: .programWebhook
                case .clientSecret: .ssoSecret
                }
            return secrets.open(new, for: purpose).map {
                $0 == secrets.open(old, for: purpose) ? old : secrets.seal($0, for: purpose)
            }
        }
    }

    /// Reads the archive. `store` is a copy of `base`, which gets the rows up to the target.
    package func run(writingTo store: StateStore?) throws {
        try DirectoryInspection.visitRows(of: [.audit], in: base.path) { _, index, _, value in
            noteChange(index, value, isRestored: true)
        }
        keys = try Self.keys(of: base, restored)
        try restore(to: store)
        later = LaterHistory(after: restored.state, at: Int64(restored.index.rawValue))
        try readOn(from: restored, of: base)
        let histories = catalog.bases.map(\.lineage) + catalog.segments.map(\.file.lineage)
        for history in Set(histories.map(\.history)).sorted() where history > base.lineage.history {
            laterHistories.append(LogTime(milliseconds: Int64(clamping: history)))
            later.noteNewHistory()
            if gaps.isEmpty { later.erasures.knownThrough = endTime }
            if let (backup, replay) = try nextBackup(in: history, after: .zero) {
                if let start = try archivedStart(before: backup) {
                    try skim(history, after: LogIndex(start.rawValue - 1), upTo: backup)
                } else {
                    later.noteGap()
                }
                try note(backup, replay)
                try readOn(from: replay, of: backup)
            } else if let indexes = span(of: history) {
                gaps.append(Gap(entries: indexes, after: endTime, lacksBase: true))
                try skim(history, after: LogIndex(indexes.lowerBound.rawValue - 1), upTo: nil)
            }
        }
        if isIncomplete { later.noteGap() }
    }

    /// The first entry of a later history, if the segments lead from it to this backup.
    private func archivedStart(before backup: BaseBackup) throws -> LogIndex? {
        let files = intactSegments(of: backup.lineage.history).map(\.file)
        guard let oldest = files.first else { return nil }
        var head: [Entry] = []
        try oldest.read { if head.count < 2 { head.append($0) } }
        // A history begins with a membership of one node, in a term of its own.
        guard head.count == 2, head[0].kind == .configuration, head[0].term < head[1].term,
            Configuration(encoded: head[0].payload)?.members.count == 1
        else { return nil }
        let reached = files.reduce(oldest.last) { $1.first <= $0.next ? max($0, $1.last) : $0 }
        return reached >= backup.mark.index ? oldest.first : nil
    }

    private func restore(to store: StateStore?) throws {
        var (rows, bytes) = ([RowChange](), 0)
        restoredKey = try StateBackup.keyFingerprint(of: base.path)
        var rotation = restored.state.routing.keyRotation
        try follow(&restored, from: base, through: wanted) { replay, _, segment in
            // `key adopt` leaves no log entry, so only the segments show it.
            let isRotated = rotation != replay.state.routing.keyRotation
            if let key = segment.key {
                // After a crash, the switch can be anywhere in the first segment of the new key.
                restoredKey = key == restoredKey || replay.index == segment.file.last ? key : nil
            } else if isRotated {
                restoredKey = nil
            }
            rotation = replay.state.routing.keyRotation
            noteChanges(in: replay, isRestored: true)
            evictions.note(replay.applied.rows)
            guard let store else { return }
            rows += replay.applied.rows
            for row in replay.applied.rows { bytes += 64 + (row.value?.count ?? 0) }
            guard bytes >= Self.batchBytes else { return }
            try store.writeAndCheckpoint(rows, applied: replay.mark)
            (rows, bytes) = ([], 0)
        }
        try store?.writeAndCheckpoint(rows, applied: restored.mark)
    }

    /// Reads the rest of one history. After a gap, it continues from the next backup.
    private func readOn(from start: OfflineReplay, of first: BaseBackup) throws {
        var next: (backup: BaseBackup, replay: OfflineReplay)? = (first, start)
        let history = first.lineage.history
        while var current = next.take() {
            let backup = current.backup
            try follow(&current.replay, from: backup, through: nil) { replay, result, _ in
                noteChanges(in: replay, isRestored: false)
                guard let result else { return }
                if nextTime == nil, backup.path == base.path { nextTime = replay.meta.time }
                later.note(result.command, result.outcome, in: replay)
            }
            if let file = disputed.first { throw catalog.mismatch(file.path, backup.path) }
            let (index, meta) = (current.replay.index, current.replay.meta)
            later.noteEnd(current.replay.state.routing)
            keys.formUnion(try Self.keys(of: backup, current.replay))
            endTime = meta.time
            highestNode = max(highestNode, meta.members?.configuration.highestUsed ?? highestNode)
            next = try nextBackup(in: history, after: index)
            try skim(history, after: index, upTo: next?.backup)
            if let next { try note(next.backup, next.replay) }
        }
    }

    /// Applies the segments that continue a replay without a gap, and compares its digest with
    /// every one that a node has recorded.
    private func follow(
        _ replay: inout OfflineReplay, from backup: BaseBackup, through limit: LogIndex?,
        _ visit: (OfflineReplay, (command: Command, outcome: Outcome)?, ArchiveCatalog.Segment)
            throws -> Void
    ) throws {
        let segments = intactSegments(of: backup.lineage.history)
        let ends = Dictionary(grouping: segments, by: \.file.last)
        let limit = limit ?? catalog.highestIndex
        for (place, segment) in segments.enumerated()
        where segment.file.first <= replay.index.next
            && replay.index < min(segment.file.last, limit)
        {
            if refuted.contains(segment.file.lineage) { continue }
            try progress.step("Applying the archive", Int64(place), of: Int64(segments.count))
            try segment.file.read { entry in
                guard entry.index > replay.index, entry.index <= limit else { return }
                let result = try replay.apply(entry, from: segment.file.path)
                if let ending = ends[entry.index] { compare(ending, with: replay.mark.digest) }
                try visit(replay, result, segment)
            }
            if let key = segment.key { keys.insert(key) }
        }
    }

    /// One node whose state was wrong must not make the other nodes' archives useless.
    private func compare(_ segments: [ArchiveCatalog.Segment], with digest: UInt64) {
        disputed += segments.filter { $0.digest != digest }.map(\.file)
            .filter { !refuted.contains($0.lineage) }
        let agreeing = segments.filter { $0.digest == digest }.map(\.file.lineage)
        refuted.subtract(agreeing)
        guard !agreeing.isEmpty else { return }
        for file in disputed
        where !agreeing.contains(file.lineage) && refuted.insert(file.lineage).inserted {
            catalog.problems.append("\(file.path): its node's state differs from the others'")
        }
        disputed = []
    }

    /// Lists the gaps up to a backup or to the end, and reads the commands between them.
    private func skim(_ history: UInt64, after start: LogIndex, upTo backup: BaseBackup?) throws {
        guard let end = backup?.mark.index ?? span(of: history)?.upperBound else { return }
        var reached = start
        func skip(through last: LogIndex) {
            guard reached < last else { return }
            gaps.append(Gap(entries: reached.next...last, after: endTime, backup: backup?.path))
            later.noteGap()
        }
        for file in intactSegments(of: history).map(\.file)
        where reached < min(file.last, end) && file.first <= end {
            skip(through: LogIndex(file.first.rawValue - 1))
            try file.read { entry in
                guard entry.index > reached, entry.index <= end else { return }
                (reached, endTime) = (entry.index, logTime(of: entry) ?? endTime)
                if let command = command(of: entry) {
                    later.noteUnapplied(command, at: Int64(entry.index.rawValue), time: endTime)
                } else if entry.kind == .configuration {
                    let used = Configuration(encoded: entry.payload)?.highestUsed
                    highestNode = max(highestNode, used ?? highestNode)
                }
            }
        }
        skip(through: end)
    }

    /// The entries that a history's files name, whether or not they are intact.
    private func span(of history: UInt64) -> ClosedRange<LogIndex>? {
        let files = catalog.segments.map(\.file).filter { $0.lineage.history == history }
        let bases = catalog.bases.filter { $0.lineage.history == history }
        let indexes = files.flatMap { [$0.first, $0.last] } + bases.map(\.mark.index)
        guard let first = indexes.min(), let last = indexes.max(), first > .zero else { return nil }
        return first...last
    }

    private func intactSegments(of history: UInt64) -> [ArchiveCatalog.Segment] {
        catalog.segments.filter { $0.file.lineage.history == history && $0.digest != nil }.filter {
            !refuted.contains($0.file.lineage)
        }
    }

    private func nextBackup(in history: UInt64, after index: LogIndex) throws
        -> (backup: BaseBackup, replay: OfflineReplay)?
    {
        for backup in catalog.bases
        where backup.lineage.history == history && backup.mark.index > index
            && !refuted.contains(backup.lineage)
        {
            guard let replay = try Self.load(backup, progress, &catalog.problems) else { continue }
            // No digest links it to the entries so far, so its key must.
            guard
                try backup.lineage.source == base.lineage.source
                    || (adoptsKey && history > base.lineage.history)
                    || !keys.isDisjoint(with: Self.keys(of: backup, replay))
            else { throw catalog.mismatch(backup.path, base.path) }
            return (backup, replay)
        }
        return nil
    }

    private func note(_ backup: BaseBackup, _ replay: OfflineReplay) throws {
        let state = replay.state.routing
        try DirectoryInspection.visitRows(of: [.session, .evictedSession], in: backup.path) {
            _, id, _, value in
            // The erasure of an unreadable session is reported as unidentified.
            guard state.isErased(SessionID(id)) == true,
                let session = try? Session(id: SessionID(id), value: value)
            else { return }
            later.erasures.note(session, in: state)
        }
        later.noteBackup(replay.state)
    }

    /// Nil if the backup is damaged.
    private static func load(
        _ backup: BaseBackup, _ progress: BackupProgress, _ problems: inout [String]
    ) throws -> OfflineReplay? {
        do {
            return try backup.load(progress)
        } catch let error as StorageError {
            if !problems.contains(error.description) { problems.append(error.description) }
            return nil
        }
    }

    private static func keys(of backup: BaseBackup, _ replay: OfflineReplay) throws -> Set<[UInt8]>
    {
        let rotation = replay.state.routing.keyRotation
        let active = [try StateBackup.keyFingerprint(of: backup.path), rotation?.fingerprint]
        return Set(active.compactMap(\.self) + (rotation?.retired ?? []).map(\.fingerprint))
    }

    private func noteChanges(in replay: OfflineReplay, isRestored: Bool) {
        for row in replay.applied.rows where row.table == .audit {
            if let value = row.value { noteChange(row.major, value, isRestored: isRestored) }
        }
    }

    private func noteChange(_ index: Int64, _ value: [UInt8], isRestored: Bool) {
        // The list is only an aid, and must not prevent a restore.
        guard let line = try? AuditLine(value: value) else { return }
        if isRestored {
            changesBefore = changesBefore.suffix(Self.maxChanges - 1) + [(index, line)]
        } else {
            changesAfter.append((index, line))
        }
    }
}
