import Wire

/// Makes of the rows of a state those from which a journal goes on: what decisions need, and no
/// word that anybody wrote, no name and no secret. Tables come in the order of `tables`.
public struct JournalBase: Sendable {
    /// The tables that a base is made of. Projects come before sessions.
    public static let tables = RowTable.allCases.filter { table in
        if case .omit = table.definition.journal { false } else { true }
    }
    /// A completed session is kept for as long as a message opens it again, and so long at least.
    public static let completedMilliseconds: Int64 = 2 * 86_400_000

    private let time: LogTime
    private var reopening: [ProjectID: Int64] = [:]
    private var preferringPreviousAgents: Set<ProjectID> = []

    /// A base of a state at this log time.
    public init(at time: LogTime) { self.time = time }

    /// A row's value as the base has it; nil: not at all.
    public mutating func take(
        _ table: RowTable, major: Int64, minor: Int64, value: [UInt8]
    ) throws(WireError) -> [UInt8]? {
        switch table.definition.journal {
        case .omit: nil
        case .copy: value
        case .redact(let redact):
            try redact(&self, LoadedRow(major: major, minor: minor, value: value))
        }
    }

    static func project(_ base: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var project = try Project(id: ProjectID(row.major), value: row.value)
        project.settings = project.settings.forJournal
        project.intake = IntakeState()
        base.reopening[project.id] = project.settings.reopenMilliseconds
        if project.settings.preferPreviousAgent { base.preferringPreviousAgents.insert(project.id) }
        return project.encoded()
    }

    static func agent(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var agent = try Agent(id: AgentID(row.major), value: row.value)
        (agent.login, agent.name, agent.passwordHash) = (agent.login.masked, "", "")
        (agent.networks, agent.loginKey) = (KnownNetworks(), nil)
        return agent.encoded(at: .newest)
    }

    static func signIn(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        let known = try SignIn(agent: AgentID(row.major), id: row.minor, value: row.value)
        return SignIn(
            id: known.id, agent: known.agent, tokenHash: known.tokenHash.maskedHash, at: known.at,
            lastUsed: known.lastUsed, idleMilliseconds: known.idleMilliseconds, endsAt: known.endsAt
        ).encoded()
    }

    static func twoFactor(_: inout Self, _: LoadedRow) -> [UInt8]? {
        TwoFactor.forJournal.encodedAlone()
    }

    static func link(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var link = try Link(id: LinkID(row.major), value: row.value)
        link.settings = link.settings.forJournal
        link.terms = link.terms.forJournal
        return link.encoded(at: .newest)
    }

    static func pool(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var pool = try Pool(id: PoolID(row.major), value: row.value)
        pool.settings = pool.settings.forJournal
        return pool.encoded()
    }

    static func outbox(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        let message = try OutboxMessage(id: OutboxID(row.major), value: row.value)
        return message.origin == nil ? message.forJournal.encoded() : nil
    }

    static func connectedChat(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        try ConnectedChat(id: ConnectedChatID(row.major), value: row.value).forJournal.encoded()
    }

    static func chatCustomer(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        try ChatAddress(alone: row.value).forJournal.encodedAlone()
    }

    static func erasure(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var erasure = try Erasure(id: ErasureID(row.major), value: row.value)
        (erasure.names, erasure.usernames) = ([], [])
        return erasure.encoded()
    }

    static func deskBook(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        let book = try DeskBook(row: row.value).forJournal
        return book == DeskBook() ? nil : book.encodedAlone()
    }

    static func session(_ base: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        let session = try Session(id: SessionID(row.major), value: row.value)
        // The customer's next session inherits the agent, however late it begins.
        if let completedAt = session.completedAt, !session.affectsNextSession(at: base.time),
            !base.preferringPreviousAgents.contains(session.project)
        {
            let span = max(completedMilliseconds, base.reopening[session.project] ?? 0)
            guard base.time <= completedAt.adding(milliseconds: span) else { return nil }
        }
        return session.forJournal.encoded()
    }
}
