import Raft
import Routing
import Wire

/// Applies log entries to a stored state while no node runs, with the same digest as a node.
package struct OfflineReplay {
    /// The state after the last entry.
    package private(set) var state: ReplicatedState
    /// Its log time and membership.
    package private(set) var meta: Replica.Mark.Meta
    /// What the last entry changed.
    package private(set) var applied = Applied()
    /// The last entry.
    package private(set) var index: LogIndex
    private var term: Term
    private var digest: Digest64

    /// Continues from the state that was stored with `mark`.
    package init(_ state: ReplicatedState, at mark: AppliedMark) {
        self.state = state
        meta = Replica.Mark.Meta(mark.meta) ?? .init(time: LogTime(milliseconds: 0), members: nil)
        (index, term, digest) = (mark.index, mark.term, Digest64(mark.digest))
    }

    /// The mark to store with the rows so far.
    package var mark: AppliedMark {
        AppliedMark(index: index, term: term, digest: digest.value, meta: meta.encoded)
    }

    /// Applies the next entry; nil unless it is a command.
    @discardableResult package mutating func apply(_ entry: Entry) throws(WireError)
        -> (command: Command, outcome: Outcome)?
    {
        applied.removeAll()
        var result: (command: Command, outcome: Outcome)?
        if entry.kind == .command {
            result = try state.replay(entry, time: &meta.time, into: &applied)
        } else if entry.kind == .configuration {
            guard let configuration = Configuration(encoded: entry.payload) else {
                throw WireError(.badValue("invalid membership configuration"), offset: 0)
            }
            meta.members = .init(index: entry.index, configuration: configuration)
        }
        for row in applied.rows { digest.absorb(row) }
        digest.absorb(entry.index.rawValue)
        (index, term) = (entry.index, entry.term)
        return result
    }
}
