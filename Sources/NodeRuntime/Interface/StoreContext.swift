import Jobs
import Raft

/// What a job that works on the node's databases sees of it. Loop's thread only.
protocol StoreContext: JobContext {
    var stores: Stores { get }
    var workers: Workers { get }
    var repair: Repair! { get }
    /// The index just before the first entry in log.db.
    var logBase: LogIndex { get }
    /// The loop's time when `officeEpoch` last changed.
    var officeChangedAt: Int64 { get }
}
