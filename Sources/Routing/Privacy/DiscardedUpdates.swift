import Wire

// Content that `receive` would discard is removed before an update enters the log.
extension InboundUpdate {
    /// The customer's chat; nil if the update names no customer.
    var chat: Chat? {
        switch content {
        case .message(let message), .edit(let message): Chat(project: project, user: message.user)
        case .blocked(let user, _), .callback(let user, _): Chat(project: project, user: user)
        case .unsupported: nil
        }
    }

    /// Whether the update can open a session. Other updates can only join one.
    public var mayOpenSession: Bool {
        if case .callback(_, let data) = content {
            let feature = ButtonPress(data: data)?.feature
            return feature == .broadcast || feature == .subscription
        }
        return if case .message = content { verdict?.action != .block } else { false }
    }
}

extension RoutingState {
    /// Whether the update would change no session: its project is archived or deleted, or it can
    /// only join a session and its customer has none.
    public func discards(_ update: InboundUpdate) -> Bool {
        guard let chat = update.chat else { return false }
        return lifecycle(of: .project(update.project)) != .active
            || (!update.mayOpenSession && !isWorkingMenuPress(update)
                && latestSession(project: chat.project, user: chat.user) == nil)
    }

    /// An update that has the same effect on this state, without the parts that are not stored.
    public func storedPart(of update: InboundUpdate) -> InboundUpdate {
        var stored = update
        if discards(update) {
            (stored.content, stored.verdict, stored.reading) = (.unsupported(kind: ""), nil, nil)
            (stored.payment, stored.presser) = (nil, nil)
        } else if update.verdict?.action == .block, let user = update.chat?.user {
            stored.content = .message(InboundMessage(user: user, name: "", messageID: 0, text: ""))
        }
        return stored
    }
}
