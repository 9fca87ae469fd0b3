import Raft
import Storage
import Transport

extension Stores {
    /// How long a query waits for the indexer.
    private static let reportTimeout: Duration = .seconds(20)

    /// Waits until reports.db includes the applied entries. Completes on the loop with the log
    /// index that the file should include by then.
    package func awaitReports(
        through applied: LogIndex, on loop: EventLoop,
        _ completion: @escaping (UInt64, _ isTimedOut: Bool) -> Void
    ) {
        let (indexer, state) = (reportIndexer, state)
        let flushed = LoopBound(
            {
                // On a full disk, state.db stays behind.
                let index = min(applied, state.writtenIndex).rawValue
                var pending = Optional(completion)
                func finish(isTimedOut: Bool) {
                    guard let completion = pending.take() else { return }
                    completion(index, isTimedOut)
                }
                let caughtUp = LoopBound(finish, loop: loop)
                let ticket = indexer.catchUp(to: index) { loop.post { caughtUp.take()(false) } }
                _ = loop.schedule(after: Stores.reportTimeout) {
                    indexer.cancel(ticket)
                    finish(isTimedOut: true)
                }
            }, loop: loop)
        state.flush(through: applied) { _ in loop.post { flushed.take()() } }
    }
}
