/// Finds the reopenings in a history that take a completion back. Undo in the console sends the
/// same request as Reopen, so the time since the completion distinguishes them.
public struct UndoTracker: Sendable {
    /// An agent who reopens a session within this time of its completion takes that back.
    public static let windowMilliseconds: Int64 = 600_000

    /// A reopening that takes the completion back.
    public enum Undo: Sendable {
        /// The session returns to its agent, or to the manager who completed it for them.
        case withoutAssignment
        /// The session had no agent, or a third person takes it.
        case withAssignment
    }

    private var owner: AgentID?
    private var completion: (at: LogTime, by: AgentID?)?

    /// Starts with an empty history.
    public init() {}

    /// Whether a reopening by an agent is soon enough after a completion.
    package static func isUndo(completedAt: LogTime, reopenedAt: LogTime) -> Bool {
        reopenedAt.milliseconds - completedAt.milliseconds <= windowMilliseconds
    }

    /// Takes the next item. Returns nil unless it takes a completion back.
    public mutating func take(_ item: HistoryItem) -> Undo? {
        if case .reopened(let agent) = item.what {
            defer { (owner, completion) = (agent, nil) }
            guard let completion, Self.isUndo(completedAt: completion.at, reopenedAt: item.at)
            else { return nil }
            let returns = owner != nil && (agent == owner || agent == completion.by)
            return returns ? .withoutAssignment : .withAssignment
        } else if case .completed(let agent) = item.what {
            completion = (item.at, agent)
        } else if case .autoCompleted = item.what {
            completion = (item.at, nil)
        } else if item.assignee != nil || item.decision != nil {
            (owner, completion) = (item.assignee, nil)
        }
        return nil
    }
}
