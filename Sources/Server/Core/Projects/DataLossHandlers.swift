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
        let finish = { (customers: [Int64], clicks: Int64) in
            let respond = { (sessions: Int64) in
                call.respond(
                    API.DataLoss(removals, customers: customers, sessions: sessions, clicks: clicks)
                )
            }
            guard !sessionSpan.isEmpty else { return respond(0) }
            let scan = Scan(old: ExpiryForecast(old, at: now), new: ExpiryForecast(new, at: now))
            countExpiring(of: id, from: scan, call, completion: respond)
        }
        // Sessions can be counted while reports.db is being rebuilt.
        if removals.isEmpty, clickSpan.isEmpty { return finish([], 0) }
        call.readReport { store throws(StorageError) in
            let customers = try store.customers(losing: removals, in: id)
            return (customers, try store.clicks(of: id, in: clickSpan))
        } completion: { (found: (customers: [Int64], clicks: Int64), _) in
            finish(found.customers, found.clicks)
        }
    }

    /// The milliseconds that the old retention period keeps and the new one does not.
    private static func newlyExpired(_ old: LogTime?, _ new: LogTime?) -> Range<Int64> {
        let start = old?.milliseconds ?? Int64.min
        return start..<max(start, new?.milliseconds ?? Int64.min)
    }

    /// The progress of counting the sessions that only the old period keeps.
    private struct Scan: Sendable {
        var old: ExpiryForecast
        var new: ExpiryForecast
        var after: Int64 = 0
        var count: Int64 = 0
    }

    /// Counts sessions in state.db, because the evicted ones are only there.
    private func countExpiring(
        of project: ProjectID, from start: Scan, _ call: APICall,
        completion: @escaping (Int64) -> Void
    ) {
        let limit = Self.expiringPerStep
        call.read(skipsLost: true) { (reader) throws(StorageError) -> (scan: Scan, isDone: Bool) in
            var scan = start
            let rows = try reader.scan(.session, after: (scan.after, 0), limit: limit)
            for row in rows {
                scan.after = row.major
                // Retention also skips a row that is lost, or is from a newer release.
                guard let session = try? Session(id: SessionID(row.major), value: row.value) else {
                    continue
                }
                if scan.new.keepsAll(from: session) { return (scan, true) }
                guard session.project == project else { continue }
                let goesAnyway = scan.old.deletes(session)
                if scan.new.deletes(session), !goesAnyway { scan.count += 1 }
            }
            return (scan, rows.count < limit)
        } completion: { step in
            if step.isDone { return completion(step.scan.count) }
            countExpiring(of: project, from: step.scan, call, completion: completion)
        }
    }
}
