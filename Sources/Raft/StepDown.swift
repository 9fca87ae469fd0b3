/// Why a leader ceased to lead.
public enum StepDown: Hashable, Sendable {
    /// A majority of the voters did not respond within an election timeout.
    case noQuorum
    /// A write to its own log took too long.
    case stalledWrite
    /// A message showed that a later term has begun.
    case laterTerm
    /// It was transferring the leadership to this member when a later term began.
    case transfer(to: NodeID)
    /// It is no longer a member.
    case removed
    /// Its data directory turned out to be outdated.
    case outdatedDirectory
}
