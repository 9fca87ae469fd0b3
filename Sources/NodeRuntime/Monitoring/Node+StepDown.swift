import Base
import Jobs
import Raft
import Replica

extension Node {
    /// Logs why this node has just ceased to lead. Only an unplanned end is a warning.
    func logStepDown() {
        func warn(_ reason: String) { log.warning("stepped down", ["reason": .text(reason)]) }
        switch replica.raft.lastStepDown {
        case .noQuorum: warn("a majority of the voters did not respond")
        case .stalledWrite: warn("a write to the log did not complete in time")
        case .laterTerm, nil: warn("other nodes did not hear from this one, and held an election")
        case .outdatedDirectory: warn("the data directory is outdated")
        case .removed: log.info("stepped down", ["reason": .text("this node was removed")])
        case .transfer(let successor):
            log.info(
                "stepped down", ["reason": .text(whyTransferred), "to": .count(successor.rawValue)])
        }
    }

    private var whyTransferred: String {
        if isStopping || isDraining { return "this node is shutting down" }
        return health.fault?.reason ?? repair.text ?? disk.text
            ?? "an operator asked for a transfer"
    }
}
