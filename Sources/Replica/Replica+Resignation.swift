import Raft

// A new leader marks the messages that are being sent as uncertain. So before each planned change
// of leader, the replica lets its caller finish those calls.
extension Replica {
    /// A planned end of this node's leadership.
    enum Resignation: Equatable, Sendable {
        /// The errand waits for `callsFinished`.
        case waiting(Errand)
        case begun
    }

    /// Whether this leader is about to transfer leadership, and must begin no call to Telegram.
    public var isResigning: Bool { mutating get { resignation != nil } }

    /// Whether the change waits for `callsFinished`.
    public var awaitsCalls: Bool { mutating get { resignation != nil && resignation != .begun } }

    /// The calls to Telegram have ended, or the caller has stopped waiting for them.
    public mutating func callsFinished() {
        guard case .waiting(let errand) = resignation else { return }
        resignation = .begun
        // If it is refused now, the node that asked repeats it.
        _ = begin(errand)
    }

    /// Postpones an errand that would end this node's leadership. Returns nil if the errand is to
    /// be carried out, or refused, at once.
    mutating func postponeForCalls(_ errand: Errand) -> Begun? {
        guard limits.waitsForCalls, resignation != .begun, wouldEndLeadership(errand) else {
            return nil
        }
        if resignation == nil { resignation = .waiting(errand) }
        return resignation == .waiting(errand) ? .underWay : .refused(.changeInProgress)
    }

    /// Forgets a resignation that has succeeded or failed.
    mutating func followResignation() {
        guard let resignation else { return }
        let goesOn =
            resignation != .begun || raft.isTransferring || raft.configuration.excludes(id)
        if raft.role != .leader || !goesOn { self.resignation = nil }
    }

    /// Tries the errand on a copy, so that one which is refused does not pause sending.
    private func wouldEndLeadership(_ errand: Errand) -> Bool {
        var copy = raft
        switch errand {
        case .transfer(let target): return target != id && copy.transferRequested(to: target) == nil
        case .membership(let change):
            return change == .remove(id) && (try? copy.membershipRequested(change)) != nil
        case .raise, .syncClock: return false
        }
    }
}
