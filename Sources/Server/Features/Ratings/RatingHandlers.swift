import APIModels
import Base
import Reports
import Routing
import Storage

/// A project's rating report and comments, for its managers.
struct RatingHandlers: Handlers {
    let context: APIContext

    /// The range of a report without `from`.
    private static let ratingDays: Int64 = 30
    /// The most comments on a page.
    private static let maxRatingComments = 100

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/ratings", scope: .read, reportRatings)
        routes.api(.get, "/projects/*/ratings/comments", scope: .read, listRatingComments)
    }

    private func ratingSpan(_ call: APICall) throws(Problem) -> Range<Int64> {
        try call.span(milliseconds: Self.ratingDays * Zone.dayMilliseconds, until: logTime)
    }

    private func reportRatings(_ call: APICall) throws(Problem) {
        let managed = try call.managedProject()
        let id = managed.id
        let (csv, zone, span) = (try call.csv, try call.zone, try ratingSpan(call))
        let interval = try call.interval(over: span)
        let coverage = CoverageQuery(.sessions, of: managed, in: state, at: logTime)
        try call.hold(quotas.reports)
        call.readReport(withTotals: true, acceptsPartial: csv == nil) {
            store throws(StorageError) in
            let totals = try RatingTotals(of: id, in: interval.periods(of: span, in: zone), store)
            return (totals, try coverage.gaps(of: [span], in: store)[0])
        } completion: { (found: (RatingTotals, [ReportGap]), isWhole) in
            guard let project = state.project(id) else { return call.respond(Problem.notFound) }
            let report = API.RatingReport(
                index: "\(appliedIndex)", found.0, of: project, in: span, isWhole: isWhole,
                gaps: found.1, state: state, zone: zone)
            let whole = { @Sendable in report.withPeriods(of: found.0, zone: zone) }
            guard let csv else { return call.respondLarge { JSON.encode(whole()) } }
            call.respondLarge(contentType: CSV.contentType) { csv.prefix + whole().csv }
        }
    }

    private func listRatingComments(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let limit = try call.number("limit", default: 50, in: 1...Self.maxRatingComments)
        let query = RatingCommentQuery(
            of: project, agent: try call.agentFilter,
            maxScore: try call.number("maxScore", default: 5, in: 1...5),
            in: try ratingSpan(call), cursor: try call.positionCursor)
        try call.hold(quotas.scans)
        call.readReport { store throws(StorageError) in
            try query.comments(in: store, limit: limit + 1)
        } completion: { found, _ in
            let next = found.count > limit ? found[limit - 1].position.cursor : nil
            respond(call, with: Array(found.prefix(limit)), next: next)
        }
    }

    private func respond(_ call: APICall, with page: [RatingComment], next: String?) {
        call.read(skipsLost: true) { reader throws(StorageError) in
            var found: [(comment: RatingComment, item: HistoryItem)] = []
            for comment in page {
                let position = comment.position
                // Retention may have deleted the row meanwhile.
                if let item = try reader.item(position.ordinal, of: SessionID(position.session)) {
                    found.append((comment, item))
                }
            }
            return found
        } completion: { found in
            call.borrow(listed: found.map { SessionID($0.comment.position.session) }) {
                let views = found.compactMap { API.RatingComment($0.comment, $0.item, in: state) }
                call.respond(items: views, next: next) { $0 }
            }
        }
    }
}
