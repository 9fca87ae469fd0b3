import APIModels
import Base
import HTTP
import HTTPService
import Reports
import Routing
import Storage
import Wire

/// Statistics for managers, read from reports.db on the query thread.
extension APIServer {
    /// The span when none is asked for.
    static let numbersHours: Int64 = 24

    func addNumberRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/numbers", &routes) { server, call throws(Problem) in
            try server.countNumbers(call)
        }
        api(.get, "/api/v1/projects/*/numbers/series", &routes) { server, call throws(Problem) in
            try server.countSeries(call)
        }
    }

    private func countNumbers(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        let (csv, zone) = (try call.csv, try call.zone)
        let query = try statisticsQuery(call, project)
        let coverage = CoverageQuery(.sessions, of: project, in: state, at: query.now)
        try call.hold(quotas.reports)
        readReport(call, acceptsPartial: csv == nil) { store throws(StorageError) in
            let gaps = try coverage.gaps(of: [query.span, query.previous], in: store)
            return (try query.totals(in: store), gaps)
        } completion: { [self] (found: (Numbers, [[ReportGap]]), isWhole) in
            let (totals, gaps) = found
            guard state.project(project.id) != nil else { return call.respond(Problem.notFound) }
            let numbers = API.Numbers(
                index: "\(appliedIndex)", totals, for: query, isWhole: isWhole, gaps: gaps[0],
                gapsBefore: gaps[1], in: state,
                zone: zone)
            guard let csv else { return respondLarge(call) { JSON.encode(numbers) } }
            respondLarge(call, contentType: "text/csv; charset=utf-8") { csv.prefix + numbers.csv }
        }
    }

    private func countSeries(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        let (csv, zone) = (try call.csv, try call.zone)
        let query = try statisticsQuery(call, project)
        let interval = try call.interval(over: query.span)
        let agent = try call.parameter("agent").map { text throws(Problem) in
            guard let id = Int64(text), id > 0 else {
                throw .invalidParameter("agent", .format, "must be an agent's ID.")
            }
            return AgentID(id)
        }
        try call.hold(quotas.reports)
        let name = API.Named(id: "\(project.id)", name: project.settings.name.string)
        let coverage = CoverageQuery(.sessions, of: project, in: state, at: query.now)
        let hasTarget = project.settings.replyTargetMilliseconds != nil
        let hasBot = state.hasBot(project.id)
        readReport(call, acceptsPartial: csv == nil) { store throws(StorageError) in
            let periods = interval.periods(of: query.span, in: zone)
            let gaps = try coverage.gaps(of: periods, in: store)
            return (try query.series(periods, of: agent, in: store), gaps)
        } completion: { [self] (found: (Numbers.Series, [[ReportGap]]), isWhole) in
            let index = "\(appliedIndex)"
            let series: @Sendable () -> API.NumberSeries = {
                API.NumberSeries(
                    index: index, found.0, project: name, agent: agent, interval: interval,
                    isWhole: isWhole, gaps: found.1, hasTarget: hasTarget, hasBot: hasBot,
                    zone: zone)
            }
            guard let csv else { return respondLarge(call) { JSON.encode(series()) } }
            respondLarge(call, contentType: "text/csv; charset=utf-8") { csv.prefix + series().csv }
        }
    }

    private func statisticsQuery(
        _ call: APICall, _ project: Project
    ) throws(Problem) -> StatisticsQuery {
        let now = logTime
        let to = try call.moment("to") ?? now.milliseconds + 1
        let from = try call.moment("from") ?? to - APIServer.numbersHours * 3_600_000
        guard from < to else {
            throw .invalidParameter("from", .order, "must be earlier than the parameter to.")
        }
        var onlineSince: [AgentID: LogTime] = [:]
        for agent in state.agents { onlineSince[agent.id] = agent.onlineSince }
        return StatisticsQuery(
            of: project.id, in: from..<to, at: now, members: project.members.map(\.agent),
            onlineSince: onlineSince)
    }
}
