extension RoutingState {
    /// Whether the update would change no session: its project is archived or deleted, it can
    /// only join a session and its customer has none, or a barred person wrote it in a group.
    public func discards(_ update: InboundUpdate) -> Bool {
        guard let chat = update.chat else { return false }
        return lifecycle(of: .project(update.project)) != .active
            || (chat.user.isOfConnectedChat && isFromBarredAuthor(update))
            || (!update.mayOpenSession && !worksWithoutSession(update) && !isEditedRequest(update)
                && latestSession(project: chat.project, user: chat.user) == nil)
    }

    /// An update that has the same effect on this state, without the parts that are not stored.
    public func storedPart(of update: InboundUpdate) -> InboundUpdate {
        var stored = update
        if discards(update) {
            (stored.content, stored.verdict, stored.reading) = (.unsupported(kind: ""), nil, nil)
            (stored.payment, stored.presser, stored.repliedButton) = (nil, nil, nil)
            stored.stop = nil
        } else if update.verdict?.action == .block, let user = update.chat?.user {
            stored.content = .message(InboundMessage(user: user, name: "", messageID: 0, text: ""))
        }
        return stored
    }
}
