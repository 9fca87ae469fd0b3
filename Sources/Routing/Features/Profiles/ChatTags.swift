import Wire

// The customer tags of a connected chat (level 5). They route each of its customers whose own tags
// do not, so they work before a group's first message and for every topic of a forum.
extension RoutingState {
    /// The tags of a connected chat that its project still has.
    public func chatTags(of chat: ConnectedChat) -> [CustomerTag] {
        let profile = CustomerProfile(tags: features.profiles.chatTags[chat.id] ?? [], values: [])
        return customerSchema(of: chat.project).tags(of: profile)
    }

    /// The tag numbers of a project's chats that have any.
    public func chatTagNumbers(in project: ProjectID) -> [ConnectedChatID: [UInt32]] {
        var found: [ConnectedChatID: [UInt32]] = [:]
        for id in connectedChatIDs(in: project) { found[id] = features.profiles.chatTags[id] }
        return found
    }

    /// Applies `ProfileCommand.tagChat`. Open sessions keep their pools and preferences.
    mutating func tagChat(_ id: ConnectedChatID, by: AgentID, _ tags: [UInt32]) -> Outcome {
        guard let project = connectedChat(id)?.project else { return .refused(.notFound) }
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        guard Set(customerSchema(of: project).tags.map(\.number)).isSuperset(of: tags) else {
            return .refused(CustomerSchema.outdated)
        }
        setChatTags(Set(tags).sorted(), of: id)
        if level.has(.chatTagUpdates) { draft.applied.events.append(.projectChanged(project)) }
        return .done(id: id.rawValue)
    }

    /// Replaces a chat's tags and their row.
    mutating func setChatTags(_ tags: [UInt32], of id: ConnectedChatID) {
        guard features.profiles.chatTags[id, default: []] != tags else { return }
        features.profiles.chatTags[id] = tags.isEmpty ? nil : tags
        draft.applied.write(.chatTags, id.rawValue, as: tags.isEmpty ? nil : tags.encodedAlone())
    }

    /// The tag of a session's connected chat that prefers agents or names a pool.
    func chatRoutingTag(of session: Session) -> CustomerTag? {
        guard let chat = address(of: session.chat)?.chat,
            let tags = features.profiles.chatTags[chat]
        else { return nil }
        return features.profiles.schemas[session.project]?
            .routingTag(of: CustomerProfile(tags: tags, values: []), in: self)
    }
}
