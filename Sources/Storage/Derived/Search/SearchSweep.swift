import Routing
import Synchronization
import Wire

/// Removes the texts of erased and deleted sessions from search.db, and rewrites the partitions
/// that had them.
///
/// The node reports the sessions of each erasure. Deleted sessions are found by comparing search.db
/// with state.db, and so are erased ones that the node can no longer list.
struct SearchSweep: Sendable {
    /// Whether a sweep has work to do.
    enum Status {
        case idle
        /// It has work, but must wait.
        case resting
        case busy
    }

    /// The rest after a comparison is this many times as long as it and its rewriting took.
    private static let restParts: Int64 = 50

    private struct Comparison {
        /// The marks of state.db at its start.
        let erased: Int64
        let purged: Int64
        /// The last session that was compared.
        var after: Int64 = 0
    }

    let erasures = ReportedErasures()
    /// The longest rest, in nanoseconds.
    private let maxRest: Int64
    private var comparison: Comparison?
    /// Nanoseconds of work since a comparison began; nil once its texts have left the file.
    private var spent: Int64?
    private var compareAt: Int64 = 0

    init(maxRest: Duration = .zero) { self.maxRest = nanoseconds(maxRest) }

    /// Does a bounded amount of work: at most `rows` sessions and `rows` texts.
    mutating func step(
        _ store: SearchStore, _ reader: StateReader, rows: Int
    ) throws(StorageError) -> Status {
        let start = monotonicNanoseconds()
        let progress = try store.progress()
        let (erased, purged) = (try reader.erasureMark(), try reader.purgeMark())
        var isDue = purged != progress.swept && start >= compareAt
        if progress.erased < erased {
            switch erasures.sessions(after: progress.erased, through: erased) {
            case .unreported: break
            case .unknown: isDue = true
            case .known(let sessions):
                if try store.remove(sessions, limit: rows) < rows {
                    try reindexRedacted(through: erased, store, reader)
                    try store.note(erased: erased)
                }
                return .busy
            }
        }
        // An erasure does not wait for the end of a comparison.
        if try store.erasedThrough() < progress.erased || comparison == nil {
            if try rewrite(store, reader, rows: rows) { return worked(since: start) }
            guard try store.wipe() else { return .resting }
        }
        if comparison != nil {
            try compare(store, reader, rows: rows)
            return worked(since: start)
        }
        if let spent = spent.take() {
            compareAt = start + min(spent * Self.restParts, maxRest)
            return .busy
        }
        if isDue {
            (comparison, spent) = (Comparison(erased: erased, purged: purged), 0)
            return .busy
        }
        if try store.mergePartition() { return .busy }
        return purged == progress.swept && erased <= progress.erased ? .idle : .resting
    }

    private mutating func worked(since start: Int64) -> Status {
        spent = spent.map { $0 + monotonicNanoseconds() - start }
        return .busy
    }

    private mutating func compare(
        _ store: SearchStore, _ reader: StateReader, rows: Int
    ) throws(StorageError) {
        guard let current = comparison else { return }
        let known = try store.sessions(after: current.after, limit: rows)
        let gone = try reader.forgottenSessions(among: known)
        if !gone.isEmpty, try store.remove(gone, limit: rows) == rows { return }
        if known.count == rows, let last = known.last {
            comparison?.after = last
        } else {
            try reindexRedacted(through: current.erased, store, reader)
            try store.note(erased: current.erased, swept: current.purged)
            comparison = nil
        }
    }

    /// Marks the partitions with items that erasures redacted in other customers' sessions.
    private func reindexRedacted(
        through end: Int64, _ store: SearchStore, _ reader: StateReader
    ) throws(StorageError) {
        let start = try store.progress().erased
        guard start < end else { return }
        // The scrub reports a row that cannot be decoded.
        let finished = try reader.scan(.erasure, after: nil, limit: .max)
            .compactMap { try? Erasure(id: ErasureID($0.major), value: $0.value) }
            .filter { $0.finishedAt != nil }
        // The state has forgotten some of them, which may have redacted anything.
        let isIncomplete =
            finished.count >= Erasure.Limits.finished
            && finished.allSatisfy { $0.finishedIndex > start }
        let recent = finished.filter { $0.finishedIndex > start && $0.finishedIndex <= end }
        let indexes = isIncomplete ? [0...end] : recent.compactMap(\.redactedIndexes)
        if !indexes.isEmpty { try store.reindex(indexes) }
    }

    /// Moves some texts out of a stale partition; false if there is none.
    private func rewrite(
        _ store: SearchStore, _ reader: StateReader, rows: Int
    ) throws(StorageError) -> Bool {
        guard var move = try store.nextMove(limit: rows) else { return false }
        try reader.inOneTransaction { () throws(StorageError) in
            for (position, hit) in move.hits.enumerated() where !hit.isCustomer {
                move.texts[position] = try reader.searchedText(of: hit)
            }
        }
        try store.finish(move)
        return true
    }
}

/// A finished erasure, as the search index needs it.
public struct FinishedErasure: Hashable, Sendable {
    let index: Int64
    /// Nil if some of them have left memory.
    let sessions: [SessionID]?

    /// The erasures that a state remembers, oldest first.
    public static func all(in state: RoutingState) -> [FinishedErasure] {
        state.finishedErasures.map { erasure in
            let sessions = state.sessions(of: erasure)
            return FinishedErasure(
                index: erasure.finishedIndex,
                sessions: sessions.count == Int(erasure.sessions) ? sessions : nil)
        }
    }
}

/// Carries the node's finished erasures to the indexer's thread.
final class ReportedErasures: Sendable {
    enum Sessions {
        case unreported
        case unknown
        case known([Int64])
    }

    let list = Mutex<[FinishedErasure]>([])

    /// The sessions of the erasures that finished in a range of log indexes.
    func sessions(after start: Int64, through end: Int64) -> Sessions {
        let all = list.withLock { $0 }
        guard let first = all.first, let last = all.last, last.index >= end else {
            return .unreported
        }
        let wanted = all.filter { $0.index > start && $0.index <= end }
        guard all.count < Erasure.Limits.finished || first.index <= start,
            wanted.allSatisfy({ $0.sessions != nil })
        else { return .unknown }
        return .known(wanted.flatMap { $0.sessions ?? [] }.map(\.rawValue))
    }
}

extension StateReader {
    /// The log index of the last entry that deleted history rows; 0 if none did.
    func purgeMark() throws(StorageError) -> Int64 { try index(in: .purgeMark) }

    /// The sessions that were deleted or erased.
    fileprivate func forgottenSessions(among ids: [Int64]) throws(StorageError) -> [Int64] {
        var forgotten: [Int64] = []
        try inOneTransaction { () throws(StorageError) in
            for id in ids {
                // The scrub reports a row that cannot be decoded.
                let isErased = try row(.session, major: id).map {
                    (try? Session(id: SessionID(id), value: $0))?.isErased == true
                }
                if isErased ?? true { forgotten.append(id) }
            }
        }
        return forgotten
    }

    /// The text that is indexed for a hit; nil if the history no longer has it.
    fileprivate func searchedText(of hit: SearchHit) throws(StorageError) -> Text? {
        guard let row = try row(.history, major: hit.session.rawValue, minor: hit.ordinal),
            // The scrub reports a row that cannot be decoded.
            let history = try? HistoryItem(value: row), let item = SearchItem(history),
            item.id == hit.id
        else { return nil }
        return try text(of: item, in: hit.session.rawValue)
    }

    /// An item's text. An edited caption replaces its message in search results, so it gets the
    /// file's name too.
    func text(of item: SearchItem, in session: Int64) throws(StorageError) -> Text {
        guard let ordinal = item.edited,
            let row = try row(.history, major: session, minor: ordinal),
            // The scrub reports a row that cannot be decoded.
            case .outbound(let message)? = (try? HistoryItem(value: row))?.what,
            let name = message.file?.attachment.name
        else { return item.text }
        return item.text.joined(name)
    }
}
