import Wire

/// News about one customer of a connected chat.
public enum CustomerFact: Hashable, Sendable {
    /// The topic has this name.
    case topicName(Text)
    /// The topic was closed, reopened or deleted.
    case topic(ChatAddress.TopicState)
    /// Sets `ChatAddress.isPaused`.
    case paused(Bool)
    /// The last answer in the open session was deleted in Telegram.
    case answerDeleted
    /// A member of the team wrote to the customer under a new username (level 6).
    case staffUsername(TelegramID, Text)
}

/// What a manager does with a connected chat.
public enum ChatDecision: Hashable, Sendable {
    /// Its messages reach the agents from now on.
    case approve(ChatOptions)
    /// Changes the options and keeps the status.
    case configure(ChatOptions)
    /// Declines a request, or revokes an approval.
    case decline
    /// Removes a chat that is not approved and has no customers.
    case forget
}

/// The commands for Business accounts and client groups.
public enum ChatCommand: Hashable, Sendable {
    /// Records what an update says about a chat, which can create a request. The outcome has the
    /// chat's ID, or 0 if nothing is kept.
    case observe(ProjectID, ChatSighting)
    /// Gives a place in a served chat a customer number, unless it has one. The outcome has it.
    case register(ConnectedChatID, person: TelegramID?, topic: Int64, topicName: Text)
    /// A group has become a supergroup. The outcome has the chat's ID, or 0 if it is unknown.
    case migrate(ProjectID, from: Int64, to: Int64)
    /// Records news about a customer. `updateID` is 0 if no update brought it.
    case note(Chat, CustomerFact, updateID: Int64)
    /// A manager's decision.
    case decide(ConnectedChatID, by: AgentID, ChatDecision)
    /// Messages of an account were deleted (level 6). It names nobody, because the person may be
    /// erased or may never have been a customer.
    case noteDeletion(ConnectedChatID, messageIDs: [Int64])
}

extension Command {
    /// A command for Business accounts and client groups.
    public static func chat(_ command: ChatCommand) -> Command { Command(command) }
}

extension ChatCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .note(_, .staffUsername, _), .noteDeletion: CommandTraits(.sixth, isIdempotent: true)
        case .observe, .register, .migrate, .note: CommandTraits(.fifth, isIdempotent: true)
        case .decide(let id, let by, let decision):
            CommandTraits(decision.level, by: by, audit: (decision.act, .connectedChat(id)))
        }
    }

    /// A replay must accept the same customers' messages and replies, so it needs every command.
    var forJournal: Command {
        switch self {
        case .observe(let project, let sighting):
            sighting.isValid ? .chat(.observe(project, sighting.forJournal)) : .advance
        case .register(let id, let person, let topic, _):
            .chat(.register(id, person: person, topic: topic, topicName: ""))
        case .note(_, .topicName, _), .note(_, .staffUsername, _), .noteDeletion: .advance
        case .migrate, .note, .decide: .chat(self)
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .observe, .register, .note(_, .staffUsername, _): [.unknown]
        case .note(let customer, _, _): [.customer(customer)]
        case .migrate, .decide, .noteDeletion: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        if case .register(let id, let person?, let topic, let name) = self {
            let replaced = replace(Chat(project: .unnamed, user: person), index)
            return .register(id, person: replaced, topic: topic, topicName: name)
        }
        guard case .observe(let project, var sighting) = self, sighting.kind == .business else {
            return self
        }
        let owner = Chat(project: project, user: TelegramID(sighting.telegramID))
        sighting.telegramID = replace(owner, index).rawValue
        return .observe(project, sighting)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .observe(let project, let sighting): return state.observe(sighting, in: project)
        case .register(let id, let person, let topic, let name):
            return state.registerCustomer(in: id, person: person, topic: topic, named: name)
        case .migrate(let project, let old, let new):
            return state.migrateChat(from: old, to: new, in: project)
        case .note(let customer, let fact, let update):
            state.noteCustomer(fact, of: customer, updateID: update)
            return .done(id: state.address(of: customer) == nil ? 0 : customer.user.rawValue)
        case .decide(let id, let by, let decision): return state.decide(decision, on: id, by: by)
        case .noteDeletion(let id, let messages): return state.noteDeletion(of: messages, in: id)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case observe = 123
        case register = 124
        case migrate = 125
        case note = 126
        case decide = 127
        case noteDeletion = 224
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .observe(let project, let sighting): put(.observe, project, sighting, into: &writer)
        case .register(let id, let person, let topic, let name):
            put(.register, id, person, topic, name, into: &writer)
        case .migrate(let project, let old, let new):
            put(.migrate, project, old, new, into: &writer)
        case .note(let customer, let fact, let update):
            put(.note, customer.project, customer.user, fact, update, into: &writer)
        case .decide(let id, let by, let decision): put(.decide, id, by, decision, into: &writer)
        case .noteDeletion(let id, let messages): put(.noteDeletion, id, messages, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .observe: self = .observe(try r.take(), try r.take())
        case .register:
            self = .register(
                try r.take(), person: try r.take(), topic: try r.take(), topicName: try r.take())
        case .migrate: self = .migrate(try r.take(), from: try r.take(), to: try r.take())
        case .note:
            let customer = Chat(project: try r.take(), user: try r.take())
            self = .note(customer, try r.take(), updateID: try r.take())
        case .decide: self = .decide(try r.take(), by: try r.take(), try r.take())
        case .noteDeletion: self = .noteDeletion(try r.take(), messageIDs: try r.take())
        }
    }
}

extension CustomerFact: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .topicName(let name):
            writer.u8(0)
            writer.put(name)
        case .topic(let state):
            writer.u8(1)
            writer.put(state.rawValue)
        case .paused(let isPaused):
            writer.u8(2)
            writer.put(isPaused)
        case .answerDeleted: writer.u8(3)
        case .staffUsername(let user, let username):
            writer.u8(4)
            writer.put(user)
            writer.put(username)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let (start, tag) = (reader.offset, try reader.u8())
        switch tag {
        case 0: self = .topicName(try reader.take())
        case 1: self = .topic(try reader.takeCase())
        case 2: self = .paused(try reader.take())
        case 3: self = .answerDeleted
        case 4: self = .staffUsername(try reader.take(), try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }
}

extension ChatDecision: Coded {
    fileprivate var level: FeatureLevel {
        switch self {
        case .approve(let options), .configure(let options): options.mentionsOnly ? .sixth : .fifth
        case .decline, .forget: .fifth
        }
    }

    fileprivate var act: AuditLine.Act {
        switch self {
        case .approve: .approvedChat
        case .configure: .changedChat
        case .decline: .declinedChat
        case .forget: .removedChat
        }
    }

    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .approve(let options):
            writer.u8(0)
            writer.put(options)
        case .configure(let options):
            writer.u8(1)
            writer.put(options)
        case .decline: writer.u8(2)
        case .forget: writer.u8(3)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let (start, tag) = (reader.offset, try reader.u8())
        switch tag {
        case 0: self = .approve(try reader.take())
        case 1: self = .configure(try reader.take())
        case 2: self = .decline
        case 3: self = .forget
        default: throw reader.unknown(tag, at: start)
        }
    }
}

extension AuditSubject {
    /// The facts name nobody, because erasure does not reach the audit log.
    fileprivate static func connectedChat(_ id: ConnectedChatID) -> AuditSubject {
        .feature(id.rawValue, project: { state, _ in state.connectedChat(id)?.project }) {
            state, _, facts in
            guard let chat = state.connectedChat(id) else { return }
            facts.add("chatStatus", Text(chat.status.word))
            facts.add("automaticMessages", chat.options.automaticMessages)
            facts.add("signsReplies", chat.options.signsReplies)
            facts.add("anonymousAdministrators", Text(chat.options.anonymousAdministrators.word))
            facts.add("answeredBy", Text(chat.options.answeredBy.word))
            if state.level.has(.mentionsOnlyGroups) {
                facts.add("mentionsOnly", chat.options.mentionsOnly)
            }
        }
    }
}
