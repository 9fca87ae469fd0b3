import Jobs
import Routing

/// Measures how long sessions waited for an agent, and counts handovers. Loop's thread only.
final class AssignmentCounter: Job {
    private unowned let node: any JobContext

    init(node: any JobContext) { self.node = node }

    var subscriptions: Set<EventKind> { [.assignment] }

    func applied(_ event: Event) {
        // Every node applies the event, but the cluster must count it once.
        guard node.officeEpoch != nil else { return }
        if case .sessionAssigned(let project, let waited) = event {
            node.metrics.countAssignment(in: project, waitedMilliseconds: waited)
        } else if case .handedOver(let project, let cause) = event {
            node.metrics.countHandover(in: project, cause)
        }
    }
}
