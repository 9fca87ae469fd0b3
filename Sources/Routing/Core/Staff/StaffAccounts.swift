import Wire

/// The limits of linking Telegram accounts and listing colleagues.
public enum StaffLimits {
    /// How long a link can be used.
    public static let linkMilliseconds: Int64 = 600_000
    /// The listed colleagues of one project.
    public static let colleagues = 500
    /// The size of a name or username.
    public static let textBytes = 512
    /// The refusal of one colleague too many.
    public static let tooManyColleagues = Refusal.invalid("too many colleagues")
}

/// A person's account at Telegram.
public struct TelegramAccount: Hashable, Sendable {
    /// Telegram's user ID.
    public let user: TelegramID
    /// The first and last name.
    public let name: Text
    /// Without `@`; may be empty.
    public let username: Text

    /// An account whose texts are cut to `StaffLimits.textBytes`.
    public init(_ user: TelegramID, name: Text, username: Text) {
        self.user = user
        self.name = name.characterPrefix(bytes: StaffLimits.textBytes)
        self.username = username.characterPrefix(bytes: StaffLimits.textBytes)
    }

    /// Whether Telegram can have given the ID to a person.
    public var isOfPerson: Bool { (1..<TelegramID(customerAt: 0).rawValue).contains(user.rawValue) }
}

/// A Telegram account whose messages in client groups are the team's.
public struct StaffAccount: Hashable, Sendable {
    /// The account, as it was named when it was linked or listed.
    public let account: TelegramAccount
    /// The agent who uses it; nil for a colleague who is no agent.
    public let agent: AgentID?
    /// When it was linked or listed.
    public let since: LogTime
}

/// The result of looking up an author.
public struct StaffMember: Hashable, Sendable {
    /// Nil for a colleague who is no agent.
    public let agent: AgentID?
}

/// What an agent has done to link their Telegram account: the value of one row.
struct AccountLink: Hashable, Sendable {
    var linked: StaffAccount?
    /// The SHA-256 of the unused link's secret; empty if there is none.
    var secretHash: Text = ""
    var issuedAt: LogTime?
}

/// The team's Telegram accounts (level 5).
struct StaffAccounts: Equatable, Sendable {
    private(set) var links: [AgentID: AccountLink] = [:]
    /// The agents of the linked accounts.
    private(set) var owners: [TelegramID: AgentID] = [:]
    private(set) var colleagues: [ProjectID: [TelegramID: StaffAccount]] = [:]

    mutating func set(_ link: AccountLink?, of agent: AgentID) {
        if let old = links[agent]?.linked { owners[old.account.user] = nil }
        links[agent] = link
        if let new = link?.linked { owners[new.account.user] = agent }
    }

    mutating func set(_ colleague: StaffAccount?, as chat: Chat) {
        colleagues[chat.project, default: [:]][chat.user] = colleague
        if colleagues[chat.project]!.isEmpty { colleagues[chat.project] = nil }
    }
}

extension RoutingState {
    /// Who wrote in a project's group; nil for a client. An agent's accounts count only while the
    /// agent has a permission in the project. The routing journal has no accounts, so `apply` must
    /// not depend on this.
    public func staffMember(_ user: TelegramID, in project: ProjectID) -> StaffMember? {
        if let agent = records.staff.owners[user], !permissions(of: agent, in: project).isEmpty {
            return StaffMember(agent: agent)
        }
        guard let listed = records.staff.colleagues[project]?[user], isActive(listed, in: project)
        else { return ownsApprovedAccount(user, in: project) ? StaffMember(agent: nil) : nil }
        return StaffMember(agent: listed.agent)
    }

    /// Whether a person owns one of a project's approved Business accounts.
    public func ownsApprovedAccount(_ user: TelegramID, in project: ProjectID) -> Bool {
        user.rawValue > 0
            && connectedChat(telegramID: user.rawValue, in: project)?.status == .approved
    }

    /// Whether a project knows a member of its team by another username.
    public func isNewUsername(_ username: Text, of user: TelegramID, in project: ProjectID) -> Bool
    {
        guard staffMember(user, in: project) != nil else { return false }
        let known: [Text?] = [
            records.staff.owners[user].flatMap { telegramAccount(of: $0) }?.account.username,
            colleague(user, of: project)?.account.username,
            connectedChat(telegramID: user.rawValue, in: project)?.username,
        ]
        return known.contains { $0 != nil && $0 != username }
    }

    /// Whether any of these lower-case usernames is that of somebody whom `staffMember` accepts.
    public func hasStaffMember(among usernames: Set<Text>, in project: ProjectID) -> Bool {
        let accounts =
            linkedAccounts(in: project)
            + colleagues(of: project).filter { isActive($0, in: project) }
        return accounts.contains { usernames.contains($0.account.username.lowercased) }
            || connectedChatIDs(.business, .approved, in: project).contains {
                usernames.contains(chats.all[$0]!.username.lowercased)
            }
    }

    /// False if the account's agent has left the project.
    public func isActive(_ staff: StaffAccount, in project: ProjectID) -> Bool {
        staff.agent.map { !permissions(of: $0, in: project).isEmpty } ?? true
    }

    /// The Telegram account that an agent has linked.
    public func telegramAccount(of agent: AgentID) -> StaffAccount? {
        records.staff.links[agent]?.linked
    }

    /// The linked accounts that count in a project, by Telegram ID.
    public func linkedAccounts(in project: ProjectID) -> [StaffAccount] {
        records.staff.links.values.compactMap(\.linked).filter { isActive($0, in: project) }
            .sorted { $0.account.user < $1.account.user }
    }

    /// The colleagues that a project's managers have listed, by Telegram ID.
    public func colleagues(of project: ProjectID) -> [StaffAccount] {
        records.staff.colleagues[project, default: [:]].values
            .sorted { $0.account.user < $1.account.user }
    }

    /// One listed colleague.
    public func colleague(_ user: TelegramID, of project: ProjectID) -> StaffAccount? {
        records.staff.colleagues[project]?[user]
    }

    /// Traps if an account has two agents or belongs to something deleted. For tests.
    func checkStaff() {
        let staff = records.staff
        precondition(level.has(.staffAccounts) || staff == StaffAccounts())
        precondition(staff.owners.count == staff.links.values.count { $0.linked != nil })
        let listed = staff.colleagues.values.flatMap { $0.values.compactMap(\.agent) }
        for agent in listed + staff.links.keys {
            precondition(lifecycle(of: .agent(agent))! != .deleted)
        }
        for (project, colleagues) in staff.colleagues {
            precondition(lifecycle(of: .project(project))! != .deleted)
            precondition(colleagues.count <= StaffLimits.colleagues)
        }
    }
}

extension TelegramAccount: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(user)
        writer.put(name)
        writer.put(username)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (user, name, username) = (try reader.take(), try reader.take(), try reader.take())
    }
}

extension StaffAccount: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(account)
        writer.put(agent)
        writer.put(since)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(account: try reader.take(), agent: try reader.take(), since: try reader.take())
    }
}

extension AccountLink: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(linked)
        writer.put(secretHash)
        writer.put(issuedAt)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            linked: try reader.take(), secretHash: try reader.take(), issuedAt: try reader.take())
    }
}
