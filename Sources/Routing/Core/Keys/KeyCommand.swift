import Wire

/// The commands for the cluster key.
public enum KeyCommand: Hashable, Sendable {
    /// Makes another cluster key the active one, and encrypts stored secrets with it.
    case rotateKey(KeyRotation, [Resealing])
}

extension Command {
    /// A command for the cluster key.
    public static func keys(_ command: KeyCommand) -> Command { Command(command) }
}

extension KeyCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .rotateKey: CommandTraits(.third, audit: (.rotatedKey, .cluster), isForOperators: true)
        }
    }

    var forJournal: Command {
        switch self {
        case .rotateKey: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .rotateKey(let rotation, let secrets): state.rotateKey(rotation, secrets)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case rotateKey = 245
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .rotateKey(let rotation, let secrets):
            put(.rotateKey, rotation, secrets, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .rotateKey: self = .rotateKey(try r.take(), try r.take())
        }
    }
}
