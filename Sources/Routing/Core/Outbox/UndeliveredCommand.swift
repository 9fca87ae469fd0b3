import Wire

/// A decision about a message that failed or may not have arrived. The other one is
/// `Command.resend`.
public enum UndeliveredCommand: Hashable, Sendable {
    /// Gives up the message, with the rest of its album.
    case dismiss(OutboxID, by: AgentID)
}

extension Command {
    /// A decision about an undelivered message.
    public static func undelivered(_ command: UndeliveredCommand) -> Command { Command(command) }
}

extension UndeliveredCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .dismiss(_, let by): CommandTraits(.fifth, by: by)
        }
    }

    var forJournal: Command { Command(self) }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .dismiss(let id, let by): state.dismiss(id, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case dismiss = 155
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .dismiss(let id, let by): put(.dismiss, id, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .dismiss: self = .dismiss(try r.take(), by: try r.take())
        }
    }
}
