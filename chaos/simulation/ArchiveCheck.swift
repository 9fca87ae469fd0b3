import Raft
import Replica
import Routing
import Wire

/// Checks that a backup plus the archived log gives the live state, and that a restore to the
/// backup's time is consistent and repeats no message.
struct ArchiveCheck {
    private var disk = SimulatedDisk()
    private let archived: [Entry]

    /// `log` has every committed entry. Those after the backup pass through a segment.
    init(_ backup: SimulatedDisk.Copy, log: [Entry]) throws {
        disk.install(backup)
        var writer = SegmentCodec(label: "simulation", after: backup.mark.index)
        var reader = writer
        let block = writer.block(of: log.filter { $0.index > backup.mark.index })
        archived = try reader.entries(in: block)
    }

    /// Throws the first violation. Returns whether the feature level rose after the backup.
    func check(against live: Replica) throws -> Bool {
        var replay = OfflineReplay(try disk.storedState(), at: disk.mark)
        let (target, time) = (replay.state.routing, replay.meta.time)
        var later = LaterHistory(after: replay.state, at: Int64(disk.mark.index.rawValue))
        var sent: [OutboxID] = []
        for entry in archived where entry.index <= live.mark.index {
            guard let (command, outcome) = try replay.apply(entry) else { continue }
            later.note(command, outcome, in: replay)
            if case .finishSending(let id, _, let result) = command, result.isSent,
                outcome == .done(id: id.rawValue)
            {
                sent.append(id)
            }
        }
        guard replay.mark.digest == live.mark.digest, replay.state == live.state else {
            throw Violation("the backup at \(disk.mark.index) and its archive give another state")
        }
        later.noteEnd(replay.state.routing)
        let span = time...max(time, replay.meta.time)
        try checkRestore(later, over: span, sent: sent)
        later.noteGap()
        try checkRestore(later, over: span, sent: target.pendingMessages.map(\.id))
        return target.level < live.state.routing.level
    }

    private func checkRestore(
        _ later: LaterHistory, over span: ClosedRange<LogTime>, sent: [OutboxID]
    ) throws {
        func row(_ table: RowTable, _ id: SessionID) -> [UInt8]? {
            disk.rows[.init(table: table.rawValue, major: id.rawValue, minor: 0)]
        }
        func read(_ id: SessionID) -> [EvictedSession] {
            [EvictedSession(id, row: row(.evictedSession, id) ?? [], tags: row(.evictedTags, id))]
        }
        let history = try later.continuation(
            at: NewHistory.lowestIndex, time: span.lowerBound, end: span.upperBound,
            wall: span.upperBound, LaterHistory.Choices(), reading: read
        ) { new, _, _ in new }
        history.state.checkInvariants()
        if let id = sent.first(where: { history.state.outbox($0)?.state == .queued }) {
            throw Violation("a restore to \(disk.mark.index) sends message \(id) again")
        }
        var restored = disk
        restored.buffer(history.applied.rows, disk.mark)
        restored.flush()
        restored.settle()
        guard try restored.storedState().routing == history.state else {
            throw Violation("a restore to \(disk.mark.index) does not store all of its changes")
        }
    }
}
