import APIModels
import Base
import Routing
import Storage
import Wire

extension API {
    /// What managers measure a project and its agents by.
    package struct Numbers: Encodable {
        /// Lengths of time, in seconds.
        struct Lengths: Encodable {
            var count: Int
            @Null var median: Double?
            @Null var p90: Double?
            init(_ times: Routing.Numbers.Times) {
                count = times.count
                median = times.median.map { Double($0) / 1000 }
                p90 = times.p90.map { Double($0) / 1000 }
            }
        }
        /// Waits for a reply, by whether they ended within the project's target.
        struct ReplyTarget: Encodable {
            static let columns = ["targetsMet", "targetsMissed", "targetShare"]
            var met: Int
            var missed: Int
            @Null var share: Double?
            init(_ rate: Routing.Numbers.Rate) {
                met = rate.inTime
                missed = rate.judged - rate.inTime
                share = rate.value.map(API.Numbers.rounded)
            }
            var cells: [String] { ["\(met)", "\(missed)", share.map { "\($0)" } ?? ""] }
        }
        struct Figures: Encodable {
            var sessions: Int
            var opened: Int
            var assigned: Int
            var completed: Int
            var inTime: Int
            var judged: Int
            @Null var successRate: Double?
            var offline: Int
            var assignment: Lengths
            var firstReply: Lengths
            var resolution: Lengths
            var openNow: Int
            /// Sessions open on average over the span, as far as it is past.
            @Null var meanOpen: Double?
            var handedOn: Int
            var received: Int
            var bounces: Int
            var missed: Int
            /// Only in a project that has or had business hours.
            var businessHours: BusinessHours?
            /// Only in a project that has or had a target.
            var replyTarget: ReplyTarget?
            /// Only for a whole project that has or had a bot.
            var bot: BotOutcomes?

            init(
                _ figures: Routing.Numbers.Figures, sessions: Int, openNow: Int, past: Int64,
                hasTargets: Bool, hasHours: Bool
            ) {
                businessHours = hasHours ? BusinessHours(figures) : nil
                replyTarget = hasTargets ? ReplyTarget(figures.targets) : nil
                self.sessions = sessions
                opened = figures.opened
                assigned = figures.assigned
                completed = figures.completed
                inTime = figures.rate.inTime
                judged = figures.rate.judged
                successRate = figures.rate.value.map(API.Numbers.rounded)
                offline = figures.offline
                assignment = Lengths(figures.assignment)
                firstReply = Lengths(figures.firstReply)
                resolution = Lengths(figures.resolution)
                self.openNow = openNow
                meanOpen =
                    past > 0
                    ? API.Numbers.rounded(Double(figures.ownedMilliseconds) / Double(past)) : nil
                handedOn = figures.handedOn
                received = figures.received
                bounces = figures.bounces
                missed = figures.missed
            }
        }
        struct OfAgent: Encodable {
            var agent: Named
            /// Whether they are in the project's list now.
            var isMember: Bool
            var figures: Figures
            var onlineSeconds: Int64
            @Null var lastSignIn: String?
            /// A member with an active account and without a sign-in for a week.
            var isInactive: Bool
            /// Those of the report, and those of this agent alone.
            var gaps: [ReportGap]
        }
        struct Before: Encodable {
            var inTime: Int
            var judged: Int
            @Null var successRate: Double?
            var gaps: [ReportGap]
        }
        struct Alert: Encodable {
            var code: String
            var text: String
        }
        var index: String
        var project: Named
        var from: String
        var to: String
        /// False while the node builds its report index.
        var whole: Bool
        var gaps: [ReportGap]
        var exactPercentiles: Bool
        /// Whether the project has business hours now.
        var hasBusinessHours: Bool
        var unassignedNow: Int
        var all: Figures
        /// The previous period.
        var before: Before
        @Null var alert: Alert?
        var agents: [OfAgent]

        /// After how many days without a sign-in an account counts as inactive.
        static let inactiveDays: Int64 = 7

        /// To thousandths.
        static func rounded(_ value: Double) -> Double { (value * 1000).rounded() / 1000 }
    }
}

extension API.Numbers {
    /// Combines the result of a query with the current state, which must have the project.
    package init(
        index: String, _ numbers: Numbers, for query: StatisticsQuery, isWhole: Bool,
        gaps: [ReportGap] = [], gapsBefore: [ReportGap] = [], in state: RoutingState,
        zone: Zone = .utc
    ) {
        let project = state.project(query.project)!
        self.index = index
        self.project = API.Named(id: "\(project.id)", name: project.settings.name.string)
        from = zone.text(query.span.lowerBound)
        to = zone.text(query.span.upperBound)
        whole = isWhole
        self.gaps = gaps
        let hasTargets = numbers.hasTargets || project.settings.replyTargetMilliseconds != nil
        hasBusinessHours = project.settings.hours != nil
        let hasHours = numbers.hasBusinessTimes || project.settings.hours != nil
        exactPercentiles = numbers.isExact
        unassignedNow = state.waitingCount(in: project.id)
        let past =
            min(query.span.upperBound, query.now.milliseconds)
            - max(query.span.lowerBound, project.createdAt.milliseconds)
        let members = Set(project.members.map(\.agent))
        // By the list, then who is not in it any more.
        let former = numbers.agents.keys.filter { !members.contains($0) }.sorted()
        let horizon = query.now.adding(milliseconds: -API.Numbers.inactiveDays * 86_400_000)
        var open = 0
        agents = (project.members.map(\.agent) + former).map { id in
            let openNow = state.openCount(of: id, in: project.id)
            open += openNow
            let account = state.agent(id)
            let isStale = account?.lastSignIn.map { $0 < horizon } ?? true
            let figures = numbers.agents[id] ?? .init()
            return OfAgent(
                agent: state.named(id), isMember: members.contains(id),
                figures: Figures(
                    figures, sessions: figures.assigned, openNow: openNow, past: past,
                    hasTargets: hasTargets, hasHours: hasHours),
                onlineSeconds: (numbers.online[id] ?? 0) / 1000,
                lastSignIn: account?.lastSignIn?.text(in: zone),
                isInactive: members.contains(id) && account?.isActive == true && isStale,
                gaps: gaps + (numbers.earlierAgents.contains(id) ? [] : [.newAgent]))
        }
        all = Figures(
            numbers.all, sessions: numbers.all.opened, openNow: open, past: past,
            hasTargets: hasTargets, hasHours: hasHours)
        if numbers.hasBot || state.hasBot(project.id) { all.bot = numbers.all.bot }
        before = Before(
            inTime: numbers.before.inTime, judged: numbers.before.judged,
            successRate: numbers.before.value.map(API.Numbers.rounded), gaps: gapsBefore)
        // Retention deletes the sessions that ended first, which are no fair sample.
        let isAlarming = numbers.isAlarming && !(gaps + gapsBefore).contains(.deleted)
        alert = isAlarming ? Alert(after: numbers.before, numbers.all.rate) : nil
    }

    /// The project and each agent as a table.
    package var csv: [UInt8] {
        let columns = [
            "kind", "id", "name", "sessions", "inTime", "judged", "successRate", "offline",
            "assignmentMedian", "assignmentP90", "firstReplyMedian", "firstReplyP90",
            "resolutionMedian", "resolutionP90", "openNow", "meanOpen", "handedOn", "received",
            "bounces", "onlineSeconds", "lastSignIn", "isInactive",
        ]
        var rows = [columns + (all.replyTarget == nil ? [] : ReplyTarget.columns)]
        rows.append(
            ["project"] + cells(project, all) + ["", "", ""] + (all.replyTarget?.cells ?? []))
        for each in agents {
            let more = ["\(each.onlineSeconds)", each.lastSignIn ?? "", "\(each.isInactive)"]
            let target = each.figures.replyTarget?.cells ?? []
            rows.append(["agent"] + cells(each.agent, each.figures) + more + target)
        }
        if let bot = all.bot {
            let added = [bot.columns, bot.cells] + agents.map { _ in bot.cells.map { _ in "" } }
            rows = zip(rows, added).map { $0 + $1 }
        }
        let later = ([all] + agents.map(\.figures)).map {
            ["\($0.missed)"] + ($0.businessHours?.cells ?? [])
        }
        rows = zip(rows, [["missed"] + (all.businessHours?.columns ?? [])] + later).map { $0 + $1 }
        rows = GapColumn.appended(to: rows, [gaps] + agents.map(\.gaps))
        return Array(rows.map { $0.joined(separator: ",") + "\r\n" }.joined().utf8)
    }

    private func cells(_ who: API.Named, _ figures: Figures) -> [String] {
        func cell(_ number: Double?) -> String { number.map { "\($0)" } ?? "" }
        func cells(_ lengths: Lengths) -> [String] { [cell(lengths.median), cell(lengths.p90)] }
        return [
            who.id, CSV.cell(who.name), "\(figures.sessions)", "\(figures.inTime)",
            "\(figures.judged)", cell(figures.successRate), "\(figures.offline)",
        ] + cells(figures.assignment) + cells(figures.firstReply) + cells(figures.resolution) + [
            "\(figures.openNow)", cell(figures.meanOpen), "\(figures.handedOn)",
            "\(figures.received)", "\(figures.bounces)",
        ]
    }
}

extension API.Numbers.Alert {
    /// The success rate fell.
    init(after before: Numbers.Rate, _ now: Numbers.Rate) {
        func hundredths(_ rate: Numbers.Rate) -> Int { Int(((rate.value ?? 0) * 100).rounded()) }
        code = "successRateFell"
        text =
            "\(hundredths(now))% of new sessions were assigned on time, down from "
            + "\(hundredths(before))% in the previous window. Check which agents are online "
            + "and why sessions are waiting."
    }
}
