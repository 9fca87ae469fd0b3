import APIModels
import NodeRuntime
import Routing
import Storage

/// Queries of reports.db, and the audit entry of an export.
extension APICall {
    /// Queries reports.db on a worker thread once it includes everything applied so far, and
    /// responds to failures. If the indexer fails or times out, the request gets 503, unless it
    /// `acceptsPartial` results. A query that adds retention's totals must say `withTotals`.
    func readReport<Value: Sendable>(
        withTotals: Bool = false, acceptsPartial: Bool = false,
        _ body: @escaping @Sendable (ReportStore) throws(StorageError) -> Value,
        completion: @escaping (Value, _ isWhole: Bool) -> Void
    ) {
        typealias Reading = (value: Value, isReached: Bool, isWhole: Bool)
        let (store, start) = (stores.reports, loop.now)
        func attempt(isLast: Bool) {
            stores.awaitReports(through: appliedIndex, on: loop) { index, isTimedOut in
                offLoop(in: workers.reports) { () -> Result<Reading, StorageError> in
                    Result { () throws(StorageError) -> Reading in
                        let wasWhole = store.includes(index, withTotals: withTotals)
                        return (
                            try body(store), store.includes(index),
                            wasWhole && store.includes(index, withTotals: withTotals)
                        )
                    }
                } completion: { result in
                    let isLate = isTimedOut || .nanoseconds(loop.now - start) > Stores.reportTimeout
                    let isLast = isLast || isLate
                    switch result {
                    case .success(let reading):
                        if reading.isWhole { return completion(reading.value, true) }
                        // The indexer works, and was in the middle of one of retention's steps.
                        if reading.isReached, !isLate { return attempt(isLast: isLast) }
                        if isLast, acceptsPartial { return completion(reading.value, false) }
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
