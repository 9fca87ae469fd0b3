import APIModels
import HTTP
import Routing
import Storage

/// Counts the stored data that a change of a project would delete, for one request.
struct LossCount {
    /// Sessions that are read in one step, so that other queries get their turn.
    private static let expiringPerStep = 1000
    /// Under a shorter period every completed session counts, because it is gone before anybody
    /// could notice the mistake.
    private static let briefPeriodMilliseconds: Int64 = 86_400_000

    private let call: APICall
    private let project: Project
    private let new: ProjectSettings
    private let removals: [SchemaRemoval]

    /// `settings` replace the project's, and `removals` leave its customer schema.
    init(
        _ call: APICall, in project: Project, settings: ProjectSettings? = nil,
        removals: [SchemaRemoval] = []
    ) {
        self.call = call
        self.project = project
        self.new = settings ?? project.settings
        self.removals = removals
    }

    /// Goes on if the change is confirmed or deletes nothing, and else refuses the request.
    func requireConfirmation(
        _ confirm: Bool?, toChange part: Setting.Kind,
        then proceed: @escaping () throws(Problem) -> Void
    ) throws(Problem) {
        let mayDelete = !removals.isEmpty || !clickSpan.isEmpty || !sessionSpan.isEmpty
        guard mayDelete, confirm != true else { return try proceed() }
        call.context.catchUp(call.exchange) { () throws(Problem) in
            try count { loss in
                guard let problem = loss.problem(under: new) else {
                    do throws(Problem) { try proceed() } catch { call.respond(error) }
                    return
                }
                // The loss may be due to another person's change.
                let setting = Setting(part, of: project.id)
                call.respond(call.hasOutdatedTag(of: setting) ? call.changed(setting) : problem)
            }
        }
    }

    /// Responds with a problem if the data cannot be counted.
    func count(completion: @escaping (API.DataLoss) -> Void) throws(Problem) {
        let (id, removals, clickSpan) = (project.id, self.removals, self.clickSpan)
        try call.hold(call.quotas.scans)
        let finish = { (customers: [Int64], clicks: Int64) in
            let complete = { (sessions: Int64) in
                completion(
                    API.DataLoss(removals, customers: customers, sessions: sessions, clicks: clicks)
                )
            }
            guard !sessionSpan.isEmpty else { return complete(0) }
            let period = new.sessionRetentionMilliseconds ?? 0
            let time = call.logTime.adding(
                milliseconds: period < Self.briefPeriodMilliseconds ? period + 1 : 0)
            let scan = Scan(
                old: ExpiryForecast(project.settings, at: call.logTime),
                new: ExpiryForecast(new, at: time))
            countExpiring(from: scan, completion: complete)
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

    private var clickSpan: Range<Int64> {
        let now = call.logTime
        return Self.newlyExpired(
            project.settings.clicksKeptSince(at: now), new.clicksKeptSince(at: now))
    }

    private var sessionSpan: Range<Int64> {
        let now = call.logTime
        return Self.newlyExpired(
            project.settings.sessionsKeptSince(at: now), new.sessionsKeptSince(at: now))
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
        from start: Scan, completion: @escaping (Int64) -> Void
    ) {
        let (limit, project) = (Self.expiringPerStep, self.project.id)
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
            countExpiring(from: step.scan, completion: completion)
        }
    }
}
