import Base
import Jobs
import Raft
import Routing

/// Counts and logs each message that becomes `failed` or `uncertain`. It follows the log instead of
/// the calls, because the node that made a call may have died. Loop's thread only.
final class DeliveryFailures: Job {
    private unowned let node: any JobContext
    /// The latest epoch in which this node was the leader.
    private var ownEpoch: UInt64?

    init(node: any JobContext) { self.node = node }

    var subscriptions: Set<EventKind> { [.deliveryFailure] }

    func leadershipChanged() {
        if node.role.role == .leader { ownEpoch = node.role.term.rawValue }
    }

    func applied(_ event: Event) {
        // The events of the entry that begins an epoch come before that call.
        leadershipChanged()
        // Every node applies the event, but the cluster must count it once.
        guard case .deliveryFailed(let message, let epoch) = event, epoch == ownEpoch else {
            return
        }
        node.metrics.count(message.broadcast == nil ? .messagesFailed : .broadcastMessagesFailed)
        // Only the sender knows whether that recipient has merely blocked the bot.
        if message.broadcast != nil, case .failed = message.state { return }
        Self.log(message.id, "\(message.state)", to: node.log)
    }

    static func log(_ id: OutboxID, _ result: String, to log: Log) {
        log.warning(
            "message delivery failed or is uncertain",
            ["outbox": .count(id.rawValue), "result": .text(result)])
    }
}
