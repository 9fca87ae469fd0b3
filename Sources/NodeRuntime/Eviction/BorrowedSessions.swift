import Routing
import Transport

/// Keeps sessions readable in `NodeHandle.state` while it lives, whether they are evicted already
/// or are evicted later. Loop's thread only.
package final class SessionLoan {
    private let lender: BorrowedSessions
    fileprivate var ids: Set<SessionID> = []
    /// The wanted sessions of which this node has no good copy.
    package private(set) var damaged: Set<SessionID> = []

    init(from lender: BorrowedSessions) { self.lender = lender }

    deinit {
        // The last reference to a request can be dropped on a worker.
        let (lender, ids) = (lender, ids)
        if lender.loop.isOnLoop {
            lender.release(ids)
        } else {
            lender.loop.post { lender.release(ids) }
        }
    }

    /// Adds the sessions that `wanted` names, until it names no evicted one that is still unread.
    /// `completion` gets false after a failure. It runs at once if nothing has to be read.
    /// With `skipsLost`, a damaged session that no peer can repair stays unread and is no failure.
    package func borrow(
        skipsLost: Bool = false, _ wanted: @escaping () -> [SessionID],
        completion: @escaping (Bool) -> Void
    ) {
        let all = wanted()
        for id in all where ids.insert(id).inserted { lender.holders[id, default: 0] += 1 }
        let node = lender.node
        var unread = all.filter { node.state.isEvicted($0) && lender.rows[$0] == nil }
        if !damaged.isDisjoint(with: unread) {
            guard skipsLost, node.repair.isImpossible else { return completion(false) }
            unread.removeAll(where: damaged.contains)
        }
        guard !unread.isEmpty else { return completion(true) }
        node.readEvicted(unread, for: .borrowing) { [self] read in
            guard let read else { return completion(false) }
            // A row that arrived through the log meanwhile is newer.
            for rows in read.sessions
            where lender.rows[rows.id] == nil && node.state.isEvicted(rows.id) {
                lender.rows[rows.id] = rows
            }
            damaged.formUnion(read.errors.keys)
            borrow(skipsLost: skipsLost, wanted, completion: completion)
        }
    }
}

/// The rows of the evicted sessions that requests and jobs are reading. Loop's thread only.
final class BorrowedSessions: @unchecked Sendable {  // other threads only carry it to `loop.post`
    fileprivate unowned let node: Node
    fileprivate let loop: EventLoop
    /// The number of loans of each session.
    fileprivate var holders: [SessionID: Int] = [:]
    fileprivate(set) var rows: [SessionID: EvictedSession] = [:]

    init(node: Node) { (self.node, loop) = (node, node.loop) }

    /// The node's state, in which the borrowed sessions can be read.
    var state: RoutingState {
        _read {
            if rows.isEmpty { yield node.state } else { yield node.state.borrowing(rows) }
        }
    }

    /// Lends `state`.
    func lendState(to body: (RoutingState) -> Void) {
        if rows.isEmpty { node.lendState(to: body) } else { body(state) }
    }

    /// Follows evictions and restorations of the sessions on loan.
    func applied(_ changes: [RowChange]) {
        guard !holders.isEmpty else { return }
        for change in changes where change.table == .evictedSession || change.table == .evictedTags
        {
            let id = SessionID(change.major)
            guard holders[id] != nil else { continue }
            if change.table == .evictedTags {
                rows[id]?.tags = change.value ?? []
            } else {
                rows[id] = change.value.map { EvictedSession(id, row: $0, tags: nil) }
            }
        }
    }

    fileprivate func release(_ ids: Set<SessionID>) {
        for id in ids {
            let left = holders[id, default: 1] - 1
            holders[id] = left > 0 ? left : nil
            if left == 0 { rows[id] = nil }
        }
    }
}
