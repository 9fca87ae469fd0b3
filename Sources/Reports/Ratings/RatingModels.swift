import APIModels
import Base
import Routing
import Storage
import Wire

extension API {
    /// A project's ratings in a time range: in all, and by agent, link and period.
    package struct RatingReport: Encodable, Sendable {
        struct Figures: Encodable {
            var asked: Int
            var rated: Int
            @Null var responseRate: Double?
            @Null var average: Double?
            /// The share of 4s and 5s.
            @Null var satisfaction: Double?
            var scores: [Int]
        }
        struct OfAgent: Encodable {
            var agent: Named
            var figures: Figures
        }
        struct OfLink: Encodable {
            @Null var link: Named?
            var figures: Figures
        }
        struct Period: Encodable {
            var from: String
            var to: String
            var figures: Figures
        }

        var index: String
        var from: String
        var to: String
        var enabled: Bool
        /// False while the node builds its report index.
        var whole: Bool
        var gaps: [ReportGap]
        var all: Figures
        var agents: [OfAgent]
        var links: [OfLink]
        var periods: [Period]
    }

    /// A customer's comment on a rating.
    package struct RatingComment: Encodable {
        var session: String
        var ordinal: String
        var at: String
        var customer: Named
        var agent: Named
        @Null var link: Named?
        @Null var score: Int?
        /// Null if a moderation rule withholds it.
        @Null var text: String?

        /// Nil if the customer was erased since the report index was read.
        package init?(_ comment: Storage.RatingComment, _ item: HistoryItem, in state: RoutingState)
        {
            guard case .rating(let rating) = item.what,
                let found = state.session(SessionID(comment.position.session)),
                !state.isForgotten(found)
            else { return nil }
            (session, ordinal, at) = ("\(found.id)", "\(comment.position.ordinal)", item.at.text)
            customer = Named(id: "\(found.user)", name: found.name.string)
            agent = state.named(rating.agent)
            link = comment.rating.link.map(state.named(link:))
            score = comment.rating.score.map(Int.init)
            text = rating.isWithheld ? nil : rating.comment.string
        }
    }
}

extension API.RatingReport {
    /// The report of a project's totals in `span`, without its periods.
    package init(
        index: String, _ totals: RatingTotals, of project: Project, in span: Range<Int64>,
        isWhole: Bool, gaps: [ReportGap], state: RoutingState, zone: Zone
    ) {
        self.init(
            index: index, from: zone.text(span.lowerBound), to: zone.text(span.upperBound),
            enabled: project.settings.ratings.enabled, whole: isWhole, gaps: gaps,
            all: Figures(totals.all),
            agents: totals.agents.sorted { $0.key < $1.key }.map {
                OfAgent(agent: state.named($0.key), figures: Figures($0.value))
            },
            links: totals.links.sorted { $0.key ?? LinkID(.max) < $1.key ?? LinkID(.max) }.map {
                OfLink(link: $0.key.map(state.named(link:)), figures: Figures($0.value))
            },
            periods: [])
    }

    /// The report with its periods, which can be too many to format on the event loop.
    package func withPeriods(of totals: RatingTotals, zone: Zone) -> Self {
        var report = self
        report.periods = totals.periods.map {
            Period(
                from: zone.text($0.span.lowerBound), to: zone.text($0.span.upperBound),
                figures: Figures($0.figures))
        }
        return report
    }

    /// One row for the total, and one for each agent, link and period.
    package var csv: [UInt8] {
        let header =
            ["group", "id", "name", "from", "to", "asked", "rated", "responseRate", "average"]
            + ["satisfaction"] + RatingLimits.scores.map { "score\($0)" }
        func row(_ group: String, _ named: API.Named?, _ figures: Figures) -> [String] {
            [group, named?.id ?? "", named?.name ?? "", from, to] + figures.cells
        }
        var rows = [header, row("all", nil, all)]
        rows += agents.map { row("agent", $0.agent, $0.figures) }
        rows += links.map { row("link", $0.link, $0.figures) }
        rows += periods.map { ["period", "", "", $0.from, $0.to] + $0.figures.cells }
        return CSV.bytes(rows)
    }
}

extension API.RatingReport.Figures {
    fileprivate init(_ figures: RatingFigures) {
        func ratio(_ part: Int, _ whole: Int) -> Double? {
            whole > 0 ? API.Numbers.rounded(Double(part) / Double(whole)) : nil
        }
        let scores = figures.scores
        let rated = scores.reduce(0, +)
        let sum = zip(1..., scores).reduce(0) { $0 + $1.0 * $1.1 }
        self.init(
            asked: figures.asked, rated: rated, responseRate: ratio(rated, figures.asked),
            average: ratio(sum, rated), satisfaction: ratio(scores.suffix(2).reduce(0, +), rated),
            scores: scores)
    }

    fileprivate var cells: [String] {
        let ratios = [responseRate, average, satisfaction].map { $0.map { "\($0)" } ?? "" }
        return ["\(asked)", "\(rated)"] + ratios + scores.map { "\($0)" }
    }
}

extension RoutingState {
    fileprivate func named(link id: LinkID) -> API.Named {
        let settings = link(id)?.settings
        let name = settings.map { $0.name.isEmpty ? $0.code : $0.name }
        return API.Named(id: "\(id)", name: name?.string ?? "")
    }
}
