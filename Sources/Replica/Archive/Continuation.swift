import Routing

/// The first entries of a new history, which a restore applies offline.
package struct Continuation {
    /// The state so far.
    package var state: RoutingState
    /// The changes so far.
    package private(set) var applied = Applied()
    /// The last log index that was used.
    package private(set) var index: Int64
    /// The log time of the state that it continues.
    package let time: LogTime
    private let wall: LogTime

    /// Begins a new history at `index` from a state of this log time.
    package init(_ state: RoutingState, at index: Int64, time: LogTime, wall: LogTime) {
        (self.state, self.index, self.time, self.wall) = (state, index, time, wall)
        applied.rows = self.state.beginNewHistory(at: index, time: time, wall: wall)
    }

    /// Ends with the audit log's line about the restore or recovery itself.
    package mutating func audit(_ act: AuditLine.Act, from before: AuditFacts, to after: AuditFacts)
    {
        index += 1
        applied.rows += state.auditNewHistory(act, from: before, to: after, at: index, wall: wall)
    }

    /// Adds rows that are not part of the routing state.
    mutating func write(_ rows: [RowChange]) { applied.rows += rows }

    /// Applies a command, and writes the rows of any direct change to `state` before it.
    @discardableResult mutating func issue(_ command: Command) -> Outcome {
        index += 1
        return state.reissue(command, at: index, time: time, into: &applied)
    }
}
