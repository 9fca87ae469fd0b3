import APIModels
import Base
import HTTP
import Routing
import Storage
import Wire

extension API {
    /// How often a link was clicked, and what became of it.
    package struct LinkReport: Encodable {
        struct Clicks: Encodable {
            var total: Int
            var human: Int
            var other: Int
            var unique: Int
            var unidentified: Int
            init(_ count: ClickCount) {
                total = count.total
                human = count.human
                other = count.total - count.human
                unique = count.unique
                unidentified = count.unidentified
            }
        }
        struct Item: Encodable {
            var value: String
            var total: Int
            var human: Int
            var unique: Int
            var unidentified: Int
            init(_ group: ClickReport.Group) {
                value = group.name
                total = group.count.total
                human = group.count.human
                unique = group.count.unique
                unidentified = group.count.unidentified
            }
        }
        /// An hour, day, week or month of a series.
        struct Period: Encodable {
            var from: String
            var to: String
            var clicks: Clicks
            var gaps: [ReportGap]

            static func all(of report: ClickReport) -> [Period] {
                zip(report.periods, report.periodGaps).map { period, gaps in
                    Period(
                        from: report.zone.text(period.span.lowerBound),
                        to: report.zone.text(period.span.upperBound), clicks: Clicks(period.count),
                        gaps: gaps)
                }
            }
        }
        struct Funnel: Encodable {
            var clicks: Int
            var starts: Int
            var assigned: Int
            var firstReplies: Int
            var completed: Int
            /// Only if a start in the report went to the bot.
            var bot: BotOutcomes?
            init(_ counts: LinkFunnel, of clicks: Int, hasBot: Bool = false) {
                bot = hasBot || !counts.bot.isEmpty ? counts.bot : nil
                self.clicks = clicks
                starts = counts.starts
                assigned = counts.assigned
                firstReplies = counts.firstReplies
                completed = counts.completed
            }
        }
        /// How many it led here first, and last.
        struct Attribution: Encodable {
            struct Touches: Encodable {
                var first: Int
                var last: Int
            }
            var sessions: Touches
            var customers: Touches
            init(_ counts: LinkAttribution) {
                sessions = Touches(first: counts.sessionsFirst, last: counts.sessionsLast)
                customers = Touches(first: counts.customersFirst, last: counts.customersLast)
            }
        }
        var index: String
        var link: String
        var uniqueHours: Int
        /// False while the node is still building its report index.
        var whole: Bool
        package var gaps: [ReportGap]
        /// From when on single clicks are kept; null: all are.
        @Null var keptSince: String?
        var clicks: Clicks
        var funnel: Funnel
        var attribution: Attribution
        @Null var by: String?
        var items: [Item]
        @Null var interval: String?
        var periods: [Period]
        var outcomes: RevenueSection?

        package init(
            index: String, _ id: LinkID, _ report: ClickReport, isWhole: Bool, keptSince: LogTime?
        ) {
            let outcome = report.outcomes[id] ?? LinkOutcome()
            self.index = index
            self.keptSince = keptSince?.text(in: report.zone)
            uniqueHours = report.uniqueHours
            link = "\(id)"
            whole = isWhole
            gaps = report.gaps
            clicks = Clicks(report.all)
            funnel = Funnel(outcome.funnel, of: report.all.human)
            attribution = Attribution(outcome.attribution)
            by = report.property?.rawValue
            items = report.groups.map(Item.init)
            interval = report.interval?.rawValue
            periods = Period.all(of: report)
            outcomes = report.revenue.map(RevenueSection.init)
        }
    }

    /// One click with what it tells.
    package struct ClickView: Encodable {
        package struct UTM: Encodable {
            var source: String
            var medium: String
            var campaign: String
            var term: String
            var content: String
        }
        var at: String
        var node: String
        var kind: String
        var address: String
        var browser: String
        var system: String
        var device: String
        var referrer: String
        var language: String
        var query: String
        package var utm: UTM
        /// Hexadecimal; null when the visitor or the first feature level left none.
        @Null var fingerprint: String?
        /// By kind. Absent, like `gpc`, if the click has no tracking.
        var clickIds: [String: String]?
        var gpc: Bool?

        package init(_ click: Click, zone: Zone = .utc) {
            let agent = UserAgent(click.userAgent)
            at = click.at.text(in: zone)
            node = "\(click.node)"
            kind =
                switch click.flag {
                case .human: "human"
                case .head: "head"
                case .prefetch: "prefetch"
                case .bot: "bot"
                }
            address = click.address.string
            browser = agent.family
            system = agent.system
            device = agent.device
            referrer = click.referrer.string
            language = click.language.string
            query = click.query.string
            let items = URLEncoding.items(click.query.utf8)
            func utm(_ name: Text) -> String { items.first { $0.name == name }?.value.string ?? "" }
            self.utm = UTM(
                source: utm("utm_source"), medium: utm("utm_medium"),
                campaign: utm("utm_campaign"), term: utm("utm_term"),
                content: utm("utm_content"))
            fingerprint =
                click.fingerprint == 0 ? nil : String(click.fingerprint, radix: 16)
            guard let tracking = click.tracking else { return }
            let kinds = ClickTracking.Kind.allCases.filter { !tracking[$0].isEmpty }
            clickIds = Dictionary(
                uniqueKeysWithValues: kinds.map { ($0.word, tracking[$0].string) })
            gpc = tracking.hasOptedOut
        }
    }
}
