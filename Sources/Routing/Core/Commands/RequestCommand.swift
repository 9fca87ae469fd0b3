import Wire

/// The commands for requests that a client named with an idempotency key.
public enum RequestCommand: Hashable, Sendable {
    /// Uses up the key of its log entry, so that no later request with that key takes effect. The
    /// outcome is the key's final one: `Refusal.cancelled`, or that of an earlier request.
    case cancel(by: AgentID)
}

extension Command {
    /// A command for a request that a client named with an idempotency key.
    public static func requests(_ command: RequestCommand) -> Command { Command(command) }

    /// Whether the command is `RequestCommand.cancel`.
    public var isCancellation: Bool { actor.map { self == .requests(.cancel(by: $0)) } ?? false }
}

extension RequestCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .cancel(let agent): CommandTraits(.fourth, by: agent)
        }
    }

    var forJournal: Command {
        switch self {
        case .cancel: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        // The replica stores this outcome under the key.
        case .cancel: .refused(.cancelled)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case cancel = 142
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .cancel(let agent): put(.cancel, agent, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .cancel: self = .cancel(by: try r.take())
        }
    }
}
