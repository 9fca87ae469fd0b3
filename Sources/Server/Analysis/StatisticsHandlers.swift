import APIModels
import Base
import Reports
import Routing
import Storage

/// Statistics for managers, read from reports.db on the query thread.
struct StatisticsHandlers: Handlers {
    let context: APIContext

    /// The span when none is asked for.
    private static let numbersHours: Int64 = 24

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/numbers", scope: .read, countNumbers)
        routes.api(.get, "/projects/*/numbers/series", scope: .read, countSeries)
        routes.api(.get, "/time-zone", scope: .read, showTimeZone)
    }

    private func countNumbers(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let (csv, zone) = (try call.csv, try call.zone)
        let query = try statisticsQuery(call, project)
        let coverage = CoverageQuery(.sessions, of: project, in: state, at: query.now)
        try call.hold(quotas.reports)
        call.readReport(withTotals: true, acceptsPartial: csv == nil) {
            store throws(StorageError) in
            let gaps = try coverage.gaps(of: [query.span, query.previous], in: store)
            return (try query.totals(in: store), gaps)
        } completion: { (found: (Numbers, [[ReportGap]]), isWhole) in
            let (totals, gaps) = found
            guard state.project(project.id) != nil else { return call.respond(Problem.notFound) }
            let numbers = API.Numbers(
                index: "\(appliedIndex)", totals, for: query, isWhole: isWhole, gaps: gaps[0],
                gapsBefore: gaps[1], in: state, zone: zone)
            guard let csv else { return call.respondLarge { JSON.encode(numbers) } }
            call.respondLarge(contentType: CSV.contentType) { csv.prefix + numbers.csv }
        }
    }

    private func countSeries(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let (csv, zone) = (try call.csv, try call.zone)
        let query = try statisticsQuery(call, project)
        let interval = try call.interval(over: query.span)
        let agent = try call.agentFilter
        try call.hold(quotas.reports)
        let name = API.Named(id: "\(project.id)", name: project.settings.name.string)
        let coverage = CoverageQuery(.sessions, of: project, in: state, at: query.now)
        let hasTarget = project.settings.replyTargetMilliseconds != nil
        let (hasBot, hasHours) = (state.hasBot(project.id), project.settings.hours != nil)
        call.readReport(withTotals: true, acceptsPartial: csv == nil) {
            store throws(StorageError) in
            let periods = interval.periods(of: query.span, in: zone)
            let gaps = try coverage.gaps(of: periods, in: store)
            return (try query.series(periods, of: agent, in: store), gaps)
        } completion: { (found: (Numbers.Series, [[ReportGap]]), isWhole) in
            let index = "\(appliedIndex)"
            let series: @Sendable () -> API.NumberSeries = {
                API.NumberSeries(
                    index: index, found.0, project: name, agent: agent, interval: interval,
                    isWhole: isWhole, gaps: found.1, hasTarget: hasTarget, hasBot: hasBot,
                    hasHours: hasHours, zone: zone)
            }
            guard let csv else { return call.respondLarge { JSON.encode(series()) } }
            call.respondLarge(contentType: CSV.contentType) { csv.prefix + series().csv }
        }
    }

    private func statisticsQuery(
        _ call: APICall, _ project: Project
    ) throws(Problem) -> StatisticsQuery {
        let now = logTime
        let span = try call.span(milliseconds: Self.numbersHours * 3_600_000, until: now)
        var onlineSince: [AgentID: LogTime] = [:]
        for agent in state.agents { onlineSince[agent.id] = agent.onlineSince }
        var query = StatisticsQuery(
            of: project.id, kind: try call.chatKind, in: span, at: now,
            members: project.members.map(\.agent),
            onlineSince: onlineSince)
        let calendar = try call.calendarRange(at: now)
        query.previousFrom = try call.moment("previousFrom") ?? calendar?.previous.span.lowerBound
        if let start = query.previousFrom, start >= span.lowerBound {
            throw .invalidParameter("previousFrom", .order, "must be before the range starts.")
        }
        return query
    }
}
