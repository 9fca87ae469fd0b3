import Routing
import Telegram
import Wire

/// Concludes from successive results of `getWebhookInfo` why a bot's updates do not arrive.
struct WebhookJudge {
    /// In milliseconds.
    enum Limits {
        /// A delivery error is current for this long. It exceeds Telegram's pause between retries.
        static let error: Int64 = 180_000
        /// Nothing is wrong while an update has arrived within this time.
        static let quiet: Int64 = 10_000
        /// An update that arrives this long after a URL was first seen came through that URL.
        static let transit: Int64 = 5_000
    }

    /// What the cluster knows of the bot.
    struct Evidence {
        var owner: WebhookOwner
        /// The URL that was last registered through the cluster.
        var recordedURL: Text?
        var lastUpdate: LogTime?
        var now: LogTime
        /// Whether Telegram has reported a delivery error lately.
        var hasRecentError: Bool
    }

    /// Whether the cluster is known to have had the bot's webhook.
    var hadWebhook = false
    /// Whether the bot is known to have had another URL before the present one.
    var isReplaced = false
    /// The present URL, and when it was first seen.
    private(set) var latest: (url: Text, since: LogTime)?

    /// Nil if updates arrive, or if the bot was never connected.
    mutating func judge(_ info: WebhookInfo, _ evidence: Evidence) -> BotProblem.Cause? {
        let since = latest.flatMap { $0.url == info.url ? $0.since : nil } ?? evidence.now
        if let before = latest?.url, !before.isEmpty, before != info.url { isReplaced = true }
        latest = (info.url, since)
        func hasUpdate(after time: LogTime, plus milliseconds: Int64) -> Bool {
            evidence.lastUpdate.map { time.adding(milliseconds: milliseconds) < $0 } ?? false
        }
        // A proxy may forward any URL to this cluster.
        let leadsHere =
            info.url == evidence.recordedURL || hasUpdate(after: since, plus: Limits.transit)
        let isOwn =
            switch evidence.owner {
            case .nobody: false
            case .cluster: true
            // This cluster's load balancer, or another cluster, such as a staging copy.
            case .unknown: leadsHere || (evidence.recordedURL == nil && !isReplaced)
            case .otherProgram: leadsHere
            }
        hadWebhook = hadWebhook || isOwn || evidence.recordedURL != nil
        if hasUpdate(after: evidence.now, plus: -Limits.quiet) { return nil }
        if isOwn {
            return info.pendingUpdates > 0 && evidence.hasRecentError ? .updatesFailing : nil
        }
        let hasReceived = evidence.lastUpdate != nil
        if info.url.isEmpty {
            return hadWebhook || (hasReceived && info.pendingUpdates > 0) ? .noWebhook : nil
        }
        return hadWebhook || hasReceived ? .otherWebhook : nil
    }
}
