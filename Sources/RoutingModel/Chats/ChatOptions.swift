import Wire

/// A manager's choices for one connected chat.
public struct ChatOptions: Hashable, Sendable {
    /// Whom a group's anonymous administrators speak for.
    public enum Side: UInt8, SettingChoice, Coded {
        /// Their messages open sessions.
        case client = 0
        /// Their messages count as answers.
        case staff = 1

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .client: "client"
            case .staff: "staff"
            }
        }
    }

    /// Who may write into the chat in a project with a bot program.
    public enum Answerer: UInt8, SettingChoice, Coded {
        /// The program's messages are refused.
        case agents = 0
        /// The agents and the program.
        case both = 1

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .agents: "agents"
            case .both: "both"
            }
        }
    }

    /// Whether the project's automatic messages are sent there.
    public var automaticMessages = false
    /// Whether replies in a group begin with the agent's name.
    public var signsReplies = false
    /// The default loses no client's request.
    public var anonymousAdministrators = Side.client
    /// It matters only in a project with a bot program.
    public var answeredBy = Answerer.agents
    /// Whether a group opens sessions only for messages that mention the bot or a colleague, or
    /// reply to one (level 6).
    public var mentionsOnly = false

    /// The defaults.
    public init() {}
}

extension ChatOptions: Coded {
    private static let extras = ExtraFields<ChatOptions>([
        .init(1, \.automaticMessages, default: false), .init(2, \.signsReplies, default: false),
        .init(3, \.anonymousAdministrators, default: .client),
        .init(4, \.answeredBy, default: .agents), .init(5, \.mentionsOnly, default: false),
    ])

    package func encode(into writer: inout ByteWriter) { Self.extras.encode(self, into: &writer) }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        try Self.extras.decode(into: &self, from: &reader)
    }
}
