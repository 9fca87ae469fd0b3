import Raft
import Routing

/// The next part of a console's backlog, with one update for each thing that changed.
///
/// All messages of a batch carry the same index, and a batch holds every change up to that index
/// that the console's filter admits. A client that has seen a higher index can therefore resume
/// after this one.
struct PushBatch {
    /// The most changes in a batch, except that a batch never divides a log entry.
    static let changes = 256
    /// The same for lists of all sessions. A console gets one batch per event-loop iteration, which
    /// must hold what has gathered in `Pusher.Limits.listInterval`.
    static let listChanges = 4_096

    /// One message to send, if the console may still see its subject.
    enum Update {
        case agent(AgentID, changedAt: LogIndex)
        case project(ProjectID)
        case session(SessionID, SessionChange)
        case erased(SessionID)
        case item(ChangeStream.ItemKey, ItemSource)
        /// Confirms a `watch` message.
        case watching(showsAll: Bool)
    }

    /// What happened to a session in a batch.
    struct SessionChange {
        var changedAt = LogIndex.zero
        /// The session left one of the console's streams.
        var hasLeft = false
        /// All of the changes were `progress`.
        var isProgress = true

        mutating func note(at index: LogIndex, hasLeft: Bool = false, isProgress: Bool = false) {
            self.isProgress = self.isProgress && isProgress
            changedAt = max(changedAt, index)
            self.hasLeft = self.hasLeft || hasLeft
        }
    }

    /// Where the content of a history item comes from.
    struct ItemSource {
        var changedAt = LogIndex.zero
        var row: [UInt8] = []
        var note: [UInt8]?
        /// Set if the delivery state changed after the row was written.
        var outbox: OutboxID?
    }

    /// The index of the newest change in the batch.
    private(set) var index = LogIndex.zero
    /// In the order of sending: agents, projects, sessions, erasures, history items.
    var updates: ArraySlice<Update> = []

    init() {}

    /// The first changes after `cursor`. History items up to `openedAt` are reported only as a
    /// change of their session.
    init(
        from streams: [ChangeStream], after cursor: LogIndex, openedAt: LogIndex,
        filter: inout ConsoleFilter
    ) {
        let busy = streams.count { $0.newest > cursor }
        let limit = streams.contains(where: \.isList) ? Self.listChanges : Self.changes
        let share = max(1, limit / max(1, busy))
        var end = LogIndex(UInt64.max)
        for stream in streams {
            let backlog = stream.records(after: cursor)
            if backlog.count >= share {
                end = min(end, backlog[backlog.startIndex + share - 1].index)
            }
        }
        var changes = Changes(openedAt: openedAt)
        index = cursor
        for stream in streams {
            for record in stream.records(after: cursor) {
                if record.index > end { break }
                index = max(index, record.index)
                if let id = record.change.itemSession, record.index > openedAt,
                    !filter.sendsItems(of: id)
                {
                    continue
                }
                changes.add(record)
            }
        }
        updates = changes.updates { filter.admits($0, $1) }[...]
    }

    /// Puts a requested watch in force at `cursor`. The batch has the earlier changes that the
    /// console now displays, followed by the confirmation.
    init(
        applying watch: ConsoleWatch, to filter: inout ConsoleFilter, from streams: [ChangeStream],
        at cursor: LogIndex, openedAt: LogIndex
    ) {
        let (due, named) = filter.advance()
        var changes = Changes(openedAt: openedAt)
        for (id, changedAt) in due { changes.sessions[id] = SessionChange(changedAt: changedAt) }
        if let after = watch.after, !named.isEmpty {
            for stream in streams {
                for record in stream.records(after: max(after, openedAt)) {
                    if record.index > cursor { break }
                    if record.change.itemSession.map(named.contains) == true { changes.add(record) }
                }
            }
        }
        index = cursor
        updates = changes.updates { _, _ in true }[...]
        updates.append(.watching(showsAll: watch.showsAll))
    }

    /// The latest change of each thing.
    private struct Changes {
        let openedAt: LogIndex
        var agents: [AgentID: LogIndex] = [:]
        var projects: Set<ProjectID> = []
        var sessions: [SessionID: SessionChange] = [:]
        var erased: Set<SessionID> = []
        var items: [ChangeStream.ItemKey: ItemSource] = [:]

        mutating func add(_ record: ChangeStream.Record) {
            switch record.change {
            case .agent(let id): agents[id] = max(agents[id] ?? .zero, record.index)
            case .project(let id): projects.insert(id)
            case .session(let id): sessions[id, default: .init()].note(at: record.index)
            case .progress(let id):
                sessions[id, default: .init()].note(at: record.index, isProgress: true)
            case .departure(let id):
                sessions[id, default: .init()].note(at: record.index, hasLeft: true)
            case .erasure(let id): erased.insert(id)
            case .item(let key, let row, let note):
                if record.index <= openedAt {
                    sessions[key.session, default: .init()].note(at: record.index)
                } else if record.index >= items[key]?.changedAt ?? .zero {
                    items[key] = ItemSource(changedAt: record.index, row: row, note: note)
                }
            case .delivery(let key, let id):
                var source = items[key] ?? ItemSource()
                guard record.index > max(openedAt, source.changedAt) else { return }
                (source.changedAt, source.outbox) = (record.index, id)
                items[key] = source
            }
        }

        func updates(admitting admits: (SessionID, SessionChange) -> Bool) -> [Update] {
            var all: [Update] = []
            agents.inKeyOrder { all.append(.agent($0, changedAt: $1)) }
            if !projects.isEmpty { all += projects.sorted().map(Update.project) }
            sessions.inKeyOrder { if admits($0, $1) { all.append(.session($0, $1)) } }
            if !erased.isEmpty { all += erased.sorted().map(Update.erased) }
            items.inKeyOrder { all.append(.item($0, $1)) }
            return all
        }
    }
}

extension Dictionary where Key: Comparable {
    /// Most batches have at most one change of a kind, which needs no sorted copy.
    fileprivate func inKeyOrder(_ body: (Key, Value) -> Void) {
        if count > 1 {
            for (key, value) in sorted(by: { $0.key < $1.key }) { body(key, value) }
        } else if let (key, value) = first {
            body(key, value)
        }
    }
}
