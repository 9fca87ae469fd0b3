import Base
import Raft
import Routing

/// The counters and histograms of one process. Confined to the loop's thread.
package struct Metrics {
    /// When the process started, in Unix time.
    package let startMilliseconds = WallClock.now()
    /// Requests answered, by route and status.
    private var requests: [RequestKey: Int] = [:]
    /// The same for webhooks, by status: counted for each, so without a look-up.
    private var webhooks = [Int](repeating: 0, count: 600)
    /// How long webhooks took from the whole request to the answer.
    private var webhookSeconds = Histogram()
    /// Response times of the API.
    private var apiSeconds: [Operation: Histogram] = [:]
    /// Durations of log.db's transactions.
    package var logSyncSeconds = Histogram()
    package var botCalls = BotCallMetrics()
    package var deliveries = DeliveryMetrics()
    /// Times to assign.
    package private(set) var waits: [ProjectID: Histogram] = [:]
    /// Handovers from the bot to a person.
    package private(set) var handovers: [ProjectID: [HandoverCause: Int]] = [:]
    /// The last term in which this node knew the leader.
    private var leaderTerm: Term?
    /// How long an election left the node without a known leader.
    package var leaderlessSeconds = Histogram()
    /// What customers sent and the desk can't show.
    package var unsupported = UnsupportedKinds()
    /// By `Counter.rawValue`.
    private var counters = [Int](repeating: 0, count: Counter.allCases.count)

    /// What is counted, without labels.
    package enum Counter: Int, CaseIterable {
        case commandsApplied
        case updatesAccepted
        case updatesDuplicate
        case updatesRefused
        case updatesTooLarge
        case updatesTruncated
        case textsModerated
        case clicksAccepted
        case clicksForwarded
        case clicksWithoutDetail
        case spoolRowsLeftOut
        case leaderChanges
        case peerConnections
        case peerBytesSent
        case directoriesLost
        case messagesSent
        case messagesFailed
        case messagesRetried
        case broadcastMessagesSent
        case broadcastMessagesFailed
        case signInsRefused
        case consoleFramesSent
        case consolesDropped
        case badRows
        case writesWithoutRoom
        case writesHeld
        case webhooksMoved
        case webhookMovesFailed
        case botAPITransfers
        case callbacksAnswered
        case callbacksUnanswered

        /// The name that Prometheus sees.
        var name: String {
            switch self {
            case .commandsApplied: "roundhouse_commands_applied_total"
            case .updatesAccepted: "roundhouse_updates_accepted_total"
            case .updatesDuplicate: "roundhouse_updates_duplicate_total"
            case .updatesRefused: "roundhouse_updates_refused_total"
            case .updatesTooLarge: "roundhouse_updates_too_large_total"
            case .updatesTruncated: "roundhouse_updates_truncated_total"
            case .textsModerated: "roundhouse_texts_moderated_total"
            case .clicksAccepted: "roundhouse_clicks_accepted_total"
            case .clicksForwarded: "roundhouse_clicks_forwarded_total"
            case .clicksWithoutDetail: "roundhouse_clicks_without_detail_total"
            case .spoolRowsLeftOut: "roundhouse_spool_rows_left_out_total"
            case .leaderChanges: "roundhouse_leader_changes_total"
            case .peerConnections: "roundhouse_peer_connections_total"
            case .peerBytesSent: "roundhouse_peer_sent_bytes_total"
            case .directoriesLost: "roundhouse_peer_directories_lost_total"
            case .messagesSent: "roundhouse_messages_sent_total"
            case .messagesFailed: "roundhouse_messages_failed_total"
            case .messagesRetried: "roundhouse_messages_retried_total"
            case .broadcastMessagesSent: "roundhouse_broadcast_messages_sent_total"
            case .broadcastMessagesFailed: "roundhouse_broadcast_messages_failed_total"
            case .signInsRefused: "roundhouse_sign_ins_refused_total"
            case .consoleFramesSent: "roundhouse_console_frames_sent_total"
            case .consolesDropped: "roundhouse_consoles_dropped_total"
            case .badRows: "roundhouse_state_bad_rows_total"
            case .writesWithoutRoom: "roundhouse_disk_writes_without_room_total"
            case .writesHeld: "roundhouse_state_holds_total"
            case .webhooksMoved: "roundhouse_webhooks_moved_total"
            case .webhookMovesFailed: "roundhouse_webhook_moves_failed_total"
            case .botAPITransfers: "roundhouse_bot_api_leader_transfers_total"
            case .callbacksAnswered: "roundhouse_callbacks_answered_total"
            case .callbacksUnanswered: "roundhouse_callbacks_unanswered_total"
            }
        }

        var help: StaticString {
            switch self {
            case .commandsApplied:
                "Commands applied on this node, including those replayed at startup."
            case .updatesAccepted: "New Telegram updates that this node received and committed."
            case .updatesDuplicate: "Telegram updates that had been received before."
            case .updatesRefused: "Telegram updates refused for now, which Telegram will repeat."
            case .updatesTooLarge: "Telegram updates dropped as too large for the log."
            case .updatesTruncated: "Telegram updates with an oversized field."
            case .textsModerated: "Texts that matched a moderation rule."
            case .clicksAccepted: "Link clicks stored in this node's spool."
            case .clicksForwarded: "Link clicks replicated from the spool."
            case .clicksWithoutDetail: "Link clicks over the detail budget."
            case .spoolRowsLeftOut: "Corrupt rows of the click spool that were skipped."
            case .leaderChanges: "Elected leaders that this node saw after its first one."
            case .peerConnections: "Connections established with other nodes."
            case .peerBytesSent: "Replication bytes sent to other nodes."
            case .messagesSent: "Messages, edits and deletions that Telegram accepted."
            case .messagesFailed: "Delivery attempts that ended as failed or uncertain."
            case .messagesRetried: "Delivery attempts that will be repeated."
            case .broadcastMessagesSent: "Broadcast messages that Telegram accepted."
            case .broadcastMessagesFailed: "Broadcast messages that ended as failed or uncertain."
            case .signInsRefused: "Failed or rate-limited sign-ins."
            case .consoleFramesSent: "WebSocket messages pushed to consoles."
            case .consolesDropped: "Times that a slow console had to reload."
            case .badRows: "Detections of corrupt rows in state.db."
            case .writesWithoutRoom: "Writes that ran out of disk space."
            case .writesHeld: "Replication pauses caused by unwritten rows."
            case .webhooksMoved: "Telegram webhooks that failed over to another node."
            case .webhookMovesFailed: "Failed attempts to check or fail over a Telegram webhook."
            case .botAPITransfers: "Leadership transfers because the Bot API was unreachable."
            case .callbacksAnswered: "Button presses acknowledged to Telegram."
            case .directoriesLost: "Times that a voter returned with a new or outdated directory."
            case .callbacksUnanswered: "Button presses that could not be acknowledged to Telegram."
            }
        }
    }
    /// A route and the class of its answer.
    struct RequestKey: Hashable, Comparable {
        var route: String
        var status: Int
        static func < (a: RequestKey, b: RequestKey) -> Bool {
            (a.route, a.status) < (b.route, b.status)
        }
    }
    private struct Operation: Hashable {
        var route: String
        var method: String
    }

    package init() {}

    package subscript(counter: Counter) -> Int { counters[counter.rawValue] }

    package mutating func count(_ counter: Counter, by amount: Int = 1) {
        counters[counter.rawValue] += amount
    }
    package mutating func countRequest(route: String, status: Int, by amount: Int = 1) {
        requests[RequestKey(route: route, status: status), default: 0] += amount
    }

    /// Counts the answer to a webhook.
    package mutating func countWebhook(status: Int, seconds: Double) {
        webhooks[min(status, webhooks.count - 1)] += 1
        webhookSeconds.observe(seconds)
    }

    /// Counts the response to a request of the route table.
    package mutating func countResponse(
        method: String, route: String, status: Int, seconds: Double
    ) {
        countRequest(route: route, status: status)
        guard route.hasPrefix("/api/") else { return }
        apiSeconds[Operation(route: route, method: method), default: Histogram()].observe(seconds)
    }

    package mutating func countAssignment(in project: ProjectID, waitedMilliseconds: Int64) {
        waits[project, default: Histogram(bounds: Histogram.waitBounds)]
            .observe(Double(max(0, waitedMilliseconds)) / 1000)
    }

    package mutating func countHandover(in project: ProjectID, _ cause: HandoverCause) {
        handovers[project, default: [:]][cause, default: 0] += 1
    }

    /// This node knows the leader of a term.
    package mutating func sawLeader(in term: Term) {
        if let leaderTerm, leaderTerm != term { count(.leaderChanges) }
        leaderTerm = term
    }

    package func write(to out: inout MetricsWriter) {
        var requests = requests
        for (status, count) in webhooks.enumerated() where count > 0 {
            requests[RequestKey(route: "/telegram/*", status: status)] = count
        }
        let responses: [(MetricsWriter.Labels, Int)] = requests.sorted { $0.key < $1.key }.map {
            (["route": $0.route, "status": "\($0.status)"], $1)
        }
        out.counter(
            "roundhouse_requests_total", series: responses,
            help: "Responses of the public listener by route and HTTP status.")
        for counter in Counter.allCases {
            out.counter(counter.name, counters[counter.rawValue], help: counter.help)
        }
        unsupported.write(to: &out)
        botCalls.write(to: &out)
        deliveries.write(to: &out)
        let operations = apiSeconds.sorted {
            ($0.key.route, $0.key.method) < ($1.key.route, $1.key.method)
        }
        out.histogram(
            "roundhouse_api_seconds",
            series: operations.map { (["route": $0.route, "method": $0.method], $1) },
            help: "Time from a complete API request to the start of its response.")
        out.histogram(
            "roundhouse_webhook_seconds", webhookSeconds,
            help: "Time from a complete Telegram webhook request to its response.")
        out.histogram(
            "roundhouse_log_fsync_seconds", logSyncSeconds,
            help: "Time to write one batch to the Raft log and sync it to disk.")
        out.histogram(
            "roundhouse_leaderless_seconds", leaderlessSeconds,
            help: "Periods in which this node knew no leader, including the one at startup.")
    }
}
