import Wire

/// The team's changes to one customer's subscription to broadcasts (level 5).
public enum SubscriptionCommand: Hashable, Sendable {
    /// Unsubscribes a customer or undoes that. Undoing the customer's own choice is refused with
    /// `wrongState`.
    case set(Chat, by: AgentID, isUnsubscribed: Bool)
}

extension Command {
    /// A change to one customer's subscription.
    public static func subscription(_ command: SubscriptionCommand) -> Command { Command(command) }
}

extension SubscriptionCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .set(let chat, let by, _):
            CommandTraits(.fifth, by: by, audit: (.changedSubscription, .subscription(of: chat)))
        }
    }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .set(let chat, _, _): [.customer(chat)]
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        switch self {
        case .set(let chat, _, _): state.sessions.evicted.latest(of: chat).map { [$0] } ?? []
        }
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .set(let chat, let by, let isUnsubscribed):
            state.setSubscription(of: chat, by: by, isUnsubscribed: isUnsubscribed)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case set = 146
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .set(let chat, let by, let isUnsubscribed):
            put(.set, chat.project, chat.user, by, isUnsubscribed, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .set:
            let chat = Chat(project: try r.take(), user: try r.take())
            self = .set(chat, by: try r.take(), isUnsubscribed: try r.take())
        }
    }
}

extension RoutingState {
    /// The API checks that the agent sees one of the customer's sessions, which may be evicted.
    fileprivate mutating func setSubscription(
        of chat: Chat, by agent: AgentID, isUnsubscribed: Bool
    ) -> Outcome {
        guard let slot = roomSlots[chat.project], chat.user.isOfTelegram else {
            return .refused(.notFound)
        }
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        guard canReply(agent, chat.project) || isManager(agent, of: chat.project) else {
            return .refused(.forbidden)
        }
        guard isUnsubscribed || unsubscriber(of: chat) != .customer else {
            return .refused(.wrongState)
        }
        let isChange =
            isUnsubscribed
            ? unsubscribe(chat, onBehalf: .staff) : undoUnsubscribe(chat, of: [.staff, .import])
        guard isChange, var session = latest[chat].flatMap({ sessions[$0] }) else {
            return .done(id: 0)
        }
        let item = BroadcastItem(
            event: isUnsubscribed ? .unsubscribed : .resubscribed, broadcast: BroadcastID(0),
            agent: agent)
        record(.broadcast(item), in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }
}

extension AuditSubject {
    /// The entry names the customer's latest session, because no erasure reaches the audit log.
    fileprivate static func subscription(of chat: Chat) -> AuditSubject {
        .part(of: chat.project) { state, facts in
            let session = state.latestSession(project: chat.project, user: chat.user)
            facts.add(
                session.map { Text("sessionSubscription \($0)") } ?? "subscription",
                Text(state.unsubscriber(of: chat) == nil ? "subscribed" : "unsubscribed"))
        }
    }
}
