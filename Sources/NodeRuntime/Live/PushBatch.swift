import Raft
import Routing

/// The next part of a console's backlog, with one update for each thing that changed.
///
/// All messages of a batch carry the same index, and a batch holds every change up to that index.
/// A client that has seen a higher index can therefore resume after this one.
struct PushBatch {
    /// The most changes in a batch, except that a batch never divides a log entry.
    static let changes = 256

    /// One message to send, if the console may still see its subject.
    enum Update {
        case agent(AgentID, changedAt: LogIndex)
        case project(ProjectID)
        case session(SessionID, SessionChange)
        case item(ChangeStream.ItemKey, ItemSource)
    }

    /// What happened to a session in a batch.
    struct SessionChange {
        var changedAt = LogIndex.zero
        /// The session left one of the console's streams.
        var hasLeft = false

        mutating func note(at index: LogIndex, hasLeft: Bool = false) {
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
    /// In the order of sending: agents, projects, sessions, history items.
    var updates: ArraySlice<Update> = []

    init() {}

    /// The first changes after `cursor`. History items up to `openedAt` are reported only as a
    /// change of their session.
    init(from streams: [ChangeStream], after cursor: LogIndex, openedAt: LogIndex) {
        let backlogs = streams.map { $0.records(after: cursor) }.filter { !$0.isEmpty }
        let share = max(1, Self.changes / max(1, backlogs.count))
        let end = backlogs.compactMap { $0.dropFirst(share - 1).first?.index }.min()
        var agents: [AgentID: LogIndex] = [:]
        var projects: Set<ProjectID> = []
        var sessions: [SessionID: SessionChange] = [:]
        var items: [ChangeStream.ItemKey: ItemSource] = [:]
        index = cursor
        for backlog in backlogs {
            for record in backlog {
                if let end, record.index > end { break }
                index = max(index, record.index)
                switch record.change {
                case .agent(let id): agents[id] = max(agents[id] ?? .zero, record.index)
                case .project(let id): projects.insert(id)
                case .session(let id): sessions[id, default: .init()].note(at: record.index)
                case .departure(let id):
                    sessions[id, default: .init()].note(at: record.index, hasLeft: true)
                case .item(let key, let row, let note):
                    if record.index <= openedAt {
                        sessions[key.session, default: .init()].note(at: record.index)
                    } else if record.index >= items[key]?.changedAt ?? .zero {
                        items[key] = ItemSource(changedAt: record.index, row: row, note: note)
                    }
                case .delivery(let key, let id):
                    var source = items[key] ?? ItemSource()
                    guard record.index > max(openedAt, source.changedAt) else { continue }
                    (source.changedAt, source.outbox) = (record.index, id)
                    items[key] = source
                }
            }
        }
        var all: [Update] = []
        for (id, at) in agents.sorted(by: { $0.key < $1.key }) {
            all.append(.agent(id, changedAt: at))
        }
        for id in projects.sorted() { all.append(.project(id)) }
        for (id, change) in sessions.sorted(by: { $0.key < $1.key }) {
            all.append(.session(id, change))
        }
        for (key, source) in items.sorted(by: { $0.key < $1.key }) {
            all.append(.item(key, source))
        }
        updates = all[...]
    }
}
