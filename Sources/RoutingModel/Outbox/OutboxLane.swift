/// The priority of a chat in its bot's queue. It is derived from the messages and never stored.
public enum OutboxLane: Comparable, Hashable, Sendable, CaseIterable {
    /// The chat has a queued reply, file, edit or deletion. Automatic messages in front of it share
    /// its priority, because a chat's order is kept.
    case agent
    /// The chat has only automatic messages queued.
    case automatic
    /// The chat has only a broadcast queued. Any other message overtakes that.
    case broadcast
}
