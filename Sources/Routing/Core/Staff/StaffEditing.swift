import Wire

/// What `StaffCommand.redeemLink` did. Its outcome is the raw value.
public enum AccountLinkResult: Int64, Sendable {
    /// The link has expired, was used or replaced, or never existed.
    case invalid = 0
    /// The account is the agent's from now on.
    case linked = 1
    /// Another agent has linked the account. The link stays valid.
    case taken = 2
}

// How Telegram accounts become the team's, and how that ends.
extension RoutingState {
    /// Applies `StaffCommand.issueLink`.
    mutating func issueAccountLink(for id: AgentID, secretHash: Text) -> Outcome {
        guard agent(id)?.isActive == true else { return .refused(.forbidden) }
        guard (1...FieldLimits.code).contains(secretHash.utf8.count) else {
            return .refused(.invalid("link"))
        }
        let linked = telegramAccount(of: id)
        setAccountLink(AccountLink(linked: linked, secretHash: secretHash, issuedAt: now.time), id)
        return .done(id: now.time.milliseconds + StaffLimits.linkMilliseconds)
    }

    /// Applies `StaffCommand.redeemLink`.
    mutating func redeemAccountLink(
        of id: AgentID, secretHash: Text, _ account: TelegramAccount, in project: ProjectID,
        updateID: Int64
    ) -> Outcome {
        guard let slot = roomSlots[project] else { return .refused(.notFound) }
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        if noteSeen(updateID, in: slot) { return .duplicate }
        guard let link = records.staff.links[id], let issuedAt = link.issuedAt,
            link.secretHash == secretHash, agent(id)?.isActive == true, account.isOfPerson,
            // A link is issued in the future only after log time was reset.
            issuedAt <= now.time,
            now.time < issuedAt.adding(milliseconds: StaffLimits.linkMilliseconds)
        else { return .done(id: AccountLinkResult.invalid.rawValue) }
        guard records.staff.owners[account.user, default: id] == id else {
            return .done(id: AccountLinkResult.taken.rawValue)
        }
        let linked = StaffAccount(account: account, agent: id, since: now.time)
        setAccountLink(AccountLink(linked: linked), id)
        return .done(id: AccountLinkResult.linked.rawValue)
    }

    /// Applies `StaffCommand.unlink`.
    mutating func unlinkAccount(of id: AgentID, by: AgentID) -> Outcome {
        guard by == id || isAdministrator(by) else { return .refused(.forbidden) }
        guard agent(id) != nil else { return .refused(.notFound) }
        setAccountLink(nil, id)
        return .done(id: id.rawValue)
    }

    /// Applies `StaffCommand.listColleague`.
    mutating func listColleague(
        _ account: TelegramAccount, as agent: AgentID?, in project: ProjectID, by: AgentID
    ) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        guard account.isOfPerson else { return .refused(.invalid("telegramId")) }
        if let agent, permissions(of: agent, in: project).isEmpty {
            return .refused(.invalid("agent"))
        }
        let known = colleague(account.user, of: project)
        guard known != nil || records.staff.colleagues[project]?.count != StaffLimits.colleagues
        else { return .refused(StaffLimits.tooManyColleagues) }
        let listed = StaffAccount(account: account, agent: agent, since: known?.since ?? now.time)
        setColleague(listed, as: Chat(project: project, user: account.user))
        return .done(id: project.rawValue)
    }

    /// Applies `StaffCommand.removeColleague`.
    mutating func removeColleague(_ user: TelegramID, of project: ProjectID, by: AgentID) -> Outcome
    {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        guard colleague(user, of: project) != nil else { return .refused(.notFound) }
        setColleague(nil, as: Chat(project: project, user: user))
        return .done(id: project.rawValue)
    }

    /// Deletes the linked and listed accounts of a deleted agent.
    mutating func removeStaffAccounts(of agent: AgentID) {
        setAccountLink(nil, agent)
        for project in records.staff.colleagues.keys.sorted() {
            for listed in colleagues(of: project) where listed.agent == agent {
                setColleague(nil, as: Chat(project: project, user: listed.account.user))
            }
        }
    }

    /// Deletes the list of a deleted project.
    mutating func removeColleagues(of project: ProjectID) {
        for listed in colleagues(of: project) {
            setColleague(nil, as: Chat(project: project, user: listed.account.user))
        }
    }

    private mutating func setAccountLink(_ link: AccountLink?, _ agent: AgentID) {
        guard records.staff.links[agent] != link else { return }
        records.staff.set(link, of: agent)
        draft.applied.write(.accountLink, agent.rawValue, as: link?.encodedAlone())
    }

    /// Renames each account by which a project knows a member of its team.
    mutating func setUsername(_ username: Text, ofStaff user: TelegramID, in project: ProjectID) {
        let renamed = { (old: StaffAccount) in
            StaffAccount(
                account: TelegramAccount(user, name: old.account.name, username: username),
                agent: old.agent, since: old.since)
        }
        if let agent = records.staff.owners[user], var link = records.staff.links[agent] {
            link.linked = link.linked.map(renamed)
            setAccountLink(link, agent)
        }
        if let listed = colleague(user, of: project) {
            setColleague(renamed(listed), as: Chat(project: project, user: user))
        }
        if var account = connectedChat(telegramID: user.rawValue, in: project) {
            account.username = username.asChatText
            store(account)
        }
    }

    /// Adds, replaces or deletes a listed colleague and their row.
    mutating func setColleague(_ colleague: StaffAccount?, as chat: Chat) {
        records.staff.set(colleague, as: chat)
        draft.applied.write(
            .colleague, chat.project.rawValue, chat.user.rawValue, as: colleague?.encodedAlone())
    }
}
