import Base
import Foundation
import Raft
import Replica
import Routing
import Storage

/// The backups and segments of one cluster in the directories given to `restore`.
struct ArchiveCatalog {
    /// A segment that was read, or should have been.
    struct Segment {
        let file: SegmentFile
        /// The state's digest after it; nil if it is damaged or missing.
        var digest: UInt64?
        /// The cluster key that its header names.
        var key: [UInt8]?
        /// Its last entry that is not after the target.
        var wanted: LogIndex?
        var lastCommand: (index: LogIndex, time: LogTime)?
        var resets: [LogIndex] = []
    }

    /// By history, then by index.
    private(set) var bases: [BaseBackup] = []
    /// By first index.
    private(set) var segments: [Segment] = []
    /// The backup that the operator chose, if any.
    private var chosen: BaseBackup?
    private var unverified: Set<SegmentFile> = []
    /// The files that the operator's choice leaves out, with the times that they reach.
    private(set) var excluded: [(path: String, time: LogTime)] = []
    /// The highest index in any file, including those that are not used.
    private(set) var highestIndex = LogIndex.zero
    /// The histories that have a segment, or the name of one.
    private(set) var archivedHistories: Set<UInt64> = []
    /// The files that were found only beside a backup, or in the node's own backup directory.
    private(set) var unnamed: Set<String> = []
    /// The directory of the backup that the operator chose.
    private(set) var neighbourhood: String?
    /// Whether the operator named a backup only to restore its state, and not to choose a node.
    private let readsAllLineages: Bool
    private var found: Set<String> = []
    /// The files that cannot be used, and why.
    var problems: [String] = []

    /// Searches directories recursively. If one of the paths is a backup, only the files of its
    /// lineage are used, unless `readsAllLineages` is set. `own` is the node's backup directory,
    /// which need not exist.
    init(_ paths: [String], own: String?, cluster: String, readsAllLineages: Bool) throws {
        self.readsAllLineages = readsAllLineages
        var files: Set<SegmentFile> = []
        for path in paths { try search(path, cluster: cluster, &files) }
        let named = found
        if let chosen { searchBeside(chosen.path, cluster: cluster, &files) }
        if let own, access(own, R_OK) == 0 {
            try search(own + "/.", cluster: cluster, &files)
        } else if let own, errno != ENOENT {
            problems.append("\(own): cannot be read")
        }
        unnamed = found.subtracting(named)
        highestIndex = (files.map(\.last) + bases.map(\.mark.index)).max() ?? .zero
        unverified = files
        let empty = EmptySeries.find(bases, files).filter { $0 != chosen?.lineage }
        for lineage in empty.sorted(by: { $0.source < $1.source }) {
            setAside(lineage, "started empty and never had a project")
        }
        files = unverified
        if let own = chosen?.lineage, !readsAllLineages {
            excluded = bases.filter { $0.lineage != own }.map { ($0.path, $0.time) }
            for file in files where file.lineage != own {
                excluded.append((file.path, LogTime(milliseconds: file.time * 1000)))
            }
            bases.removeAll { $0.lineage != own }
            files = files.filter { $0.lineage == own }
        }
        bases.sort { ($0.lineage.history, $0.mark.index) < ($1.lineage.history, $1.mark.index) }
        unverified = files
        archivedHistories = Set(files.map(\.lineage.history))
    }

    /// Whether any file goes beyond the backup that the operator chose.
    var continuesChosen: Bool {
        guard let chosen else { return false }
        let start = (chosen.lineage.history, chosen.mark.index)
        return unverified.contains { ($0.lineage.history, $0.last) > start }
            || bases.contains { ($0.lineage.history, $0.mark.index) > start }
    }

    /// Leaves out the files of another cluster with the same name.
    private mutating func setAside(_ lineage: Lineage, _ reason: String) {
        let files = (segments.map(\.file) + unverified).filter { $0.lineage == lineage }
        if let path = bases.first(where: { $0.lineage == lineage })?.path ?? files.map(\.path).min()
        {
            problems.append("\(path): its series is set aside, because that cluster \(reason)")
        }
        bases.removeAll { $0.lineage == lineage }
        segments.removeAll { $0.file.lineage == lineage }
        unverified.subtract(files)
    }

    /// Reads the segments that follow a backup, and checks that they are all of one cluster.
    mutating func verify(
        after base: BaseBackup, _ target: RestoreTarget, _ progress: BackupProgress
    ) throws {
        let history = base.lineage.history
        if let pair = outlivedHistory { throw mismatch(pair.0, pair.1) }
        bases.removeAll { $0.lineage.history < history }
        // An earlier reset of log time can explain a contradiction.
        for start in [base.mark.index, .zero] {
            let files = unverified.filter { ($0.lineage.history, $0.last) > (history, start) }
            unverified.subtract(files)
            for (place, file) in files.sorted(by: { $0.path < $1.path }).enumerated() {
                try progress.step("Verifying segments", Int64(place), of: Int64(files.count))
                verify(file, target)
            }
            segments.sort { $0.file.first < $1.file.first }
            if contradiction == nil { return }
        }
        // Nodes that were started with empty disks found a new cluster, which may have no backup.
        let lineages = Set(bases.map(\.lineage))
        if let stray = segments.first(where: { !lineages.contains($0.file.lineage) }) {
            problems.append("\(stray.file.path): it and the rest of its series have no backup")
            segments.removeAll { !lineages.contains($0.file.lineage) }
        }
        while let (one, other, younger) = contradiction {
            guard case .time(let time) = target, younger.history == history,
                bases.allSatisfy({ $0.lineage != younger || $0.time > time })
            else { throw mismatch(one, other) }
            setAside(younger, "is another one, whose backups begin after the target")
        }
    }

    /// The error for two files that cannot both be this cluster's.
    func mismatch(_ file: String, _ other: String) -> StorageError {
        let choices = Dictionary(grouping: bases, by: \.lineage).map { lineage, own in
            let newest = own[own.count - 1]
            let files = (segments.map(\.file) + unverified).filter { $0.lineage == lineage }
            let last = files.map(\.last).reduce(newest.mark.index, max)
            let end = files.map { $0.time * 1000 }.reduce(newest.time.milliseconds, max)
            let span = [own[0].time.milliseconds, end].map { RFC3339.text(milliseconds: $0) }
            return "\n  \(newest.path) (from \(span[0]) to \(span[1]), through entry \(last))"
        }
        let remedy =
            readsAllLineages
            ? ". The newest backup of each node is:"
            : ", or add one of these backups to the command to use only its node's files:"
        return StorageError(
            .foreign, file: file,
            "is not of the same history as \(other); move the wrong cluster's files away\(remedy)"
                + choices.sorted().joined())
    }

    private mutating func search(_ root: String, cluster: String, _ files: inout Set<SegmentFile>)
        throws
    {
        var status = stat()
        guard stat(root, &status) == 0, access(root, R_OK) == 0 else {
            throw Roundhouse.StartFailure(
                description: "cannot read \(root): \(String(cString: strerror(errno)))",
                code: EX_NOINPUT)
        }
        guard status.st_mode & S_IFMT == S_IFDIR else {
            let base = try BaseBackup(path: root)
            guard base.cluster == cluster, chosen == nil else {
                throw StorageError(.foreign, file: root, "name only one backup, of \(cluster)")
            }
            chosen = base
            found.insert(URL(fileURLWithPath: root).resolvingSymlinksInPath().path)
            return bases.append(base)
        }
        take(list(URL(fileURLWithPath: root).resolvingSymlinksInPath().path), cluster, &files)
    }

    /// Takes only what a node writes, because a backup can lie in any directory, however large.
    private mutating func searchBeside(
        _ backup: String, cluster: String, _ files: inout Set<SegmentFile>
    ) {
        let folder = URL(fileURLWithPath: backup).resolvingSymlinksInPath()
            .deletingLastPathComponent().path
        neighbourhood = folder
        // The caller warns if nothing is found.
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        for name in names.sorted()
        where name.hasPrefix("archive-\(cluster)-node") || name.hasPrefix("backup-\(cluster)-node")
        {
            let path = URL(fileURLWithPath: "\(folder)/\(name)").resolvingSymlinksInPath().path
            take(list(path), cluster, &files)
        }
    }

    private mutating func take(
        _ paths: [String], _ cluster: String, _ files: inout Set<SegmentFile>
    ) {
        // A copy may have lost its folder's name; the digests then tell whose it is.
        func isFolder(_ name: Substring?) -> Bool {
            guard let name, name.hasPrefix("archive-"), name.contains("-node") else { return true }
            let prefix = "archive-\(cluster)-node"
            return name.hasPrefix(prefix) && UInt64(name.dropFirst(prefix.count)) != nil
        }
        for path in paths where found.insert(path).inserted {
            let names = path.split(separator: "/")
            let (name, end) = (names.last ?? "", ArchiveWriter.newestEnd)
            if let file = SegmentFile(path: path) {
                if isFolder(names.dropLast(2).last) { files.insert(file) }
            } else if path.hasSuffix(end), isFolder(names.dropLast().last) {
                // Without this file, only a missing last segment goes unnoticed.
                let newest = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
                let file = SegmentFile(path: path.dropLast(end.count) + newest)
                guard let file else { continue }
                files.insert(file)
                if access(file.path, F_OK) != 0 { found.insert(file.path) }
            } else if name.hasPrefix("backup-\(cluster)-node"), name.hasSuffix(".db") {
                do {
                    let base = try BaseBackup(path: path)
                    if base.cluster == cluster { bases.append(base) }
                } catch {
                    problems.append(error.description)
                }
            }
        }
    }

    /// The files below a path. Links to directories are not followed.
    private mutating func list(_ path: String) -> [String] {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR else { return [path] }
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else {
            problems.append("\(path): cannot be read")
            return []
        }
        return names.sorted().flatMap { list("\(path)/\($0)") }
    }

    private mutating func verify(_ file: SegmentFile, _ target: RestoreTarget) {
        var segment = Segment(file: file)
        let history = file.lineage.history
        do {
            let header = try file.read { entry in
                let time = logTime(of: entry)
                if let time { segment.lastCommand = (entry.index, time) }
                if resetsTime(entry) { segment.resets.append(entry.index) }
                if target.includes(entry.index, at: time, history: history) {
                    segment.wanted = entry.index
                }
            }
            (segment.digest, segment.key) = (header.digest, header.key)
        } catch {
            let isMissing = access(file.path, F_OK) != 0
            // The newest segment expires like any other.
            let isCovered = bases.contains {
                $0.lineage == file.lineage && $0.mark.index >= file.last
            }
            if isMissing, isCovered { return }
            problems.append(isMissing ? "\(file.path): is missing" : "\(error)")
        }
        segments.append(segment)
    }

    /// Two files of different data directories whose indexes and times are in opposite orders, as
    /// happens if two clusters have the same name.
    private var contradiction: (String, String, younger: Lineage)? {
        typealias Point = (lineage: Lineage, index: LogIndex, time: LogTime, path: String)
        var points: [Point] = bases.map { ($0.lineage, $0.mark.index, $0.time, $0.path) }
        for segment in segments {
            guard let last = segment.lastCommand else { continue }
            points.append((segment.file.lineage, last.index, last.time, segment.file.path))
        }
        points.sort { ($0.lineage.history, $0.index) < ($1.lineage.history, $1.index) }
        let resets = segments.flatMap(\.resets)
        for (a, b) in zip(points, points.dropFirst())
        where a.lineage.history == b.lineage.history && a.lineage != b.lineage && a.time > b.time {
            if !resets.contains(where: { a.index < $0 && $0 <= b.index }) {
                return (a.path, b.path, a.lineage)
            }
        }
        return nil
    }

    /// The newest segment and a backup of a later history, if the segment is newer than all of that
    /// history. The later one has then not replaced the earlier one.
    private var outlivedHistory: (String, String)? {
        guard
            let newest = unverified.max(by: {
                ($0.time, $0.lineage.history) < ($1.time, $1.lineage.history)
            }),
            let last = bases.last, last.lineage.history > newest.lineage.history,
            last.lineage.history / 1000 < newest.time, last.time.milliseconds / 1000 < newest.time
        else { return nil }
        return (newest.path, last.path)
    }
}
