import Wire

/// The commands for deleting sessions at the end of their retention period.
public enum RetentionCommand: Hashable, Sendable {
    /// Deletes those of the sessions whose retention period had ended at this time.
    case expireSessions([SessionID], at: LogTime)
    /// Deletes history rows of sessions that `expireSessions` has deleted.
    case purgeHistories([HistoryPurge])
}

extension Command {
    /// A command for deleting sessions at the end of their retention period.
    public static func retention(_ command: RetentionCommand) -> Command { Command(command) }
}

extension RetentionCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .expireSessions, .purgeHistories: CommandTraits(.third, isIdempotent: true)
        }
    }

    var forJournal: Command {
        switch self {
        // A deleted session cannot be reopened, which changes where its customer is routed.
        case .expireSessions: Command(self)
        case .purgeHistories: .advance
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .expireSessions, .purgeHistories: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .expireSessions(let ids, _) = self else { return [] }
        return ids.filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .expireSessions(let ids, let time): state.expireSessions(ids, at: time)
        case .purgeHistories(let purges): state.purgeHistories(purges)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case expireSessions = 225
        case purgeHistories = 226
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .expireSessions(let ids, let time): put(.expireSessions, ids, time, into: &writer)
        case .purgeHistories(let purges): put(.purgeHistories, purges, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .expireSessions: self = .expireSessions(try r.take(), at: try r.take())
        case .purgeHistories: self = .purgeHistories(try r.take())
        }
    }
}
