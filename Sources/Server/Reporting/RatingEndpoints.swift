import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// A project's rating report and comments, for its managers.
extension APIServer {
    /// The range of a report without `from`.
    private static let ratingDays: Int64 = 30
    /// The most comments on a page.
    private static let maxRatingComments = 100

    func addRatingRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/ratings", &routes) { server, call throws(Problem) in
            try server.reportRatings(call)
        }
        api(.get, "/api/v1/projects/*/ratings/comments", &routes) { server, call throws(Problem) in
            try server.listRatingComments(call)
        }
    }

    private func ratingSpan(_ call: APICall) throws(Problem) -> Range<Int64> {
        // The end is exclusive, and the latest entry may have asked a question.
        let to = try call.moment("to") ?? logTime.milliseconds + 1
        let from = try call.moment("from") ?? to - APIServer.ratingDays * Zone.dayMilliseconds
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        return from..<to
    }

    private func reportRatings(_ call: APICall) throws(Problem) {
        let id = try managedProject(call).id
        let (csv, zone, span) = (try call.csv, try call.zone, try ratingSpan(call))
        let interval = try call.interval(over: span)
        let coverage = CoverageQuery(
            .sessions, of: try managedProject(call), in: state, at: logTime)
        try call.hold(quotas.reports)
        readReport(call, acceptsPartial: csv == nil) { store throws(StorageError) in
            let totals = try RatingTotals(of: id, in: interval.periods(of: span, in: zone), store)
            return (totals, try coverage.gaps(of: [span], in: store)[0])
        } completion: { [self] (found: (RatingTotals, [ReportGap]), isWhole) in
            guard let project = state.project(id) else { return call.respond(Problem.notFound) }
            let report = API.RatingReport(
                index: "\(appliedIndex)", found.0, of: project, in: span, isWhole: isWhole,
                gaps: found.1, state: state, zone: zone)
            let whole = { @Sendable in report.withPeriods(of: found.0, zone: zone) }
            guard let csv else { return respondLarge(call) { JSON.encode(whole()) } }
            respondLarge(call, contentType: "text/csv; charset=utf-8") { csv.prefix + whole().csv }
        }
    }

    private func listRatingComments(_ call: APICall) throws(Problem) {
        let project = try managedProject(call).id
        let limit = try call.number("limit", default: 50, in: 1...APIServer.maxRatingComments)
        let query = RatingCommentQuery(
            of: project, agent: try call.agentFilter,
            maxScore: try call.number("maxScore", default: 5, in: 1...5),
            in: try ratingSpan(call), cursor: try call.positionCursor)
        try call.hold(quotas.scans)
        readReport(call) { store throws(StorageError) in
            try query.comments(in: store, limit: limit + 1)
        } completion: { [self] found, _ in
            let next = found.count > limit ? found[limit - 1].position.cursor : nil
            respond(call, with: Array(found.prefix(limit)), next: next)
        }
    }

    private func respond(_ call: APICall, with page: [RatingComment], next: String?) {
        read(call, skipsLost: true) { reader throws(StorageError) in
            var found: [(comment: RatingComment, item: HistoryItem)] = []
            for comment in page {
                let row = try reader.row(
                    .history, major: comment.position.session, minor: comment.position.ordinal)
                // Retention may have deleted the row meanwhile.
                if let row, let item = try? HistoryItem(value: row) {
                    found.append((comment, item))
                }
            }
            return found
        } completion: { [self] found in
            call.borrow(listed: found.map { SessionID($0.comment.position.session) }) { [self] in
                let views = found.compactMap { API.RatingComment($0.comment, $0.item, in: state) }
                call.respond(items: views, next: next) { $0 }
            }
        }
    }
}
