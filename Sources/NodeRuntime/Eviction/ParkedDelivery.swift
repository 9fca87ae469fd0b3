import Base
import Jobs
import Replica
import Routing
import Transport

/// The leader's job that delivers parked updates once it can read their sessions. Each customer's
/// go in order. A repeated delivery is recognised by its update ID. Loop's thread only.
final class ParkedDelivery: Job {
    /// The pause between two passes through the parked updates.
    private static let pause: Duration = .seconds(1)

    private unowned let node: any JobContext
    private let delegate: any NodeDelegate

    init(node: any JobContext, delegate: any NodeDelegate) {
        (self.node, self.delegate) = (node, delegate)
    }

    func start() {
        node.after(Self.pause) { [self] in
            deliver(node.state.parkedUpdates.map { $0.id }[...], skipping: [])
        }
    }

    /// `blocked` has the customers with an earlier update that stays parked.
    private func deliver(_ ids: ArraySlice<Int64>, skipping blocked: Set<Chat>) {
        let ids = ids.drop { node.state.parkedUpdate($0).map { blocked.contains($0.chat) } ?? true }
        guard node.officeEpoch != nil, !node.isStopping, let id = ids.first,
            let update = node.state.parkedUpdate(id)
        else { return start() }
        let proceed = { [weak self] (isDone: Bool) in
            guard let self else { return }
            node.loop.later { [self] in
                deliver(ids.dropFirst(), skipping: isDone ? blocked : blocked.union([update.chat]))
            }
        }
        delegate.deliver(update) { [node] isSettled in
            guard isSettled else { return proceed(false) }
            node.submit(.parking(.remove(id))) { answer in
                if case .applied = answer { proceed(true) } else { proceed(false) }
            }
        }
    }
}
