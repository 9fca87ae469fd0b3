import APIModels
import Base
import Routing
import Storage

extension API {
    /// The statistics of a project or of one agent, by hour, day, week or month.
    package struct NumberSeries: Encodable {
        struct Period: Encodable {
            var from: String
            var to: String
            var opened: Int
            var assigned: Int
            var completed: Int
            var inTime: Int
            var judged: Int
            @Null var successRate: Double?
            var offline: Int
            var assignment: Numbers.Lengths
            var firstReply: Numbers.Lengths
            var resolution: Numbers.Lengths
            var handedOn: Int
            var received: Int
            var bounces: Int
            var missed: Int
            var onlineSeconds: Int64
            /// Only in a project that has or had a target.
            var replyTarget: Numbers.ReplyTarget?
            /// Only for a whole project that has or had a bot.
            var bot: BotOutcomes?
            /// Only in a project that has or had business hours.
            var businessHours: Numbers.BusinessHours?
            var gaps: [ReportGap]
        }
        var index: String
        var project: Named
        /// An ID without a name, which a manager may not know for every account.
        @Null var agent: String?
        var from: String
        var to: String
        var interval: String
        /// False while the node builds its report index.
        var whole: Bool
        var exactPercentiles: Bool
        var periods: [Period]
    }
}

extension API.NumberSeries {
    /// `series` has at least one period, and `gaps` has those of each.
    package init(
        index: String, _ series: Numbers.Series, project: API.Named, agent: AgentID?,
        interval: SeriesInterval, isWhole: Bool, gaps: [[ReportGap]], hasTarget: Bool,
        hasBot: Bool = false, hasHours: Bool = false, zone: Zone
    ) {
        self.index = index
        self.project = project
        self.agent = agent.map { "\($0)" }
        self.interval = interval.rawValue
        whole = isWhole
        exactPercentiles = series.isExact
        let hasTargets = hasTarget || series.hasTargets
        let showsBot = agent == nil && (hasBot || series.hasBot)
        let periods = zip(series.periods, gaps).map { period, gaps in
            let figures = period.figures
            return Period(
                from: zone.text(period.span.lowerBound), to: zone.text(period.span.upperBound),
                opened: figures.opened, assigned: figures.assigned, completed: figures.completed,
                inTime: figures.rate.inTime, judged: figures.rate.judged,
                successRate: figures.rate.value.map(API.Numbers.rounded), offline: figures.offline,
                assignment: .init(figures.assignment), firstReply: .init(figures.firstReply),
                resolution: .init(figures.resolution), handedOn: figures.handedOn,
                received: figures.received, bounces: figures.bounces, missed: figures.missed,
                onlineSeconds: period.onlineSeconds,
                replyTarget: hasTargets ? .init(figures.targets) : nil,
                bot: showsBot ? figures.bot : nil,
                businessHours: hasHours || series.hasBusinessTimes ? .init(figures) : nil,
                gaps: gaps)
        }
        from = periods[0].from
        to = periods[periods.count - 1].to
        self.periods = periods
    }

    /// One row per period.
    package var csv: [UInt8] {
        let header = [
            "from", "to", "opened", "assigned", "completed", "inTime", "judged", "successRate",
            "offline", "assignmentMedian", "assignmentP90", "firstReplyMedian", "firstReplyP90",
            "resolutionMedian", "resolutionP90", "handedOn", "received", "bounces", "onlineSeconds",
        ]
        let target = periods[0].replyTarget == nil ? [] : API.Numbers.ReplyTarget.columns
        let later = ["missed"] + (periods[0].businessHours?.columns ?? [])
        let columns = header + target + (periods[0].bot?.columns ?? []) + later
        let rows = [columns] + periods.map(\.cells)
        return CSV.bytes(GapColumn.appended(to: rows, periods.map(\.gaps)))
    }
}

extension API.NumberSeries.Period {
    fileprivate var cells: [String] {
        func cell(_ number: Double?) -> String { number.map { "\($0)" } ?? "" }
        var cells = [from, to]
        cells += [opened, assigned, completed, inTime, judged].map { "\($0)" }
        cells += [cell(successRate), "\(offline)"]
        cells += [assignment, firstReply, resolution].flatMap { [cell($0.median), cell($0.p90)] }
        cells += [handedOn, received, bounces].map { "\($0)" }
        cells.append("\(onlineSeconds)")
        cells += (replyTarget?.cells ?? []) + (bot?.cells ?? [])
        return cells + ["\(missed)"] + (businessHours?.cells ?? [])
    }
}
