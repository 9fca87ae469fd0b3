import Wire

// Archives, restores and deletes. Work that can exceed one log entry is in `Cleanup.swift`.
extension RoutingState {
    /// The state of a project, link or agent; nil if the ID is unknown.
    public func lifecycle(of target: Archivable) -> Lifecycle? {
        switch target {
        case .project(let id): roomSlots[id].map { rooms[$0].project.lifecycle }
        case .link(let id): linkSlots[id].map { linkList[$0].lifecycle }
        case .agent(let id): deskSlots[id].map { desks[$0].account.lifecycle }
        }
    }

    /// A link is no more available than its project.
    public func effectiveLifecycle(of link: Link) -> Lifecycle {
        max(link.lifecycle, lifecycle(of: .project(link.settings.project)) ?? .deleted)
    }

    /// The number of assigned and waiting sessions of a project.
    public func openCount(in project: ProjectID) -> Int {
        roomSlots[project].map { rooms[$0].sessions.count - rooms[$0].completed.count } ?? 0
    }

    /// Applies `Command.setLifecycle`.
    mutating func setLifecycle(
        _ target: Archivable, by: AgentID?, _ new: Lifecycle, handOver: AgentID?
    ) -> Outcome {
        guard let old = lifecycle(of: target) else { return .refused(.notFound) }
        guard mayArchive(by, target) else { return .refused(.forbidden) }
        let done = Outcome.done(id: target.setting.number)
        guard new != old else {
            if case .agent(let id) = target { didSetActive(new == .active, id) }
            return done
        }
        guard old != .deleted else { return .refused(.invalid("deleted")) }
        guard new != .deleted || old == .archived else { return .refused(.invalid("not archived")) }
        if level.has(.uniqueBots), new == .active, case .project(let id) = target,
            isBotInUse(ofArchived: id)
        {
            return .refused(.alreadyExists)
        }
        switch target {
        case .project(let id): setLifecycle(new, ofRoom: roomSlots[id]!, by: by)
        case .link(let id): setLifecycle(new, ofLink: linkSlots[id]!)
        case .agent(let id) where new == .deleted: deleteAccount(deskSlots[id]!)
        case .agent(let id):
            guard id != by else { return .refused(.invalid("own account")) }
            var change = AgentChange()
            (change.isActive, change.handOver) = (new == .active, handOver)
            return updateAgent(id, by: by, change)
        }
        scheduleCleanup(of: target)
        return done
    }

    /// Whoever may create something may also archive and delete it.
    private func mayArchive(_ agent: AgentID?, _ target: Archivable) -> Bool {
        switch target {
        case .project, .agent: isAdministrator(agent)
        case .link(let id): isManager(agent, of: link(id)!.settings.project)
        }
    }

    private mutating func setLifecycle(_ new: Lifecycle, ofRoom slot: Int, by: AgentID?) {
        var project = rooms[slot].project
        project.lifecycle = new
        setBotProblems([], of: project.id)
        switch new {
        case .active, .archived:
            project.archivedBy = new == .archived ? by : nil
            if new == .archived {
                for feature in Features.all { feature.archive(project.id, in: &self) }
            }
            (project.intake.syncFailure, project.intake.pollFailure) = (nil, nil)
            project.intake.fallback = nil
            // The leader removes the webhook and records its URL, or registers that URL again.
            let mayHaveWork =
                new == .archived || frontDoor.points[project.id] != nil
                || project.intake.pendingSync != nil
            if mayHaveWork, !project.settings.sealedToken.isEmpty {
                project.intake.pendingSync = UInt64(clamping: now.index)
            }
        case .deleted:
            (project.settings.sealedToken, project.settings.sealedSecret) = ([], [])
            project.intake = IntakeState()
            announceDeletion(of: project.id, .early)
            removeFiles(of: project.id)
            removeColleagues(of: project.id)
            announceDeletion(of: project.id, .late)
            removeConnectedChats(of: project.id)
            if frontDoor.points.removeValue(forKey: project.id) != nil {
                draft.applied.write(.webhookPoint, project.id.rawValue, as: nil)
            }
        }
        rooms[slot].project = project
        draft.rooms.note(slot)
        noteDrain(slot)
        noteStaffing(slot)
        updatePhones()
    }

    private mutating func setLifecycle(_ new: Lifecycle, ofLink slot: Int) {
        linkList[slot].lifecycle = new
        linkList[slot].version += 1
        if new == .deleted {
            releaseCode(linkList[slot].settings.code)
            didRemove(linkList[slot].id, from: linkList[slot].settings.project)
        }
        draft.links.note(slot)
    }

    /// Archiving has already ended the account's sign-ins and released its sessions.
    private mutating func deleteAccount(_ desk: Int) {
        var account = desks[desk].account
        logins[account.login] = nil
        (account.isDeleted, account.isAdmin, account.isTokenManaged) = (true, false, false)
        (account.login, account.loginKey, account.passwordHash) = ("", nil, "")
        account.networks = KnownNetworks()
        desks[desk].account = account
        draft.desks.note(desk)
        deleteTwoFactor(of: account.id)
        didDeleteAccount(account.id)
        removeStaffAccounts(of: account.id)
        removeLostSessions(of: account.id)
        keep(Activity(), of: desk)
        deleteReplies(of: account.id)
        removeMentions(of: account.id) { _ in true }
        for token in apiTokens where token.agent == account.id {
            tokens[Text(token.tokenHash)] = nil
            draft.applied.write(.apiToken, token.id.rawValue, as: nil)
        }
        if records.preferences.removeValue(forKey: account.id) != nil {
            draft.applied.write(.preferences, account.id.rawValue, as: nil)
        }
    }

    /// Why an agent cannot add to a project's configuration; nil if they can.
    func refusalToConfigure(_ project: ProjectID, by agent: AgentID?) -> Refusal? {
        guard let state = lifecycle(of: .project(project)) else { return .notFound }
        guard isManager(agent, of: project) else { return .forbidden }
        return state == .deleted ? .invalid("deleted") : nil
    }
}
