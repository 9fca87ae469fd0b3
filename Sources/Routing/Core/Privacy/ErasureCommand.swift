import Wire

/// The commands for erasing a customer's data.
public enum ErasureCommand: Hashable, Sendable {
    /// A manager starts the erasure of a project's customer. The outcome has the erasure's ID.
    case eraseCustomer(TelegramID, of: ProjectID, by: AgentID)
    /// Replaces part of a session's history, from an ordinal on, with redacted items.
    case eraseSession(ErasureID, SessionID, from: Int64, [HistoryItem])
    /// Starts the erasure of one of a person's Business chats, as a part of their own (level 5).
    case eraseChat(TelegramID, of: ProjectID, within: ErasureID)
    /// Replaces items of a history that the erased person shares with others (level 5).
    case redactSession(ErasureID, SessionID, [RedactedItem])
    /// Removes more names of the erased person from other people's waiting updates (level 6).
    case redactUpdates(ErasureID, names: [Text], usernames: [Text])
    /// All of the customer's sessions and clicks have been redacted.
    case finishErasure(ErasureID)
    /// Replaces expired clicks, or an erased customer's, with clicks without their visitors.
    case forgetClicks([Click])
    /// A node's files hold nothing more of the data that was erased up to a log index.
    case tellErased(node: UInt64, Int64)
}

extension Command {
    /// A command for erasing a customer's data.
    public static func erasure(_ command: ErasureCommand) -> Command { Command(command) }
}

extension ErasureCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .eraseCustomer(_, _, let by):
            CommandTraits(.second, by: by, audit: (.erasedCustomer, .erasure(nil)))
        case .forgetClicks(let clicks) where clicks.haveTracking:
            CommandTraits(.fourth, isIdempotent: true)
        case .eraseSession, .finishErasure, .forgetClicks, .tellErased:
            CommandTraits(.second, isIdempotent: true)
        case .eraseChat, .redactSession: CommandTraits(.fifth, isIdempotent: true)
        case .redactUpdates: CommandTraits(.sixth, isIdempotent: true)
        }
    }

    var forJournal: Command {
        switch self {
        // A replay must finish its erasures, because only so many may be under way.
        case .eraseCustomer, .eraseChat, .finishErasure: Command(self)
        case .eraseSession(let id, let session, _, _):
            .erasure(.eraseSession(id, session, from: 0, []))
        case .redactSession, .redactUpdates, .forgetClicks, .tellErased: .advance
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .eraseCustomer(let user, let project, _):
            [.customer(Chat(project: project, user: user))]
        case .forgetClicks(let clicks):
            clicks.map { .forgottenClick($0.link, at: $0.at) }
                + clicks.filter { $0.tracking != nil }.map { .sparedTracking($0.key, at: $0.at) }
        case .redactSession(_, let session, _): [.session(session)]
        case .redactUpdates: [.unknown]
        case .eraseChat, .eraseSession, .finishErasure, .tellErased: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        if case .redactSession(_, let session, _) = self {
            return [session].filter(state.isEvicted)
        }
        guard let chat = erasedChat,
            let last = state.latestSession(project: chat.project, user: chat.user)
        else { return [] }
        return state.firstUnread(from: last, limit: .max).map { [$0] } ?? []
    }

    /// The customer whose erasure the command starts.
    var erasedChat: Chat? {
        switch self {
        case .eraseCustomer(let user, let project, _), .eraseChat(let user, let project, _):
            Chat(project: project, user: user)
        case .eraseSession, .redactSession, .redactUpdates, .finishErasure, .forgetClicks,
            .tellErased:
            nil
        }
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        guard case .eraseCustomer(let user, let id, let by) = self else { return self }
        return .eraseCustomer(replace(Chat(project: id, user: user), index), of: id, by: by)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .eraseCustomer(let user, let id, let by): state.eraseCustomer(user, of: id, by: by)
        case .eraseSession(let id, let session, let from, let items):
            state.eraseSession(id, session, from: from, items)
        case .eraseChat(let user, let project, let id):
            state.eraseChat(Chat(project: project, user: user), within: id)
        case .redactSession(let id, let session, let items): state.redactSession(id, session, items)
        case .redactUpdates(let id, let names, let usernames):
            state.redactUpdates(id, names: names, usernames: usernames)
        case .finishErasure(let id): state.finishErasure(id)
        case .forgetClicks(let clicks): state.forget(clicks)
        case .tellErased(let node, let index): state.tellErased(node, index)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case eraseCustomer = 113
        case eraseSession = 114
        case finishErasure = 115
        case forgetClicks = 116
        case tellErased = 117
        case redactUpdates = 231
        case eraseChat = 248
        case redactSession = 249
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .eraseCustomer(let user, let id, let by):
            put(.eraseCustomer, user, id, by, into: &writer)
        case .eraseSession(let id, let session, let from, let items):
            put(.eraseSession, id, session, from, items, into: &writer)
        case .eraseChat(let user, let project, let id):
            put(.eraseChat, user, project, id, into: &writer)
        case .redactSession(let id, let session, let items):
            put(.redactSession, id, session, items, into: &writer)
        case .redactUpdates(let id, let names, let usernames):
            put(.redactUpdates, id, names, usernames, into: &writer)
        case .finishErasure(let id): put(.finishErasure, id, into: &writer)
        case .forgetClicks(let clicks): put(.forgetClicks, clicks, into: &writer)
        case .tellErased(let node, let index): put(.tellErased, node, index, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .eraseCustomer: self = .eraseCustomer(try r.take(), of: try r.take(), by: try r.take())
        case .eraseSession:
            self = .eraseSession(try r.take(), try r.take(), from: try r.take(), try r.take())
        case .eraseChat: self = .eraseChat(try r.take(), of: try r.take(), within: try r.take())
        case .redactSession: self = .redactSession(try r.take(), try r.take(), try r.take())
        case .redactUpdates:
            self = .redactUpdates(try r.take(), names: try r.take(), usernames: try r.take())
        case .finishErasure: self = .finishErasure(try r.take())
        case .forgetClicks: self = .forgetClicks(try r.take())
        case .tellErased: self = .tellErased(node: try r.take(), try r.take())
        }
    }
}
