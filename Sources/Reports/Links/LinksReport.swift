import APIModels
import Routing
import Storage
import Wire

extension API {
    /// The links of a project side by side: how often each was clicked, and what became of it.
    package struct LinksReport: Encodable {
        struct Item: Encodable {
            var link: String
            var name: String
            var code: String
            var status: String
            var clicks: LinkReport.Clicks
            var funnel: LinkReport.Funnel
            var attribution: LinkReport.Attribution
        }
        var index: String
        var project: String
        var uniqueHours: Int
        /// False while the node is still building its report index.
        var whole: Bool
        package var gaps: [ReportGap]
        /// From when on single clicks are kept; null: all are.
        @Null var keptSince: String?
        /// Of all links; a visitor of several is unique once.
        var clicks: LinkReport.Clicks
        /// Of all links.
        var funnel: LinkReport.Funnel
        /// Of all links.
        var attribution: LinkReport.Attribution
        /// The most clicked first, links that nobody clicked in their order.
        var items: [Item]
        @Null var by: String?
        /// The clicks on all links, by the property `by`.
        var groups: [LinkReport.Item]
        @Null var interval: String?
        var periods: [LinkReport.Period]
        var outcomes: RevenueSection?

        package init(
            index: String, _ project: ProjectID, _ links: [Link], _ report: ClickReport,
            isWhole: Bool, keptSince: LogTime?
        ) {
            self.index = index
            self.project = "\(project)"
            self.keptSince = keptSince?.text(in: report.zone)
            uniqueHours = report.uniqueHours
            whole = isWhole
            gaps = report.gaps
            by = report.property?.rawValue
            groups = report.groups.map(LinkReport.Item.init)
            interval = report.interval?.rawValue
            periods = LinkReport.Period.all(of: report)
            outcomes = report.revenue.map(RevenueSection.init)
            var sum = LinkOutcome()
            var items: [Item] = []
            let hasBot = links.contains { report.outcomes[$0.id]?.funnel.bot.isEmpty == false }
            for link in links {
                let clicks = report.byLink[link.id] ?? ClickCount()
                let outcome = report.outcomes[link.id] ?? LinkOutcome()
                let (funnel, attribution) = (outcome.funnel, outcome.attribution)
                sum.funnel += funnel
                sum.attribution += attribution
                items.append(
                    Item(
                        link: "\(link.id)", name: link.settings.name.string,
                        code: link.settings.code.string, status: link.lifecycle.word,
                        clicks: .init(clicks),
                        funnel: .init(funnel, of: clicks.human, hasBot: hasBot),
                        attribution: .init(attribution)))
            }
            // Sorting keeps the order of equal ones in no promise: the place decides.
            self.items = items.enumerated().sorted { a, b in
                (b.element.clicks.total, a.offset) < (a.element.clicks.total, b.offset)
            }.map(\.element)
            clicks = .init(report.all)
            funnel = .init(sum.funnel, of: report.all.human)
            attribution = .init(sum.attribution)
        }
    }
}

extension API.LinkReport.Clicks {
    static let columns = ["total", "human", "other", "unique", "unidentified"]
    var cells: [String] { [total, human, other, unique, unidentified].map { "\($0)" } }
}

extension API.LinkReport.Funnel {
    static let columns = ["clicks", "starts", "assigned", "firstReplies", "completed"]
    var cells: [String] { [clicks, starts, assigned, firstReplies, completed].map { "\($0)" } }
    var rows: [[String]] { [Self.columns + (bot?.columns ?? []), cells + (bot?.cells ?? [])] }
}

extension API.LinkReport.Attribution {
    static let columns = ["sessionsFirst", "sessionsLast", "customersFirst", "customersLast"]
    var cells: [String] {
        [sessions.first, sessions.last, customers.first, customers.last].map { "\($0)" }
    }
}

extension API.LinkReport.Item {
    static func rows(_ items: [Self]) -> [[String]] {
        [["value", "total", "human", "unique", "unidentified"]]
            + items.map { item in
                [item.value]
                    + [item.total, item.human, item.unique, item.unidentified].map { "\($0)" }
            }
    }
}

extension API.LinkReport.Period {
    static func rows(_ periods: [Self]) -> [[String]] {
        let head = ["from", "to"] + API.LinkReport.Clicks.columns
        let rows = [head] + periods.map { [$0.from, $0.to] + $0.clicks.cells }
        return GapColumn.appended(to: rows, periods.map(\.gaps))
    }
}

extension API.LinkReport: ReportTables {
    package func rows(_ part: ReportPart) -> [[String]] {
        switch part {
        case .breakdown, .groups: Item.rows(items)
        case .periods: Period.rows(periods)
        case .totals: [Clicks.columns, clicks.cells]
        case .funnel: funnel.rows
        case .attribution: [Attribution.columns, attribution.cells]
        case .revenue: outcomes.rowsByLink
        case .revenueGroups: outcomes.rowsByValue
        case .revenueAgents: outcomes.rowsByAgent
        case .revenueDays: outcomes.rowsByDay
        case .revenueWeeks: outcomes.rowsByWeek
        case .revenueMonths: outcomes.rowsByMonth
        }
    }
}

extension API.LinksReport.Item {
    fileprivate var cells: [String] {
        let counts = clicks.cells + funnel.cells.dropFirst() + attribution.cells
        return [link, name, code] + counts + (funnel.bot?.cells ?? [])
    }
}

extension API.LinksReport: ReportTables {
    private var breakdownColumns: [String] {
        let counts =
            API.LinkReport.Clicks.columns + API.LinkReport.Funnel.columns.dropFirst()
            + API.LinkReport.Attribution.columns
        return ["link", "name", "code"] + counts + (funnel.bot?.columns ?? [])
    }

    private var breakdown: [[String]] {
        guard let outcomes else { return [breakdownColumns] + items.map(\.cells) }
        var figures: [String?: API.RevenueSection.Figures] = [:]
        for row in outcomes.links { figures[row.link?.id] = row.figures }
        return [breakdownColumns + outcomes.columns]
            + items.map { $0.cells + outcomes.cells(figures[$0.link] ?? .init()) }
    }

    /// The breakdown has everything of each link; the other parts are those of all links.
    package func rows(_ part: ReportPart) -> [[String]] {
        switch part {
        case .breakdown: breakdown
        case .groups: API.LinkReport.Item.rows(groups)
        case .periods: API.LinkReport.Period.rows(periods)
        case .totals: [API.LinkReport.Clicks.columns, clicks.cells]
        case .funnel: funnel.rows
        case .attribution: [API.LinkReport.Attribution.columns, attribution.cells]
        case .revenue: outcomes.rowsByLink
        case .revenueGroups: outcomes.rowsByValue
        case .revenueAgents: outcomes.rowsByAgent
        case .revenueDays: outcomes.rowsByDay
        case .revenueWeeks: outcomes.rowsByWeek
        case .revenueMonths: outcomes.rowsByMonth
        }
    }
}
