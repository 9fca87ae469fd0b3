import Wire

/// A leader took office.
public struct LeaderChange: Equatable, Sendable {
    /// The leader's Raft term.
    public let term: UInt64
    /// The time of its first command.
    public let time: LogTime
}

extension LeaderChange: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(term)
        writer.put(time)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (term, time) = (try reader.take(), try reader.take())
    }
}

// The latest changes of leader, which the assignment records show (level 7).
extension RoutingState {
    private static let maxLeaderChanges = 200

    mutating func noteLeaderChange() {
        guard level.has(.leaderChanges) else { return }
        leaderChanges =
            leaderChanges.suffix(Self.maxLeaderChanges - 1)
            + [LeaderChange(term: epoch, time: now.time)]
        draft.scalars.note(.leaderChanges)
    }

    /// Log time was set back, so these changes have no place among the records.
    mutating func removeLeaderChangesFromFuture() {
        guard leaderChanges.last?.time ?? now.time > now.time else { return }
        leaderChanges = leaderChanges.filter { $0.time <= now.time }
        draft.scalars.note(.leaderChanges)
    }
}
