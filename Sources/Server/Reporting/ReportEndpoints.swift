import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// Reports on links, for managers of their projects. They are read from reports.db.
extension APIServer {
    func addReportRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/links/*/report", &routes) { server, call throws(Problem) in
            try server.reportLink(call)
        }
        api(.get, "/api/v1/projects/*/links/report", &routes) { server, call throws(Problem) in
            try server.compareLinks(call)
        }
        api(.get, "/api/v1/links/*/clicks", &routes) { server, call throws(Problem) in
            try server.listClicks(call)
        }
        api(.get, "/api/v1/time-zone", &routes) { server, call throws(Problem) in
            try server.showTimeZone(call)
        }
    }

    // MARK: Counting

    private func reportLink(_ call: APICall) throws(Problem) {
        let managed = try managedLink(call)
        guard let project = state.project(managed.settings.project) else { throw .notFound }
        let (link, since) = (managed.id, project.settings.clicksKeptSince(at: logTime))
        try answer(call, on: project, link: managed) { index, report, isWhole in
            API.LinkReport(index: index, link, report, isWhole: isWhole, keptSince: since)
        }
    }

    /// All links of a project side by side.
    private func compareLinks(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        let (id, since) = (project.id, project.settings.clicksKeptSince(at: logTime))
        let links = state.links.filter { $0.settings.project == id }
        try answer(call, on: project, link: nil) { index, report, isWhole in
            API.LinksReport(index: index, id, links, report, isWhole: isWhole, keptSince: since)
        }
    }

    private func answer<Model: Encodable & Sendable & ReportTables>(
        _ call: APICall, on project: Project, link: Link?,
        _ model: @escaping @Sendable (_ index: String, ClickReport, _ isWhole: Bool) -> Model
    ) throws(Problem) {
        let question = try LinkQuestion(call, now: logTime)
        try call.hold(quotas.reports)
        let since = project.settings.clicksKeptSince(at: logTime)?.milliseconds ?? .min
        let createdAt = (link?.createdAt ?? project.createdAt).milliseconds
        let hasExpired = max(question.asked.lowerBound, createdAt) < since
        // Without totals, the expired clicks that are still stored would be an arbitrary sample.
        let counted = (state.keepsTotals(of: project.id) ? .min : since)..<Int64.max
        let query = LinkQuery(
            link.map { .link($0.id, of: project.id) } ?? .project(project.id),
            in: question.asked.clamped(to: counted), uniqueHours: question.uniqueHours)
        let coverage = CoverageQuery(.links, of: project, link: link, in: state, at: logTime)
        let revenueQuery = revenueQuery(query.scope, question, for: call.caller)
        let index = "\(appliedIndex)"
        // CSV has no field that could mark a result as partial.
        readReport(call, acceptsPartial: question.table == nil) { store throws(StorageError) in
            var report = try ClickReport.read(
                store, query, by: question.property, zone: question.zone, series: question.series)
            try report.findGaps(coverage, in: question.asked, hasExpiredClicks: hasExpired, store)
            let revenue = try revenueQuery.map { query throws(StorageError) in
                try RevenueReport(query, by: question.property, zone: question.zone, store)
            }
            return (report, revenue)
        } completion: { [self] (found: (clicks: ClickReport, revenue: RevenueReport?), isWhole) in
            var named = found.clicks
            named.revenue = found.revenue.flatMap { NamedRevenue($0, of: project.id, in: state) }
            let report = named
            guard let table = question.table else {
                return respondLarge(call) { JSON.encode(model(index, report, isWhole)) }
            }
            respondLarge(call, contentType: "text/csv; charset=utf-8") {
                table.form.prefix + model(index, report, isWhole).csv(table.part)
            }
        }
    }

    /// Nil if the report can have no outcomes. Another project's count only for its managers.
    private func revenueQuery(
        _ scope: LinkQuery.Scope, _ question: LinkQuestion, for caller: Caller
    ) -> RevenueQuery? {
        var projects = Set(
            state.projects.map(\.id).filter {
                state.outcomeTypes(of: $0).wasUsed && mayManage(caller, $0)
            })
        guard !projects.isEmpty else { return nil }
        let links: [LinkID]
        switch scope {
        case .link(let link, let project):
            links = [link]
            projects.remove(project)
        case .project(let project):
            links = state.links.filter { $0.settings.project == project }.map(\.id)
            projects.remove(project)
        }
        return RevenueQuery(
            scope, in: question.asked, touch: question.touch, links: links, others: projects)
    }
}

/// What a report is asked for.
struct LinkQuestion {
    let asked: Range<Int64>
    let property: ClickReport.Property?
    let uniqueHours: Int
    let touch: RevenueQuery.Touch
    /// The part that is asked for as a table; nil: all of it, as JSON.
    let table: (part: ReportPart, form: CSV.Form)?
    let zone: Zone
    /// The requested series, if any.
    private(set) var series: (interval: SeriesInterval, span: Range<Int64>)?

    init(_ call: APICall, now: LogTime) throws(Problem) {
        let from = try call.moment("from") ?? .min
        let to = try call.moment("to") ?? .max
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        asked = from..<to
        property = try call.parameter("by").map { word throws(Problem) in
            guard let property = ClickReport.Property(rawValue: word) else {
                let words = ClickReport.Property.allCases.map(\.rawValue).joined(separator: ", ")
                throw .invalidParameter("by", .choice, "must be one of \(words).")
            }
            return property
        }
        uniqueHours = try call.number(
            "uniqueHours", default: 24, in: 1...LinkQuery.maxUniqueHours)
        guard let touch = RevenueQuery.Touch(rawValue: call.parameter("touch") ?? "last") else {
            throw .invalidParameter("touch", .choice, "must be first or last.")
        }
        self.touch = touch
        let part = try call.parameter("what").map { word throws(Problem) in
            guard let part = ReportPart(rawValue: word) else {
                let words = ReportPart.allCases.map(\.rawValue).joined(separator: ", ")
                throw .invalidParameter("what", .choice, "must be one of \(words).")
            }
            return part
        }
        table = try call.csv.map { (part: part ?? .breakdown, form: $0) }
        zone = try call.zone
        guard call.parameter("interval") != nil || part == .periods else { return }
        guard from != .min else {
            throw .invalid("A series requires the parameter from.", .required, field: "from")
        }
        let covered = from..<(to == .max ? max(from, now.milliseconds) + 1 : to)
        series = (try call.interval(over: covered), covered)
    }
}
