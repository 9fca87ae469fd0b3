import Routing
import Wire

/// What changed since the consoles were last notified.
struct LiveChanges {
    /// One item of one session's history.
    struct ItemKey: Hashable, Comparable {
        var session: SessionID
        var ordinal: Int64
        static func < (a: ItemKey, b: ItemKey) -> Bool {
            (a.session, a.ordinal) < (b.session, b.ordinal)
        }
    }

    /// The changes in one project's sessions.
    struct Sessions {
        var changed: Set<SessionID> = []
        /// Who saw the sessions that changed hands.
        var left: [SessionID: Set<SightWatch.Audience>] = [:]
        /// The rows of history items; empty until seen.
        var added: [ItemKey: [UInt8]] = [:]
        /// Messages to customers that are being sent, or are queued again.
        var outbox: Set<OutboxID> = []

        var count: Int { max(changed.count, added.count, outbox.count) }
    }

    /// By project, so that a flood in one project is not noticed in another.
    private(set) var sessions: [ProjectID: Sessions] = [:]
    /// Projects in which so much changed that reloading is cheaper than being notified.
    private(set) var flooded: Set<ProjectID> = []
    /// The rows of private notes, by log index.
    private var notes: [Int64: [UInt8]] = [:]
    var agents: Set<AgentID> = []
    var projects: Set<ProjectID> = []
    /// Agents whose permissions changed.
    var affected: Set<AgentID> = []

    var isEmpty: Bool {
        sessions.isEmpty && flooded.isEmpty && agents.isEmpty && projects.isEmpty
            && affected.isEmpty
    }

    /// Records a change in a project's sessions, unless the project is flooded.
    mutating func record(in project: ProjectID?, _ change: (inout Sessions) -> Void) {
        guard let project, !flooded.contains(project) else { return }
        change(&sessions[project, default: Sessions()])
        guard sessions[project, default: Sessions()].count > LiveHub.Limits.changes else { return }
        sessions[project] = nil
        flooded.insert(project)
    }

    /// Keeps the rows of the history items that were recorded, and of their private notes.
    mutating func keep(_ rows: [RowChange], project: (SessionID) -> ProjectID?) {
        guard !sessions.isEmpty else { return }
        for row in rows where row.table == .history {
            let key = ItemKey(session: SessionID(row.major), ordinal: row.minor)
            guard let project = project(key.session), sessions[project]?.added[key] != nil else {
                continue
            }
            sessions[project]?.added[key] = row.value ?? []
        }
        for row in rows where row.table == .note { notes[row.minor] = row.value }
    }

    /// The text of a note, for its author.
    func note(at index: Int64, by author: AgentID) -> String? {
        notes[index].flatMap {
            try? PrivateNote(author: author, index: index, value: $0).text.string
        }
    }
}
