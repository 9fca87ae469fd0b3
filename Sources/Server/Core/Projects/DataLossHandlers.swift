import APIModels
import HTTP
import Routing
import Storage

/// Counts the stored data that other settings of a project would delete. Changes nothing.
struct DataLossHandlers: Handlers {
    let context: APIContext

    /// Sessions that are read in one step, so that other queries get their turn.
    private static let expiringPerStep = 1000

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/projects/*/data-loss", scope: [.read, .manage], countDataLoss)
    }

    private func countDataLoss(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let (id, old, now) = (project.id, project.settings, logTime)
        let body = try call.body(API.DataLossBody.self)
        let removals = try body.removals(in: id, state)
        let new = try body.settings(after: old)
        let clickSpan = Self.newlyExpired(
            old.clicksKeptSince(at: now), new.clicksKeptSince(at: now))
        let sessionSpan = Self.newlyExpired(
            old.sessionsKeptSince(at: now), new.sessionsKeptSince(at: now))
        try call.hold(quotas.scans)
        call.readReport { store throws(StorageError) in
            let customers = try store.customers(losing: removals, in: id)
            return (customers, try store.clicks(of: id, in: clickSpan))
        } completion: { (found: (customers: [Int64], clicks: Int64), _) in
            countExpiring(of: id, in: sessionSpan, call) { sessions in
                call.respond(
                    API.DataLoss(
                        removals, customers: found.customers, sessions: sessions,
                        clicks: found.clicks))
            }
        }
    }

    /// The milliseconds that the old retention period keeps and the new one does not.
    private static func newlyExpired(_ old: LogTime?, _ new: LogTime?) -> Range<Int64> {
        let start = old?.milliseconds ?? Int64.min
        return start..<max(start, new?.milliseconds ?? Int64.min)
    }

    /// Counts sessions in state.db, because the evicted ones are only there.
    private func countExpiring(
        of project: ProjectID, in span: Range<Int64>, after: Int64 = 0, counted: Int64 = 0,
        _ call: APICall, completion: @escaping (Int64) -> Void
    ) {
        guard !span.isEmpty else { return completion(0) }
        let (limit, now) = (Self.expiringPerStep, logTime.milliseconds)
        call.read(skipsLost: true) {
            (reader) throws(StorageError) -> (count: Int64, next: Int64?) in
            let rows = try reader.scan(.session, after: (after, 0), limit: limit)
            var count: Int64 = 0
            for row in rows {
                // Retention also skips a row that is lost, or is from a newer release.
                guard let session = try? Session(id: SessionID(row.major), value: row.value) else {
                    continue
                }
                // IDs ascend with time, except that a clock reset can leave sessions in the future.
                let opened = session.openedAt.milliseconds
                if opened >= span.upperBound, opened <= now { return (count, nil) }
                guard session.project == project, let start = session.retentionStart else {
                    continue
                }
                if span.contains(start.milliseconds) { count += 1 }
            }
            return (count, rows.count < limit ? nil : rows.last?.major)
        } completion: { step in
            guard let next = step.next else { return completion(counted + step.count) }
            countExpiring(
                of: project, in: span, after: next, counted: counted + step.count, call,
                completion: completion)
        }
    }
}

extension Session {
    /// When the retention period begins; nil while the session is open. A later change of the
    /// profile does not keep a conversation, because the profile then moves to a holder.
    fileprivate var retentionStart: LogTime? {
        guard let completedAt else { return nil }
        let changedAt = isEmptyHolder ? profile.changedAt : nil
        return max(conversationRetainedFrom(completedAt), changedAt ?? completedAt)
    }
}
