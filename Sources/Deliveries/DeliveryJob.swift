import Base
import HTTPService
import Jobs
import Routing

/// Runs a destination's delivery queue while the node leads, and counts and logs its attempts.
package final class DeliveryJob: Job {
    private unowned let node: any JobContext
    private let destination: any Destination
    private let network: OutgoingNetwork
    private var queue: DeliveryQueue?

    package init(_ destination: any Destination, network: OutgoingNetwork, node: any JobContext) {
        self.destination = destination
        self.network = network
        self.node = node
    }

    package func start() { node.metrics.deliveries.add(destination: destination.traits.label) }

    package var subscriptions: Set<EventKind> { destination.traits.events }

    package func applied(_ event: Event) {
        guard let queue else { return }
        for key in destination.keys(affectedBy: event) { queue.wake(key) }
    }

    package func leadershipChanged() {
        retire()
        guard let epoch = node.officeEpoch else { return }
        queue = DeliveryQueue(
            destination, network: network, loop: node.loop,
            now: { [unowned self] in node.logTime },
            isLeading: { [unowned self] in node.officeEpoch == epoch && !node.isStopping })
        queue?.onAttempt = { [unowned self] in observe($0) }
    }

    package func retire() {
        queue?.close()
        queue = nil
    }

    private func observe(_ attempt: FinishedAttempt) {
        let (traits, endpoint, report) = (destination.traits, attempt.key.endpoint, attempt.report)
        node.metrics.deliveries.count(report, destination: traits.label)
        guard let reason = report.result.reason, !report.isSkipped else { return }
        node.log.warning(
            traits.failureMessage,
            [
                traits.label: .count(endpoint), "delivery": .text("\(endpoint)-\(report.sequence)"),
                "reason": .text(StoredReason.text(reason)),
            ])
    }
}
