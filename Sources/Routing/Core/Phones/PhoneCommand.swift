import Wire

/// The commands for an agent's availability on their phone.
public enum PhoneCommand: Hashable, Sendable {
    /// Makes the agent available on their phone for this long from now; 0 ends the availability.
    case setAvailable(AgentID, seconds: UInt32)
    /// The agent's console displays the session.
    case opened(SessionID, by: AgentID)
    /// A console's connection ended without a closing handshake, so its page may not have received
    /// the last messages.
    case connectionLost(incarnation: UInt64, number: UInt64)

    /// The refusal if none of the agent's projects allows the availability.
    public static let notAllowed: Text = "no project allows phone availability"
    /// The refusal if nothing could notify the agent.
    public static let noDevice: Text = "no push device"
    /// The refusal of a period that exceeds every project's maximum.
    public static let tooLong: Text = "phone availability too long"
}

extension Command {
    /// A command for an agent's availability on their phone.
    public static func phone(_ command: PhoneCommand) -> Command { Command(command) }

    /// The phone command in it, if it is one.
    public var asPhone: PhoneCommand? {
        if case .family(let command) = unconditional { command.base as? PhoneCommand } else { nil }
    }

    /// Whether it reports that an agent opened a session.
    var isOpened: Bool { if case .opened? = asPhone { true } else { false } }
}

extension PhoneCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .setAvailable(let agent, _): CommandTraits(.fourth, by: agent)
        case .opened(let id, let agent): CommandTraits(.fourth, by: agent, on: .session(id))
        case .connectionLost: CommandTraits(.fifth, isIdempotent: true)
        }
    }

    var forJournal: Command { Command(self) }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setAvailable(let agent, let seconds):
            return state.setPhoneAvailability(agent, seconds)
        // `RoutingState.apply` ends the phone's countdown, as after any command on a session.
        case .opened(let id, let agent):
            guard state.visible(id, to: agent) != nil else { return .refused(.notFound) }
            state.endReminder(of: id, openedBy: agent)
            return .done(id: id.rawValue)
        case .connectionLost(let incarnation, let number):
            return state.loseConnection(Connection.Key(incarnation: incarnation, number: number))
        }
    }

    enum Tag: UInt8, CaseIterable {
        case setAvailable = 134
        case opened = 135
        case connectionLost = 207
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .setAvailable(let agent, let seconds):
            put(.setAvailable, agent, seconds, into: &writer)
        case .opened(let id, let agent): put(.opened, id, agent, into: &writer)
        case .connectionLost(let incarnation, let number):
            put(.connectionLost, incarnation, number, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setAvailable: self = .setAvailable(try r.take(), seconds: try r.take())
        case .opened: self = .opened(try r.take(), by: try r.take())
        case .connectionLost:
            self = .connectionLost(incarnation: try r.take(), number: try r.take())
        }
    }
}
