import Wire

/// What memory keeps of evicted sessions: enough to list and count them, to check permissions, and
/// to know which rows a command needs.
struct EvictionIndex: Equatable, Sendable {
    /// What is known of an evicted session without its row.
    struct Stub: Equatable, Sendable {
        let project: ProjectID
        let lastOwner: AgentID?
        let isErased: Bool
        let isBotOnly: Bool

        fileprivate var value: Int64 { (lastOwner?.rawValue ?? 0) << 1 | (isErased ? 1 : 0) }
    }

    /// Names one set of pairs.
    enum List: Hashable, Sendable {
        /// Session and project.
        case all
        /// Session and `Stub.value`.
        case project(ProjectID)
        /// The same for the sessions that never reached a person, which `project` does not have.
        case bot(ProjectID)
        /// Session and project, for the sessions that an agent owned last.
        case agent(AgentID, ProjectID)
        /// Customer and their latest session, if that one is evicted.
        case latest(ProjectID)
        /// A click's sequence number and each session that its token started.
        case starts(epoch: UInt64)
        /// Session and `EvictedSession.checksum`, for those evicted from feature level 5 on.
        case checksums
        /// `Session.changedAt` and session, for those that changed from feature level 6 on.
        case changes(ProjectID)

        /// The table and major key of the pages. The minor key is a page's first key.
        fileprivate var rows: (table: RowTable, major: Int64) {
            switch self {
            case .all: (.evictedByProject, 0)
            case .project(let project): (.evictedByProject, project.rawValue)
            case .bot(let project): (.evictedByProject, -project.rawValue)
            case .agent(let agent, _): (.evictedByAgent, agent.rawValue)
            case .latest(let project): (.evictedByCustomer, project.rawValue)
            case .starts(let epoch): (.evictedByClick, Int64(bitPattern: epoch))
            case .checksums: (.evictedChecksums, 0)
            case .changes(let project): (.evictedByChange, project.rawValue)
            }
        }
    }

    /// The pages that an entry has changed. Each is written once, however often it changed.
    struct ChangedPages {
        private var rows: [RowChange] = []
        private var places: [RowChange: Int] = [:]

        fileprivate mutating func note(_ list: List, _ firstKey: Int64, _ bytes: [UInt8]?) {
            let (table, major) = list.rows
            let key = RowChange(table: table, major: major, minor: firstKey, value: nil)
            let place = places[key] ?? rows.count
            if place == rows.count {
                places[key] = place
                rows.append(key)
            }
            rows[place].value = bytes
        }

        func write(to applied: inout Applied) { applied.rows += rows }
    }

    /// No list is empty.
    private var lists: [List: PackedPairs] = [:]

    var isEmpty: Bool { lists.isEmpty }

    subscript(list: List) -> PackedPairs { lists[list] ?? PackedPairs() }

    /// Nil unless the session is evicted.
    func stub(of id: SessionID) -> Stub? {
        guard !isEmpty, let project = self[.all].values(of: id.rawValue).first.map(ProjectID.init)
        else { return nil }
        let listed = self[.project(project)].values(of: id.rawValue).first
        guard let value = listed ?? self[.bot(project)].values(of: id.rawValue).first else {
            return nil
        }
        return Stub(
            project: project, lastOwner: value >> 1 == 0 ? nil : AgentID(value >> 1),
            isErased: value & 1 == 1, isBotOnly: listed == nil)
    }

    /// A customer's latest session, if it is evicted.
    func latest(of chat: Chat) -> SessionID? {
        guard !isEmpty else { return nil }
        return self[.latest(chat.project)].values(of: chat.user.rawValue).first.map(SessionID.init)
    }

    /// The evicted sessions that a click's token started, oldest first.
    func sessions(startedBy key: ClickKey) -> [SessionID] {
        guard !isEmpty else { return [] }
        return self[.starts(epoch: key.epoch)].values(of: Int64(bitPattern: key.sequence))
            .map(SessionID.init)
    }

    /// Nil unless the session was evicted at feature level 5 or later.
    func checksum(of id: SessionID) -> Int64? { self[.checksums].values(of: id.rawValue).first }

    mutating func insert(
        _ session: Session, isLatest: Bool, checksum: Int64?, _ changed: inout ChangedPages
    ) {
        for (list, pair) in Self.entries(of: session, isLatest: isLatest, checksum: checksum) {
            lists[list, default: PackedPairs()].insert(pair) { changed.note(list, $0, $1) }
        }
    }

    mutating func remove(_ session: Session, _ changed: inout ChangedPages) {
        remove(
            Self.entries(of: session, isLatest: true, checksum: checksum(of: session.id)), &changed)
    }

    /// Removes a session whose row is lost from the lists of clicks and changes. Reads those lists.
    mutating func removeLost(_ id: SessionID, of project: ProjectID, _ changed: inout ChangedPages)
    {
        let epochs = lists.keys.compactMap { list -> UInt64? in
            if case .starts(let epoch) = list { epoch } else { nil }
        }
        for list in epochs.sorted().map({ List.starts(epoch: $0) }) + [.changes(project)] {
            remove(self[list].keys(of: id.rawValue).map { (list, ($0, id.rawValue)) }, &changed)
        }
    }

    private mutating func remove(
        _ entries: [(List, PackedPairs.Pair)], _ changed: inout ChangedPages
    ) {
        for (list, pair) in entries {
            lists[list]?.remove(pair) { changed.note(list, $0, $1) }
            if lists[list]?.isEmpty == true { lists[list] = nil }
        }
    }

    /// Appends a stored page to a list.
    mutating func load(_ row: LoadedRow, into list: List) throws(WireError) {
        try lists[list, default: PackedPairs()].load(firstKey: row.minor, bytes: row.value)
    }

    private static func entries(of session: Session, isLatest: Bool, checksum: Int64?) -> [(
        List, PackedPairs.Pair
    )] {
        let (id, project) = (session.id.rawValue, session.project)
        var entries: [(List, PackedPairs.Pair)] = [
            (.all, (id, project.rawValue)),
            (session.isBotOnly ? .bot(project) : .project(project), (id, session.stub.value)),
        ]
        if let owner = session.lastOwner {
            entries.append((.agent(owner, project), (id, project.rawValue)))
        }
        if isLatest { entries.append((.latest(project), (session.user.rawValue, id))) }
        for key in session.startingTouches.map(\.key) {
            entries.append((.starts(epoch: key.epoch), (Int64(bitPattern: key.sequence), id)))
        }
        if let checksum { entries.append((.checksums, (id, checksum))) }
        if let time = session.changedAt {
            entries.append((.changes(project), (time.milliseconds, id)))
        }
        return entries
    }
}

extension Session {
    /// What memory keeps of the session when it is evicted.
    var stub: EvictionIndex.Stub {
        EvictionIndex.Stub(
            project: project, lastOwner: lastOwner, isErased: isErased, isBotOnly: isBotOnly)
    }
}
