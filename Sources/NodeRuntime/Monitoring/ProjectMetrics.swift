import Bots
import Jobs
import Routing
import Wire

/// The metrics that have a `project` label.
struct ProjectMetrics {
    /// The oldest projects get their own series. All further ones are combined as `other`.
    static let maxLabelled = 200

    /// One project, or all those beyond `maxLabelled`.
    private struct Group {
        var labels: MetricsWriter.Labels
        var members: ArraySlice<ProjectLoad>
    }

    private var groups: [Group]
    private let time: LogTime

    init(_ loads: [ProjectLoad], at time: LogTime) {
        var groups = loads.indices.prefix(Self.maxLabelled).map { index in
            Group(
                labels: ["project": "\(loads[index].project)", "bot": loads[index].bot.string],
                members: loads[index...index])
        }
        if loads.count > Self.maxLabelled {
            groups.append(Group(labels: ["project": "other"], members: loads[Self.maxLabelled...]))
        }
        self.groups = groups
        self.time = time
    }

    /// The gauges of the replicated state, which every node reports.
    func writeState(to out: inout MetricsWriter) {
        out.gauge(
            "roundhouse_project_sessions_waiting", series: sum(\.waitingSessions),
            help: "Sessions in the project's queue.")
        out.gauge(
            "roundhouse_project_oldest_waiting_seconds", series: age(\.waitingSince),
            help: "Wait of the first session in the project's queue; 0 if it is empty.")
        out.gauge(
            "roundhouse_project_sessions_assigned", series: sum(\.assignedSessions),
            help: "Open sessions that have an agent.")
        out.gauge(
            "roundhouse_project_sessions_unanswered", series: sum(\.unanswered.count),
            help: "Open sessions whose customer waits for an answer, queued or assigned.")
        out.gauge(
            "roundhouse_project_oldest_unanswered_seconds", series: age(\.unanswered.since),
            help: "Age of the oldest unanswered message; 0 if there is none.")
        out.gauge(
            "roundhouse_project_sessions_snoozed", series: sum(\.snoozedSessions),
            help: "Assigned sessions that are snoozed, and so take up no capacity.")
        out.gauge(
            "roundhouse_project_agents_online", series: sum(\.agentsOnline),
            help: "Members who may reply and are online, including those at capacity.")
        out.gauge(
            "roundhouse_project_open",
            series: groups.map { ($0.labels, Self.isOpen($0) ? 1 : 0) },
            help: "0 outside the project's business hours, otherwise 1.")
        out.gauge(
            "roundhouse_project_outbox_messages", series: sum(\.outboxMessages),
            help: "Messages to customers that are queued or being sent.")
        out.gauge(
            "roundhouse_project_outbox_oldest_seconds", series: age(\.outboxSince),
            help: "Age of the oldest message that is queued or being sent; 0 if there is none.")
        out.gauge(
            "roundhouse_project_hooks_failing", series: sum(\.failingHooks),
            help: "Enabled outgoing webhooks with queued events whose last delivery failed.")
        out.gauge(
            "roundhouse_project_conversions_failing", series: sum(\.failingDestinations),
            help: "Enabled conversion destinations with queued events whose last delivery failed.")
        out.gauge(
            "roundhouse_project_polling_failing", series: sum { $0.isPollingFailing ? 1 : 0 },
            help: "1 if the project uses long polling and getUpdates fails.")
    }

    /// What only the leader reports.
    func writeLeader(
        bots: [ProjectID: BotWatch.Status], waits: [ProjectID: Histogram],
        to out: inout MetricsWriter
    ) {
        func total(_ value: (BotWatch.Status) -> Int64) -> [(MetricsWriter.Labels, Int64)] {
            groups.compactMap { group in
                let values = group.members.compactMap { bots[$0.project] }.map(value)
                return values.isEmpty ? nil : (group.labels, values.reduce(0, +))
            }
        }
        out.gauge(
            "roundhouse_project_updates_pending", series: total(\.pendingUpdates),
            help: "Updates that wait at Telegram. Only on the leader.")
        out.gauge(
            "roundhouse_project_webhook_failing", series: total { $0.isWebhookFailing ? 1 : 0 },
            help:
                "1 if the webhook is missing, fails or is replaced by polling. Only on the leader.")
        out.gauge(
            "roundhouse_project_token_rejected", series: total { $0.isTokenRejected ? 1 : 0 },
            help: "1 if the bot token is rejected or cannot be decrypted. Only on the leader.")
        let histograms = groups.map { group in
            var total = Histogram(bounds: Histogram.waitBounds)
            for member in group.members {
                if let histogram = waits[member.project] { total.add(histogram) }
            }
            return (group.labels, total)
        }
        out.histogram(
            "roundhouse_project_time_to_assign_seconds", series: histograms,
            help: "Time in the queue before each assignment that this node applied as leader.")
    }

    /// A queue outside business hours must not raise an alert for the whole group.
    private static func isOpen(_ group: Group) -> Bool {
        group.members.contains(where: \.isOpen)
            && group.members.allSatisfy { $0.isOpen || $0.waitingSessions == 0 }
    }

    /// The same labels, for only some of the projects.
    func restricted(to isIncluded: (ProjectLoad) -> Bool) -> ProjectMetrics {
        var result = self
        result.groups = groups.filter { $0.members.contains(where: isIncluded) }
        return result
    }

    func sum(_ value: (ProjectLoad) -> Int) -> [(MetricsWriter.Labels, Int)] {
        groups.map { group in (group.labels, group.members.reduce(0) { $0 + value($1) }) }
    }

    func age(_ since: (ProjectLoad) -> LogTime?) -> [(MetricsWriter.Labels, Double)] {
        groups.map { group in
            let oldest = group.members.compactMap(since).min() ?? time
            return (group.labels, Double(max(0, time.milliseconds - oldest.milliseconds)) / 1000)
        }
    }
}
