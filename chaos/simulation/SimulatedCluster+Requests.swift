import Raft
import Replica
import Routing

/// What clients and operators ask of nodes.
extension SimulatedCluster {
    /// Submits a command at a node; false if it does not run. If the command needs evicted
    /// sessions, the node restores them and submits it again, a few times at most.
    func submit(
        _ command: Command, at id: NodeID, patience: Int64 = 2_000, key: RequestKey? = nil,
        restorations: Int = 4, completion: @escaping (Answer) -> Void
    ) throws -> Bool {
        let finish = { [self] (answer: Answer) in
            guard case .applied(_, .refused(.evicted)) = answer else { return completion(answer) }
            guard restorations > 0, let member = members[id],
                let needed = member.process?.replica.state.routing.evictedSessions(
                    neededBy: command)
            else { return completion(.unknown) }
            _ = try? submit(member.disk.restoration(of: needed), at: id) { [self] _ in
                // A real node verifies the rows first. Here the state machine has to refuse them.
                for session in needed { member.disk.damaged[session] = nil }
                _ = try? submit(
                    command, at: id, patience: patience, key: key, restorations: restorations - 1,
                    completion: completion)
            }
        }
        return try request(at: id, patience: patience, completion: finish) {
            $0.submitted(command, request: $1, deadline: $2, key: key)
        }
    }

    /// Asks a node for a linearizable read; false if it does not run.
    func read(
        at id: NodeID, patience: Int64 = 1_000, completion: @escaping (Answer) -> Void
    ) throws -> Bool {
        try request(at: id, patience: patience, completion: completion) {
            $0.readRequested($1, deadline: $2)
        }
    }

    /// Gives a running node a request with a deadline so many milliseconds away; false if it does
    /// not run.
    @discardableResult func request(
        at id: NodeID, patience: Int64, completion: @escaping (Answer) -> Void,
        _ input: (inout Replica, RequestID, Instant) -> Void
    ) throws -> Bool {
        guard let member = members[id], member.isRunning, !member.isPaused else {
            return false
        }
        let request = RequestID(member.nextRequest)
        member.nextRequest += 1
        member.waiting[request] = completion
        let deadline = member.clock.instant(at: now).advanced(by: .milliseconds(patience))
        try turn(member) { input(&$0, request, deadline) }
        return true
    }
}
