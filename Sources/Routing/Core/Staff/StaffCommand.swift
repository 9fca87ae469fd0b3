import Wire

/// The commands for the team's Telegram accounts (level 5).
public enum StaffCommand: Hashable, Sendable {
    /// Stores the hash of a new link's secret in place of the agent's last one. The outcome is the
    /// link's expiry in milliseconds.
    case issueLink(AgentID, secretHash: Text)
    /// Somebody has opened a link in a project's bot. The outcome is an `AccountLinkResult`.
    case redeemLink(AgentID, secretHash: Text, TelegramAccount, in: ProjectID, updateID: Int64)
    /// Removes an agent's account and unused link.
    case unlink(AgentID, by: AgentID)
    /// Adds or changes a colleague of a project.
    case listColleague(TelegramAccount, as: AgentID?, in: ProjectID, by: AgentID)
    /// Removes a listed colleague.
    case removeColleague(TelegramID, of: ProjectID, by: AgentID)
}

extension Command {
    /// A command for the team's Telegram accounts.
    public static func staff(_ command: StaffCommand) -> Command { Command(command) }
}

extension StaffCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .issueLink(let agent, _): CommandTraits(.fifth, by: agent)
        case .redeemLink(let agent, _, _, _, _):
            CommandTraits(
                .fifth, by: agent, audit: (.changedTelegramAccount, .telegramAccount(of: agent)),
                isIdempotent: true)
        case .unlink(let agent, let by):
            CommandTraits(
                .fifth, by: by, audit: (.changedTelegramAccount, .telegramAccount(of: agent)))
        case .listColleague(_, _, let project, let by), .removeColleague(_, let project, let by):
            CommandTraits(.fifth, by: by, audit: (.changedColleagues, .colleagues(of: project)))
        }
    }

    /// The ingress tells staff from clients, so no decision of `apply` depends on these.
    var forJournal: Command { .advance }

    /// A project's erasure of a person also removes them from its colleagues.
    var customerTraces: [CustomerTrace] {
        switch self {
        case .listColleague(let account, _, let project, _):
            [.customer(Chat(project: project, user: account.user))]
        case .removeColleague(let user, let project, _):
            [.customer(Chat(project: project, user: user))]
        case .unlink: [.removedAgentData]
        case .issueLink, .redeemLink: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .issueLink(let agent, let hash): state.issueAccountLink(for: agent, secretHash: hash)
        case .redeemLink(let agent, let hash, let account, let project, let update):
            state.redeemAccountLink(
                of: agent, secretHash: hash, account, in: project, updateID: update)
        case .unlink(let agent, let by): state.unlinkAccount(of: agent, by: by)
        case .listColleague(let account, let agent, let project, let by):
            state.listColleague(account, as: agent, in: project, by: by)
        case .removeColleague(let user, let project, let by):
            state.removeColleague(user, of: project, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case issueLink = 164
        case redeemLink = 165
        case unlink = 166
        case listColleague = 167
        case removeColleague = 168
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .issueLink(let agent, let hash): put(.issueLink, agent, hash, into: &writer)
        case .redeemLink(let agent, let hash, let account, let project, let update):
            put(.redeemLink, agent, hash, account, project, update, into: &writer)
        case .unlink(let agent, let by): put(.unlink, agent, by, into: &writer)
        case .listColleague(let account, let agent, let project, let by):
            put(.listColleague, account, agent, project, by, into: &writer)
        case .removeColleague(let user, let project, let by):
            put(.removeColleague, user, project, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .issueLink: self = .issueLink(try r.take(), secretHash: try r.take())
        case .redeemLink:
            self = .redeemLink(
                try r.take(), secretHash: try r.take(), try r.take(), in: try r.take(),
                updateID: try r.take())
        case .unlink: self = .unlink(try r.take(), by: try r.take())
        case .listColleague:
            self = .listColleague(
                try r.take(), as: try r.take(), in: try r.take(), by: try r.take())
        case .removeColleague:
            self = .removeColleague(try r.take(), of: try r.take(), by: try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func telegramAccount(of agent: AgentID) -> AuditSubject {
        .feature(agent.rawValue, project: { _, _ in nil }) { state, _, facts in
            guard let linked = state.telegramAccount(of: agent) else { return }
            facts.add("telegramId", linked.account.user.rawValue)
        }
    }

    /// The entry names no colleague, because no erasure reaches the audit log.
    fileprivate static func colleagues(of project: ProjectID) -> AuditSubject {
        .part(of: project) { state, facts in
            let listed = state.colleagues(of: project)
            facts.add("colleagues", listed.count)
            facts.add(
                "colleagueAgents", Text(listed.compactMap(\.agent).map { "\($0)" }.joined(" ")))
        }
    }
}
