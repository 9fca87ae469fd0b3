import APIModels
import Base
import HTTPService
import Storage
import Transport

/// Queries of reports.db.
extension APIServer {
    /// How long a report waits for the indexer.
    static let reportTimeout: Duration = .seconds(20)

    /// Queries reports.db on a worker thread once it includes everything applied so far, and
    /// responds to failures. If the indexer fails or times out, the request gets 503, unless it
    /// `acceptsPartial` results.
    func readReport<Value: Sendable>(
        _ call: APICall, acceptsPartial: Bool = false,
        _ body: @escaping @Sendable (ReportStore) throws(StorageError) -> Value,
        completion: @escaping (Value, _ isWhole: Bool) -> Void
    ) {
        let store = stores.reports
        func attempt(isLast: Bool) {
            awaitReports { [self] index, isTimedOut in
                call.offLoop(in: workers.reports) { () -> Result<(Value, Bool), StorageError> in
                    do throws(StorageError) {
                        let isWhole = store.includes(index)
                        return .success((try body(store), isWhole && store.includes(index)))
                    } catch {
                        return .failure(error)
                    }
                } completion: { [self] result in
                    let isLast = isLast || isTimedOut
                    switch result {
                    case .success(let (value, isWhole)):
                        if isWhole || isLast && acceptsPartial { return completion(value, isWhole) }
                    case .failure(let error):
                        log.warning("report index error", ["reason": .text(error.description)])
                        stores.reportIndexer.poke()
                    }
                    // A corrupt file was deleted, and the second attempt waits for the new one.
                    if isLast {
                        call.respond(Problem.reportsBuilding)
                    } else {
                        attempt(isLast: true)
                    }
                }
            }
        }
        attempt(isLast: false)
    }

    /// Completes with the log index that reports.db should include by then.
    private func awaitReports(_ completion: @escaping (UInt64, _ isTimedOut: Bool) -> Void) {
        let indexer = stores.reportIndexer
        let applied = appliedIndex
        let flushed = LoopBound(
            { [self] in
                // On a full disk, state.db stays behind.
                let index = min(applied, stores.state.writtenIndex).rawValue
                var pending = Optional(completion)
                func finish(isTimedOut: Bool) {
                    guard let completion = pending.take() else { return }
                    completion(index, isTimedOut)
                }
                let caughtUp = LoopBound(finish, loop: loop)
                let ticket = indexer.catchUp(to: index) { [loop] in
                    loop.post { caughtUp.take()(false) }
                }
                _ = loop.schedule(after: APIServer.reportTimeout) {
                    indexer.cancel(ticket)
                    finish(isTimedOut: true)
                }
            }, loop: loop)
        stores.state.flush(through: applied) { [loop] _ in loop.post { flushed.take()() } }
    }
}

extension Problem {
    static let reportsBuilding = Problem(
        503, "reports_building", "Reports unavailable",
        detail: "This node is still building its report index, or cannot write it.",
        hint: "Use another node, or try again in a minute.")
}
