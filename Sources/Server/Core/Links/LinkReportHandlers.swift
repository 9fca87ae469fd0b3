import APIModels
import Base
import HTTP
import Reports
import Routing
import Storage

/// Reports on links, for managers of their projects. They are read from reports.db.
struct LinkReportHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/links/*/report", scope: .read, reportLink)
        routes.api(.get, "/projects/*/links/report", scope: .read, compareLinks)
        routes.api(.get, "/links/*/clicks", scope: .read, listClicks)
    }

    private func reportLink(_ call: APICall) throws(Problem) {
        let managed = try call.managedLink()
        guard let project = state.project(managed.settings.project) else { throw .notFound }
        let (link, since) = (managed.id, project.settings.clicksKeptSince(at: logTime))
        try answer(call, on: project, link: managed) { index, report, isWhole in
            API.LinkReport(index: index, link, report, isWhole: isWhole, keptSince: since)
        }
    }

    /// All links of a project side by side.
    private func compareLinks(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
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
        let (spend, linkID) = (state.adSpend(of: project.id), link?.id)
        let revenueQuery = revenueQuery(query.scope, question, hasSpend: !spend.isEmpty, call)
        let index = "\(appliedIndex)"
        // CSV has no field that could mark a result as partial.
        call.readReport(withTotals: true, acceptsPartial: question.table == nil) {
            store throws(StorageError) in
            var report = try ClickReport.read(
                store, query, by: question.property, zone: question.zone, series: question.series,
                ignoresCase: question.ignoresCase)
            try report.findGaps(coverage, in: question.asked, hasExpiredClicks: hasExpired, store)
            let revenue = try revenueQuery.map { query throws(StorageError) in
                try RevenueReport(
                    query, like: report, spend: spend.entries(on: question.days, of: linkID), store)
            }
            return (report, revenue)
        } completion: { (found: (clicks: ClickReport, revenue: RevenueReport?), isWhole) in
            var named = found.clicks
            named.revenue = found.revenue.flatMap { NamedRevenue($0, of: project.id, in: state) }
            let report = named
            guard let table = question.table else {
                return call.respondLarge { JSON.encode(model(index, report, isWhole)) }
            }
            call.respondLarge(contentType: CSV.contentType) {
                table.form.prefix + model(index, report, isWhole).csv(table.part)
            }
        }
    }

    /// Nil if the report can have no outcomes or ad spend. Another project's outcomes count only
    /// for its managers.
    private func revenueQuery(
        _ scope: LinkQuery.Scope, _ question: LinkQuestion, hasSpend: Bool, _ call: APICall
    ) -> RevenueQuery? {
        var projects = Set(
            state.projects.map(\.id).filter {
                state.outcomeTypes(of: $0).wasUsed && call.mayManage($0)
            })
        guard hasSpend || !projects.isEmpty else { return nil }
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
            scope, in: question.asked, touch: question.touch, links: links, others: projects,
            agentCredit: question.agentCredit)
    }
}

/// What a report is asked for.
struct LinkQuestion {
    let asked: Range<Int64>
    let property: ClickReport.Property?
    let ignoresCase: Bool
    let uniqueHours: Int
    let touch: RevenueQuery.Touch
    let agentCredit: RevenueQuery.AgentCredit
    /// The part that is asked for as a table; nil: all of it, as JSON.
    let table: (part: ReportPart, form: CSV.Form)?
    let zone: Zone
    /// The requested series, if any.
    private(set) var series: (interval: SeriesInterval, span: Range<Int64>)?

    /// The local days that the range touches.
    var days: ClosedRange<Int64> {
        let first = asked.lowerBound == .min ? .min : zone.day(of: asked.lowerBound)
        let last = asked.upperBound == .max ? .max : zone.day(of: asked.upperBound - 1)
        // Where clocks go back across midnight, a later moment can have an earlier day.
        return min(first, last)...max(first, last)
    }

    init(_ call: APICall, now: LogTime) throws(Problem) {
        asked = try call.span
        property = try call.choice("by", of: ClickReport.Property.allCases, \.rawValue)
        ignoresCase = try call.number("ignoreCase", default: 0, in: 0...1) == 1
        uniqueHours = try call.number(
            "uniqueHours", default: 24, in: 1...LinkQuery.maxUniqueHours)
        guard let touch = RevenueQuery.Touch(rawValue: call.parameter("touch") ?? "last") else {
            throw .invalidParameter("touch", .choice, "must be first or last.")
        }
        self.touch = touch
        agentCredit =
            try call.choice("agentCredit", of: RevenueQuery.AgentCredit.allCases, \.rawValue)
            ?? .serving
        let part = try call.choice("what", of: ReportPart.allCases, \.rawValue)
        table = try call.csv.map { (part: part ?? .breakdown, form: $0) }
        zone = try call.zone
        guard call.parameter("interval") != nil || part == .periods else { return }
        let (from, to) = (asked.lowerBound, asked.upperBound)
        guard from != .min else {
            throw .invalid("A series requires the parameter from.", .required, field: "from")
        }
        let covered = from..<(to == .max ? max(from, now.milliseconds) + 1 : to)
        series = (try call.interval(over: covered), covered)
    }
}
