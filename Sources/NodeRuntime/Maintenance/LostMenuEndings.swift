import Jobs
import Replica
import Routing

/// Gives a person the silent customers who may have missed the message that ended their menu. Such
/// a session is already completed, and reopening it takes an entry of its own. Loop's thread only.
final class LostMenuEndings: Job {
    private static let interval: Duration = .milliseconds(500)

    private unowned let node: any JobContext
    private var submitted: Set<Chat> = []

    init(node: any JobContext) { self.node = node }

    func start() { node.every(Self.interval) { [self] in handOver() } }

    private func handOver() {
        guard node.officeEpoch != nil else { return }
        for chat in node.state.customersWithoutEnding(at: node.logTime)
        where submitted.insert(chat).inserted {
            node.submit(.bot(.handOver(chat, HandoverRequest(.undelivered)))) { [weak self] _ in
                self?.submitted.remove(chat)
            }
        }
    }
}
