import Raft
import Storage
import Transport

extension Stores {
    /// How long a query waits for the indexer.
    package static let reportTimeout: Duration = .seconds(20)

    /// `StateWriter.flush` with a completion on the loop.
    package func awaitState(
        through applied: LogIndex, on loop: EventLoop,
        _ completion: @escaping (_ isWritten: Bool) -> Void
    ) {
        let flushed = LoopBound(completion, loop: loop)
        state.flush(through: applied) { isWritten in loop.post { flushed.take()(isWritten) } }
    }

    /// Waits until reports.db includes the applied entries. Completes on the loop with the log
    /// index that the file should include by then.
    package func awaitReports(
        through applied: LogIndex, on loop: EventLoop,
        _ completion: @escaping (UInt64, _ isTimedOut: Bool) -> Void
    ) {
        let (indexer, state) = (reportIndexer, state)
        awaitState(through: applied, on: loop) { _ in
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
        }
    }
}
