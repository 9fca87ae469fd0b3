import Wire

// An action's cursor is replicated, so a new leader continues where the last one stopped.
extension RoutingState {
    /// An action of any project.
    public func customerAction(_ id: CustomerActionID) -> CustomerAction? {
        features.customerActions.all[id]
    }

    /// A project's latest actions, newest first.
    public func customerActions(of project: ProjectID) -> [CustomerAction] {
        features.customerActions.all.values.filter { $0.project == project }.sorted {
            $0.id > $1.id
        }
    }

    /// The running actions of all projects, oldest first.
    public var runningCustomerActions: [CustomerAction] {
        features.customerActions.all.values.filter { $0.state == .running }.sorted { $0.id < $1.id }
    }

    /// The present name of a change's tag; nil if it has none, or the tag was removed.
    public func tagName(of change: CustomerAction.Change, in project: ProjectID) -> Text? {
        name(of: RoutingTag(project: project, number: change.tag))
    }

    /// Whether a change would affect a customer who has these tags and this dedicated agent.
    public func needs(
        _ change: CustomerAction.Change, _ chat: Chat, tags: [UInt32],
        dedicatedAgent: AgentID? = nil
    ) -> Bool {
        switch change.kind {
        case .addTag: !tags.contains(change.tag)
        case .removeTag: tags.contains(change.tag)
        case .unsubscribe: isSubscribed(chat)
        case .resubscribe: unsubscriber(of: chat) == .staff
        case .setDedicatedAgent, .clearDedicatedAgent: dedicatedAgent != change.agent
        }
    }

    mutating func startCustomerAction(
        in project: ProjectID, by agent: AgentID, _ change: CustomerAction.Change,
        _ selection: CustomerSelection, total: Int64
    ) -> Outcome {
        guard let lifecycle = self.project(project)?.lifecycle else { return .refused(.notFound) }
        guard isManager(agent, of: project) else { return .refused(.forbidden) }
        if let refusal = lifecycle.refusal { return .refused(refusal) }
        guard change.kind.takesTag == (tagName(of: change, in: project) != nil) else {
            return .refused(.invalid("tag"))
        }
        guard (change.kind == .setDedicatedAgent) == (change.agent != nil) else {
            return .refused(Self.unfitDedicatedAgent)
        }
        if change.kind.isOfDedicatedAgent,
            let refusal = refusal(of: DedicatedAgent(change.agent), in: project)
        {
            return .refused(refusal)
        }
        let (filter, mismatch) = resolve(selection.filter, in: project)
        guard filter.isWithinLimits, mismatch == nil else { return .refused(.invalid("filter")) }
        guard customerActions(of: project).first?.state != .running else {
            return .refused(.wrongState)
        }
        var resolved = selection
        resolved.filter = filter
        forgetCustomerActions(of: project, keeping: CustomerAction.Limits.kept - 1)
        let action = CustomerAction(
            id: CustomerActionID(now.index), project: project, by: agent, startedAt: now.time,
            change: change, total: total, selection: resolved)
        save(action)
        return .done(id: action.id.rawValue)
    }

    /// A batch that was on its way when its action ended still takes effect, as in a replay.
    mutating func advanceCustomerAction(_ batch: CustomerBatch) -> Outcome {
        guard let lifecycle = project(batch.project)?.lifecycle else { return .refused(.notFound) }
        if let refusal = lifecycle.refusal { return .refused(refusal) }
        guard batch.users.count <= CustomerAction.Limits.batch else {
            return .refused(.invalid("customers"))
        }
        var changed: Int64 = 0
        for user in batch.users where make(batch.change, Chat(project: batch.project, user: user)) {
            changed += 1
        }
        guard var action = customerAction(batch.action) else { return .done(id: changed) }
        action.changed += changed
        if action.state != .running {
            action.examined += changed
        } else if action.cursor == batch.after {
            action.examined += batch.examined
            action.cursor = batch.through ?? 0
            if batch.through == nil { (action.state, action.selection) = (.done, nil) }
        }
        save(action)
        return .done(id: changed)
    }

    /// Returns whether the customer changed. A customer who was erased since the batch was read
    /// must not get an entry again.
    private mutating func make(_ change: CustomerAction.Change, _ chat: Chat) -> Bool {
        guard latestSession(project: chat.project, user: chat.user) != nil else { return false }
        switch change.kind {
        case .addTag: return setTag(change.tag, of: chat, isSet: true)
        case .removeTag: return setTag(change.tag, of: chat, isSet: false)
        case .unsubscribe: return unsubscribe(chat, onBehalf: .staff)
        case .resubscribe: return undoUnsubscribe(chat, of: [.staff])
        case .setDedicatedAgent, .clearDedicatedAgent:
            return setDedicatedAgent(change.agent, of: chat)
        }
    }

    /// Does nothing to an action that has ended.
    mutating func endCustomerAction(_ id: CustomerActionID, by agent: AgentID?) -> Outcome {
        guard var action = customerAction(id) else { return .refused(.notFound) }
        guard isManager(agent, of: action.project) else { return .refused(.forbidden) }
        guard action.state == .running else { return .done(id: id.rawValue) }
        action.state = agent == nil ? .interrupted : .cancelled
        (action.selection, action.cursor) = (nil, 0)
        save(action)
        return .done(id: id.rawValue)
    }

    /// Ends the running action if its filter no longer selects the same customers.
    mutating func interruptCustomerAction(
        of project: ProjectID, isOutdated: (CustomerFilter) -> Bool
    ) {
        guard let action = customerActions(of: project).first,
            let filter = action.selection?.filter, isOutdated(filter)
        else { return }
        _ = endCustomerAction(action.id, by: nil)
    }

    /// Deletes all but a project's latest actions.
    mutating func forgetCustomerActions(of project: ProjectID, keeping count: Int) {
        for action in customerActions(of: project).dropFirst(count) {
            features.customerActions.all[action.id] = nil
            draft.applied.write(.customerAction, action.id.rawValue, as: nil)
        }
    }

    private mutating func save(_ action: CustomerAction) {
        features.customerActions.all[action.id] = action
        draft.applied.write(.customerAction, action.id.rawValue, as: action.encodedAlone())
    }
}
