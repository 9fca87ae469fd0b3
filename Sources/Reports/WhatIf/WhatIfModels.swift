import APIModels
import Base
import Routing

extension API {
    /// What is asked of a what-if.
    package struct WhatIfBody: Decodable {
        /// Rules and limits that are other than they were; absent ones stay.
        struct Changes: Decodable {
            var settings: SettingChanges
            var members: [MemberBody]?
            var agents: [AgentLimits]?

            init(from decoder: any Decoder) throws {
                let body = try decoder.container(keyedBy: FieldKey.self)
                settings = try SettingChanges(ProjectSettings.fields.filter(\.inWhatIf), in: body)
                members = try body.decodeIfPresent([MemberBody].self, forKey: "members")
                agents = try body.decodeIfPresent([AgentLimits].self, forKey: "agents")
            }
        }
        /// Limits of one member over all projects; 0: none.
        struct AgentLimits: Decodable {
            var agent: String
            var openLimit: Int?
            var newPerMinute: Int?
        }
        var from: String
        var to: String?
        var changes: Changes?

        /// The stretch, up to now at the latest.
        package func span(now: LogTime) throws(Problem) -> Range<LogTime> {
            let start = try moment(from, "from")
            var end = now
            if let to { end = min(try moment(to, "to"), now) }
            guard start < end else {
                throw .invalidField(
                    "from", .order, "must be in the past and earlier than the field to.")
            }
            return start..<end
        }

        private func moment(_ text: String, _ field: String) throws(Problem) -> LogTime {
            guard let milliseconds = RFC3339.milliseconds(text) else {
                throw .invalidField(field, .format, "must be a time such as 2026-12-31T00:00:00Z.")
            }
            return LogTime(milliseconds: milliseconds)
        }

        /// The changes for a project, checked as those of its settings are.
        package func changes(for project: Project) throws(Problem) -> RuleChanges {
            guard let changes else { return RuleChanges() }
            return try within("changes", Self.checked(changes, for: project))
        }

        private static func checked(
            _ changes: Changes, for project: Project
        ) throws(Problem) -> RuleChanges {
            var asked = RuleChanges()
            var settings = project.settings
            try changes.settings.apply(to: &settings)
            if !changes.settings.isEmpty {
                // The values were checked above, so they cannot fail again.
                asked.settings = { [values = changes.settings] in try? values.apply(to: &$0) }
            }
            asked.members = try within("members", changes.members?.members(before: project))
            try checkCount(changes.agents, "agents", most: maxMembers)
            asked.agents = try checkEach(of: changes.agents ?? [], "agents") {
                limits throws(Problem) in
                guard let id = Int64(limits.agent), project.member(AgentID(id)) != nil else {
                    throw .invalidField(
                        "agents", .reference, "must list only members of the project.")
                }
                return .init(
                    agent: AgentID(id),
                    openLimit: try checkedLimit(limits.openLimit, "openLimit"),
                    newPerMinute: try checkedRate(limits.newPerMinute))
            }
            return asked
        }
    }

    /// What a stretch of the log would have looked like.
    package struct WhatIfView: Encodable {
        struct Share: Encodable {
            var agent: Named
            var assigned: Int
        }
        struct Figures: Encodable {
            var assigned: Int
            var handedOn: Int
            @Null var medianWaitSeconds: Double?
            @Null var p95WaitSeconds: Double?
            @Null var longestWaitSeconds: Double?
            var unassignedSeconds: Double
            var waiting: Int
            var agents: [Share]
        }
        struct Difference: Encodable {
            var session: String
            var asItWas: [Named]
            var asAsked: [Named]
        }
        struct Journal: Encodable {
            @Null var since: String?
            var index: String
            var entries: Int
        }
        struct Record: Encodable {
            var compared: Int
            var different: Int
        }
        var index: String
        var from: String
        var to: String
        var asItWas: Figures
        var asAsked: Figures
        /// Sessions that came to other agents.
        var changed: Int
        var differences: [Difference]
        /// What people did for which there was no place.
        var notRepeated: Int
        /// What was done with sessions older than the journal knows.
        var unknown: Int
        var record: Record
        var journal: Journal
    }
}

extension API.WhatIfView.Figures {
    init(_ figures: WhatIf.Figures, named: (AgentID) -> API.Named) {
        func seconds(_ milliseconds: Int64) -> Double { Double(milliseconds) / 1000 }
        assigned = figures.assigned
        handedOn = figures.handedOn
        medianWaitSeconds = figures.medianWaitMilliseconds.map(seconds)
        p95WaitSeconds = figures.p95WaitMilliseconds.map(seconds)
        longestWaitSeconds = figures.longestWaitMilliseconds.map(seconds)
        unassignedSeconds = seconds(figures.unassignedMilliseconds)
        waiting = figures.waiting
        agents = figures.perAgent.map { .init(agent: named($0.agent), assigned: $0.assigned) }
    }
}

extension API.WhatIfView {
    package init(
        _ result: WhatIfRun.Result, _ span: Range<LogTime>, index: String, zone: Zone,
        named: (AgentID) -> API.Named
    ) {
        let report = result.report
        self.index = index
        from = span.lowerBound.text(in: zone)
        to = span.upperBound.text(in: zone)
        asItWas = Figures(report.asItWas, named: named)
        asAsked = Figures(report.asAsked, named: named)
        changed = report.changed
        differences = report.differences.map {
            .init(
                session: "\($0.session)", asItWas: $0.asItWas.map(named),
                asAsked: $0.asAsked.map(named))
        }
        notRepeated = report.notRepeated
        unknown = report.unknown
        record = .init(compared: result.compared, different: result.unlikeRecord)
        journal = .init(
            since: result.coverage.since?.text(in: zone), index: "\(result.coverage.index)",
            entries: result.entries)
    }
}
