import Raft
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
    /// What was withdrawn, narrowed or replaced after that time, and what became of each change.
    package internal(set) var restrictions: [LaterRestrictions.Change] = []
    /// The customers whose unanswered requests it has given to the agents.
    package internal(set) var forwardedRequests: Set<Chat> = []
    /// The log time of the last entry.
    private var now: LogTime
    private let wall: LogTime

    /// Begins a new history at `index` from a state of this log time.
    package init(_ state: RoutingState, at index: Int64, time: LogTime, wall: LogTime) {
        (self.state, self.index, self.time, self.wall) = (state, index, time, wall)
        now = time
        applied.rows = self.state.beginNewHistory(at: index, time: time, wall: wall)
    }

    /// Ends with the audit log's line about the restore or recovery itself.
    package mutating func audit(_ act: AuditLine.Act, from before: AuditFacts, to after: AuditFacts)
    {
        index += 1
        applied.rows += state.auditNewHistory(act, from: before, to: after, at: index, wall: wall)
    }

    /// The mark to store with the changes, given that of the state that it continues.
    package func mark(after earlier: AppliedMark) -> AppliedMark {
        let meta = Replica.Mark.Meta(time: now, members: Replica.Mark.Meta(earlier.meta)?.members)
        return AppliedMark(
            index: LogIndex(UInt64(index)), term: earlier.term, digest: earlier.digest,
            meta: now == time ? earlier.meta : meta.encoded)
    }

    /// Adds rows that are not part of the routing state.
    mutating func write(_ rows: [RowChange]) { applied.rows += rows }

    /// Applies a command, and writes the rows of any direct change to `state` before it.
    @discardableResult mutating func issue(_ command: Command) -> Outcome {
        index += 1
        return state.reissue(command, at: index, time: now, into: &applied)
    }

    /// Brings back the evicted sessions that a command needs. Returns one that is unreadable.
    mutating func loadSessions(neededBy command: Command, reading read: LaterErasures.Reader) throws
        -> SessionID?
    {
        while let session = state.evictedSessions(neededBy: command).first {
            issue(.eviction(.restore(try read(session), readAt: index)))
            if state.isEvicted(session) { return session }
        }
        return nil
    }

    /// Fires each timer at its time, up to a later log time but not beyond the machine's clock.
    mutating func runTimers(until end: LogTime) {
        let end = min(end, wall)
        guard now < end else { return }
        while let due = state.nextDeadline, due < end {
            // A deadline that only a leader can clear must not hold up time.
            now = max(due, now.adding(milliseconds: 1))
            issue(.advance)
            if now >= end { return }
        }
        now = end
    }
}

extension RoutingState {
    /// The command that gives a customer's update to the team, and not to a bot program.
    func reception(of update: InboundUpdate) -> Command {
        hasBot(update.project) ? .bot(.receive(update, asks: nil)) : .update(update)
    }
}
