import Wire

/// The commands that keep a customer's updates while their session cannot be read.
public enum ParkingCommand: Hashable, Sendable {
    /// Keeps an update. The outcome is its ID.
    case park(ParkedUpdate)
    /// Removes a parked update that has been delivered.
    case remove(Int64)
}

extension Command {
    /// A command that parks an update or removes a parked one.
    public static func parking(_ command: ParkingCommand) -> Command { Command(command) }
}

extension ParkingCommand: CommandFamily {
    var traits: CommandTraits { CommandTraits(.fifth, isIdempotent: true) }

    /// The journal gets the update when it is delivered.
    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .park(let update): [.customer(update.chat)]
        case .remove: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .park(let update): return state.park(update)
        case .remove(let id):
            state.removeParkedUpdate(id)
            return .done(id: id)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case park = 156
        case remove = 157
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .park(let update): put(.park, update, into: &writer)
        case .remove(let id): put(.remove, id, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .park: self = .park(try r.take())
        case .remove: self = .remove(try r.take())
        }
    }
}
