/// The output of a run. Counts outside `windows` cover the whole run, including the warm-up.
struct Results: Encodable {
    /// Percentiles in milliseconds; 0 without samples.
    struct Latency: Encodable {
        var p50: Double
        var p99: Double

        init(_ nanoseconds: [Int64]) {
            let sorted = nanoseconds.sorted()
            p50 = sorted.isEmpty ? 0 : Double(sorted[sorted.count / 2]) / 1e6
            p99 = sorted.isEmpty ? 0 : Double(sorted[sorted.count * 99 / 100]) / 1e6
        }
    }

    /// The steps that were scheduled in one period. A step that never finished counts as having
    /// lasted until the end of the run.
    struct Window: Encodable {
        var webhooks: Int
        /// Webhooks of which the agent's console had not been notified when the run ended.
        var unnotified: Int
        var offered: Int
        /// Replies delivered during the period, whenever they were scheduled.
        var delivered: Int
        var acknowledgement: Latency
        var notification: Latency
        /// The same for the manager whose median is the highest.
        var managerNotification: Latency
        var replyWait: Latency
        /// How late the generator's own timers fired.
        var lateness: Latency

        init(
            _ period: Range<Int64>, _ conversations: [Conversation],
            lateness timers: [(due: Int64, late: Int64)], end: Int64
        ) {
            let incoming = conversations.flatMap(\.rounds).filter { period.contains($0.due) }
            let replies = conversations.flatMap { $0.rounds.dropFirst() }
            let scheduled = replies.filter { period.contains($0.replyDue) }
            webhooks = incoming.count
            unnotified = incoming.count { $0.notified == nil }
            offered = scheduled.count
            delivered = replies.compactMap(\.delivered).count { period.contains($0) }
            acknowledgement = Latency(incoming.map { ($0.acknowledged ?? end) - $0.due })
            notification = Latency(incoming.map { ($0.notified ?? end) - $0.due })
            let managers = (incoming.first?.seenByManagers.indices ?? 0..<0).map { manager in
                Latency(incoming.map { ($0.seenByManagers[manager] ?? end) - $0.due })
            }
            managerNotification = managers.max { $0.p50 < $1.p50 } ?? Latency([])
            replyWait = Latency(scheduled.map { ($0.delivered ?? end) - $0.replyDue })
            lateness = Latency(timers.filter { period.contains($0.due) }.map(\.late))
        }
    }

    var windows: [Window]
    var completed: Int
    var welcomes: Int
    var duplicates: Int
    var outOfOrder: Int
    /// Responses of the Bot API with status 429.
    var throttled: Int
    var consoles: Int
    /// Consoles that stayed connected and were notified of a conversation.
    var served: Int
    var disconnected: Int
    var reloads: Int
    var frames: Int
    /// The time that it took to open the consoles.
    var openingSeconds: Double
    var errors: [String: Int]
    var broadcast: BroadcastTally

    init(
        windows: [Window], conversations: [Conversation], consoles: [Console], throttled: Int,
        openingSeconds: Double, errors: [String: Int], broadcast: BroadcastTally
    ) {
        (self.windows, self.throttled, self.errors) = (windows, throttled, errors)
        (self.openingSeconds, self.broadcast) = (openingSeconds, broadcast)
        completed = conversations.count { $0.isCompleted }
        welcomes = conversations.count { $0.rounds[0].delivered != nil }
        duplicates = conversations.reduce(0) { $0 + $1.duplicates }
        outOfOrder = conversations.reduce(0) { $0 + $1.outOfOrder }
        self.consoles = consoles.count
        served = consoles.count { $0.isConnected && $0.wasNotified }
        disconnected = consoles.count { !$0.isConnected }
        reloads = consoles.reduce(0) { $0 + $1.reloads }
        frames = consoles.reduce(0) { $0 + $1.frames }
    }
}
