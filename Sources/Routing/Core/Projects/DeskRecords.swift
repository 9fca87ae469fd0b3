import Wire

/// What the state keeps in memory for desks: nothing of it decides who is given a session.
struct DeskRecords: Equatable, Sendable {
    /// Books that are not empty.
    var books: [ProjectID: DeskBook] = [:]
    /// Console preferences of the accounts that have some.
    var preferences: [AgentID: [AccountPreference]] = [:]
    /// By ascending ID, for the accounts that have some.
    var personalReplies: [AgentID: [PersonalReply]] = [:]
    var keyRotation: KeyRotation?
    /// The commands that are registered with Telegram, for the projects that have some.
    var commandLists: [ProjectID: CommandLists] = [:]
    var signInTrail = AuditTrail()
    var mentions = UnreadMentions()
    /// Oldest first, for the agents who have some.
    var lostSessions: [AgentID: [LostSession]] = [:]
    var staff = StaffAccounts()
    var covered = CoveredSessions()
    /// Descriptions of the stored files, for the projects that have some.
    var files: [ProjectID: [StoredFileID: StoredFile]] = [:]
    /// How long sessions waited of late, where some did.
    var waits: [ProjectID: RecentWaits] = [:]
    /// Tags of sessions that have some, in the order in which they were set.
    var tags = ShardedDictionary<SessionID, [Text]>(shards: 256)
}

extension RoutingState {
    /// What a project's desk says and files by.
    public func deskBook(of project: ProjectID) -> DeskBook { records.books[project] ?? DeskBook() }
    /// A session's tags, in the order in which they were set.
    public func tags(of session: SessionID) -> [Text] {
        records.tags[session] ?? sessions.borrowed[session]?.decodedTags ?? []
    }

    /// Replaces a project's book.
    mutating func setDeskBook(_ id: ProjectID, by: AgentID?, _ book: DeskBook) -> Outcome {
        guard roomSlots[id] != nil else { return .refused(.notFound) }
        guard isManager(by, of: id) else { return .refused(.forbidden) }
        if let why = book.refusal { return .refused(.invalid(why)) }
        guard book.canned.flatMap(\.files).allSatisfy({ canUse($0, in: id) }) else {
            return .refused(.invalid("cannedReplies.files"))
        }
        let isEmpty = book == DeskBook()
        records.books[id] = isEmpty ? nil : book
        draft.applied.write(.deskBook, id.rawValue, as: isEmpty ? nil : book.row)
        updateFileUse(in: id)
        draft.applied.events.append(.projectChanged(id))
        return .done(id: id.rawValue)
    }
}
