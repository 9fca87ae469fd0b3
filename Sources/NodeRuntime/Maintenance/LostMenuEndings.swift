import Jobs
import Replica
import Routing

/// Gives a person the silent customers who may have missed the message that ended their menu. Such
/// a session is already completed and has no timer. So every node waits, and the one that leads by
/// then hands the customer over. Loop's thread only.
final class LostMenuEndings: Job {
    private enum Limits {
        /// The pause between two checks, and their number. They bridge a time without a leader.
        static let pause: Duration = .seconds(2)
        static let checks = 100
    }

    private unowned let node: any JobContext

    init(node: any JobContext) { self.node = node }

    var subscriptions: Set<EventKind> { [.deliveryFailure] }

    func applied(_ event: Event) {
        guard case .deliveryFailed(let message, _) = event, node.state.level >= .sixth,
            node.state.isLastWordOfMenu(message)
        else { return }
        node.after(.milliseconds(MenuPlace.silenceMilliseconds)) { [self] in
            check(message, remaining: Limits.checks)
        }
    }

    private func check(_ message: OutboxMessage, remaining: Int) {
        let isConfirmed = message.interruptedAt != nil && node.state.outbox(message.id) == nil
        guard remaining > 0, !isConfirmed, node.state.isLastWordOfMenu(message) else { return }
        let again = { [self] in
            node.after(Limits.pause) { [self] in check(message, remaining: remaining - 1) }
        }
        guard node.officeEpoch != nil else { return again() }
        node.submit(.bot(.handOver(message.address, HandoverRequest(.undelivered)))) { answer in
            guard case .applied = answer else { return again() }
        }
    }
}
