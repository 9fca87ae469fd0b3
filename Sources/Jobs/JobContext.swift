import Base
import Raft
import Replica
import Routing
import Transport

/// What a job sees of its node. The node outlives its jobs, so they hold this `unowned`. Loop's
/// thread only.
package protocol JobContext: AnyObject, StateLender {
    var configuration: NodeConfiguration { get }
    var loop: EventLoop { get }
    var log: Log { get }
    var metrics: Metrics { get set }
    /// The cluster keys.
    var secrets: Keyring { get }

    /// The routing state as applied on this node. Most uses copy it, so frequent ones use `read`.
    @_borrowed var state: RoutingState { get }
    /// The index of the last applied entry.
    var appliedIndex: LogIndex { get }
    /// An estimate of log time now. Never use it for a routing decision.
    var logTime: LogTime { get }
    /// This node's wall clock, corrected if the cluster knows it to be wrong.
    var clusterTime: LogTime { get }

    /// The node's Raft role, term and leader.
    var role: Raft.RoleChange { get }
    /// The voters and learners of the cluster.
    var members: [NodeID] { get }
    /// The term in which this node is the active leader; nil if it is not.
    var officeEpoch: UInt64? { get }
    /// False until a joining node has caught up, and until an old feature level has been raised.
    var isServing: Bool { get }
    /// Why the node is not ready; nil if it is.
    var whyNotReady: String? { get }
    /// False while the node refuses writes, because it is overloaded or its disk is full.
    var acceptsChanges: Bool { get }
    /// Whether the node is shutting down or has been replaced. A job then begins no new work.
    var isStopping: Bool { get }

    /// Proposes a command. The completion is called once, in a later iteration of the loop.
    func submit(_ command: Command, completion: @escaping (Answer) -> Void)
    /// Completes with `readable` once a quorum has confirmed that `state` is current.
    func confirmRead(completion: @escaping (Answer) -> Void)
}

extension JobContext {
    /// Repeats a command until it is applied or the node stops. It may be applied more than once.
    package func submitUntilApplied(_ command: Command, then proceed: @escaping () -> Void) {
        submit(command) { [weak self] answer in
            if case .applied = answer { return proceed() }
            self?.after(.seconds(1)) { [weak self] in
                self?.submitUntilApplied(command, then: proceed)
            }
        }
    }

    /// Runs `step` after a pause, unless the node is stopping by then.
    package func after(_ pause: Duration, _ step: @escaping () -> Void) {
        _ = loop.schedule(after: pause) { [weak self] in
            if self?.isStopping == false { step() }
        }
    }

    /// Runs `step` after each `interval`, until the node stops.
    package func every(_ interval: Duration, _ step: @escaping () -> Void) {
        after(interval) { [unowned self] in
            step()
            every(interval, step)
        }
    }
}
