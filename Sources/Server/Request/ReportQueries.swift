import APIModels
import NodeRuntime
import Routing
import Storage

/// Queries of reports.db, and the audit entry of an export.
extension APICall {
    /// Queries reports.db on a worker thread once it includes everything applied so far, and
    /// responds to failures. If the indexer fails or times out, the request gets 503, unless it
    /// `acceptsPartial` results.
    func readReport<Value: Sendable>(
        acceptsPartial: Bool = false,
        _ body: @escaping @Sendable (ReportStore) throws(StorageError) -> Value,
        completion: @escaping (Value, _ isWhole: Bool) -> Void
    ) {
        let store = stores.reports
        func attempt(isLast: Bool) {
            stores.awaitReports(through: appliedIndex, on: loop) { index, isTimedOut in
                offLoop(in: workers.reports) { () -> Result<(Value, Bool), StorageError> in
                    Result { () throws(StorageError) -> (Value, Bool) in
                        let isWhole = store.includes(index)
                        return (try body(store), isWhole && store.includes(index))
                    }
                } completion: { result in
                    let isLast = isLast || isTimedOut
                    switch result {
                    case .success(let (value, isWhole)):
                        if isWhole || isLast && acceptsPartial { return completion(value, isWhole) }
                    case .failure(let error):
                        log.warning("report index error", ["reason": .text(error.description)])
                        stores.reportIndexer.poke()
                    }
                    // A corrupt file was deleted, and the second attempt waits for the new one.
                    if isLast { respond(Problem.reportsBuilding) } else { attempt(isLast: true) }
                }
            }
        }
        attempt(isLast: false)
    }

    /// Commits the audit entry of a download, before which nothing may be sent. The command has no
    /// idempotency key, so that a repeated download is recorded again.
    func recordExport(_ command: Command, then send: @escaping () -> Void) {
        node.submit(command.given(by: caller.token), key: nil) { answer in
            switch answer {
            case .applied(_, .done): send()
            case .applied: respond(Problem.forbidden)
            case .refused(.noRoom): respond(Problem.disksFull)
            case .refused(.overloaded): respond(Problem.overloaded)
            case .refused, .unknown, .readable: respond(Problem.noQuorum)
            }
        }
    }
}

extension Problem {
    static let reportsBuilding = Problem(
        503, "reports_building", "Reports unavailable",
        detail: "This node is still building its report index, or cannot write it.",
        hint: "Use another node, or try again in a minute.")
}
