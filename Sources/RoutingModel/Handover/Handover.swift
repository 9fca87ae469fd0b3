import Wire

/// Why a conversation went from the bot to a person.
public enum HandoverCause: UInt8, Hashable, Sendable, CaseIterable {
    /// The customer sent a handover command.
    case command = 0
    /// The customer pressed `BotButton.agent`.
    case button = 1
    /// The bot program asked.
    case program = 2
    /// The bot program was unreachable for too long.
    case unreachable = 3
    /// An agent took the conversation.
    case agent = 4
    /// The bot was switched off.
    case disabled = 5
    /// The customer reached a handover step of the menu.
    case menu = 6
    /// The customer wrote where the menu expected a button, or made an edit that no bot follows.
    case freeText = 7
    /// The customer had written something, and then stayed silent in the menu.
    case timeout = 8
    /// The customer gave a second invalid answer to the menu's question.
    case invalidAnswer = 9
    /// The menu's message could not be delivered.
    case undelivered = 10

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .command: "command"
        case .button: "button"
        case .program: "program"
        case .unreachable: "unreachable"
        case .agent: "agent"
        case .disabled: "disabled"
        case .menu: "menu"
        case .freeText: "freeText"
        case .timeout: "timeout"
        case .invalidAnswer: "invalidAnswer"
        case .undelivered: "undelivered"
        }
    }
}

/// A request to hand a conversation to a person.
public struct HandoverRequest: Hashable, Sendable {
    /// Why.
    public var cause: HandoverCause
    /// The pool to route it in; nil keeps the session's.
    public var pool: PoolID?
    /// Tags from the project's list, to be added to the session.
    public var tags: [Text]
    /// The language to route by, in lower case; empty keeps the session's.
    public var language: Text
    /// A note for the agent; may be empty.
    public var note: Text
    /// The session's head start in the queue; 0 keeps the one that it has (level 7).
    public var headStartSeconds: UInt32

    /// A request of these parts.
    public init(
        _ cause: HandoverCause, pool: PoolID? = nil, tags: [Text] = [], language: Text = "",
        note: Text = "", headStartSeconds: UInt32 = 0
    ) {
        self.headStartSeconds = headStartSeconds
        (self.cause, self.pool, self.tags) = (cause, pool, tags)
        (self.language, self.note) = (language, note)
    }
}

/// A handover in a session's history.
public struct Handover: Hashable, Sendable {
    /// Why.
    public var cause: HandoverCause
    /// The agent, if the cause is `agent`.
    public var by: AgentID?
    /// The tags that it added to the session.
    public var tags: [Text]
    /// The bot's note for the agent; may be empty.
    public var note: Text

    /// A handover of these parts.
    public init(_ cause: HandoverCause, by: AgentID? = nil, tags: [Text] = [], note: Text = "") {
        (self.cause, self.by, self.tags, self.note) = (cause, by, tags, note)
    }
}

extension HandoverCause: Coded {}

extension HandoverRequest: Coded {
    package func encode(into writer: inout ByteWriter) {
        cause.encode(into: &writer)
        writer.put(addition: headStartSeconds, default: 0)
        writer.put(pool)
        writer.put(tags)
        writer.put(language)
        writer.put(note)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.takeCase())
        headStartSeconds = try reader.takeAddition(default: 0)
        (pool, tags) = (try reader.take(), try reader.take())
        (language, note) = (try reader.take(), try reader.take())
    }
}

extension Handover: Coded {
    package func encode(into writer: inout ByteWriter) {
        cause.encode(into: &writer)
        writer.put(by)
        writer.put(tags)
        writer.put(note)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.takeCase(), by: try reader.take(), tags: try reader.take(),
            note: try reader.take())
    }
}
