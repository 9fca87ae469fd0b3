import Raft
import Replica
import Routing

/// What the workload acts on: a simulated cluster, or a single state in a unit test.
protocol WorkloadHost: AnyObject {
    var chance: Generator { get set }
    /// Determines which features the workload uses, and how often.
    var faults: Faults { get }
    /// The time in microseconds.
    var now: Int64 { get }
    /// All nodes, including those that are down.
    var ids: [NodeID] { get }
    var telegram: TelegramChats { get }
    var clientChats: ClientChats { get }

    /// What a console at a random running node would show.
    func randomView() -> NodeView?
    /// The rows that a node has written. They may lag behind its state.
    func rows(of node: NodeID) -> any StoredRows
    /// Returns false if the node does not run. `patience` is a timeout in milliseconds.
    func submit(
        _ command: Command, at node: NodeID, patience: Int64,
        completion: @escaping (Answer) -> Void
    ) throws -> Bool
    /// Adds a line to the trace of the run.
    func note(_ line: () -> String)
}

/// One node's possibly stale state.
struct NodeView {
    let node: NodeID
    let state: RoutingState
    let time: LogTime
    /// The last entry that the node has applied.
    let index: Int64
    /// Whether the node is the leader, and may send messages.
    let isSender: Bool
}

extension SimulatedCluster: WorkloadHost {
    func randomView() -> NodeView? {
        let running = ids.filter { members[$0]!.isRunning }
        guard !running.isEmpty else { return nil }
        let node = chance.pick(running)
        let process = members[node]!.process!
        let (status, state) = (process.status, process.replica.state.routing)
        return NodeView(
            node: node, state: state, time: status.logTime, index: Int64(status.applied.rawValue),
            isSender: status.role == .leader && state.epoch == status.term.rawValue)
    }

    func rows(of node: NodeID) -> any StoredRows { members[node]!.disk }

    func submit(
        _ command: Command, at node: NodeID, patience: Int64,
        completion: @escaping (Answer) -> Void
    ) throws -> Bool {
        try submit(command, at: node, patience: patience, key: nil, completion: completion)
    }
}
