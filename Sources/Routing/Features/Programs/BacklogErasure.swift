import Wire

extension RoutingState {
    /// Whether somebody else's update in a backlog names a person who has no session.
    public func isNamedInBacklog(_ chat: Chat) -> Bool {
        guard level.has(.backlogErasure), let backlog = features.programs.all[chat.project]?.backlog
        else {
            return false
        }
        let redaction = UpdateRedaction(of: chat.user, nil)
        return backlog.page().contains { redaction.redacted($0.update.fields) != nil }
    }

    /// Removes a person's own updates, and from level 5 the person from the updates of others.
    /// `session` is their latest.
    mutating func eraseFromBacklog(_ chat: Chat, _ session: Session?) {
        let before = features.programs.all[chat.project]?.backlog.page() ?? []
        removeUpdates(of: chat.project) { $0.user == chat.user }
        guard level.has(.backlogErasure) else { return }
        // Others write in a Business chat or a group too.
        removeUpdates(of: chat.project) { $0.lane == chat.user.rawValue }
        if let address = address(of: chat), address.person == nil,
            let group = connectedChat(address.chat)
        {
            removeUpdates(of: chat.project) {
                ($0.lane == group.telegramID || $0.lane == group.formerTelegramID)
                    && UpdateRedaction.topic(in: $0.fields) == address.topic
            }
        }
        var redaction = UpdateRedaction(of: chat.user, session, seenIn: before.map(\.update.fields))
        redaction.removesUnattributedQuotes = true
        let rest = features.programs.all[chat.project]?.backlog.page() ?? []
        redactQueued(rest, of: chat.project, with: redaction)
    }

    /// The updates that were waiting when an erasure began. Any of the person's own is newer.
    func updatesQueued(before erasure: Erasure) -> [QueuedUpdate] {
        let all = features.programs.all[erasure.project]?.backlog.page() ?? []
        return all.filter { $0.at <= erasure.askedAt && $0.update.user != erasure.user }
    }

    mutating func redactQueued(
        _ updates: [QueuedUpdate], of project: ProjectID, with redaction: UpdateRedaction
    ) {
        for var queued in updates {
            guard let fields = redaction.redacted(queued.update.fields) else { continue }
            queued.update.fields = fields
            store(queued, of: project)
        }
        // A placeholder can be longer than the name that it replaces.
        dropSurplus(of: project)
    }
}
