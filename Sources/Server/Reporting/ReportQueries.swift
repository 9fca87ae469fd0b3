import APIModels
import Base
import HTTPService
import NodeRuntime
import Storage

/// Queries of reports.db.
extension APIServer {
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
            stores.awaitReports(through: appliedIndex, on: loop) { [self] index, isTimedOut in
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
}

extension Problem {
    static let reportsBuilding = Problem(
        503, "reports_building", "Reports unavailable",
        detail: "This node is still building its report index, or cannot write it.",
        hint: "Use another node, or try again in a minute.")
}
