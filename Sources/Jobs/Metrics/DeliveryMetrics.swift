import Routing

/// The results and durations of the delivery queue's attempts, by destination.
package struct DeliveryMetrics {
    private struct Attempts {
        var delivered = 0
        var failed = 0
        var skipped = 0
        var seconds = Histogram(bounds: Histogram.remoteBounds)
    }

    /// The label of outgoing webhooks, which also have counters of their own.
    package static let hooks = "hook"
    /// The label of conversions, which can be skipped.
    package static let conversions = "conversion"
    /// The label of push notifications, which can be skipped.
    package static let push = "push"
    /// The label of translation requests, which are skipped while a service is busy or paused.
    private static let translation = "translation"
    private var destinations = [translation: Attempts()]

    package enum Result {
        case delivered, failed, skipped
    }

    /// Starts a destination's series at zero, because `rate` misses a series' first increase.
    package mutating func add(destination: String) {
        destinations[destination] = destinations[destination] ?? Attempts()
    }

    package mutating func count(_ report: AttemptReport, destination: String) {
        let result: Result =
            report.result == .delivered ? .delivered : report.isSkipped ? .skipped : .failed
        count(result, milliseconds: report.milliseconds.map(Int64.init), destination: destination)
    }

    package mutating func countTranslation(_ result: Result, milliseconds: Int64?) {
        count(result, milliseconds: milliseconds, destination: Self.translation)
    }

    private mutating func count(_ result: Result, milliseconds: Int64?, destination: String) {
        var attempts = destinations[destination] ?? Attempts()
        switch result {
        case .delivered: attempts.delivered += 1
        case .failed: attempts.failed += 1
        case .skipped: attempts.skipped += 1
        }
        if let milliseconds { attempts.seconds.observe(Double(milliseconds) / 1000) }
        destinations[destination] = attempts
    }

    func write(to out: inout MetricsWriter) {
        let sorted = destinations.sorted { $0.key < $1.key }
        var counts: [(MetricsWriter.Labels, Int)] = []
        for (label, attempts) in sorted {
            counts.append((["destination": label, "result": "delivered"], attempts.delivered))
            counts.append((["destination": label, "result": "failed"], attempts.failed))
            if [Self.conversions, Self.push, Self.translation].contains(label) {
                counts.append((["destination": label, "result": "skipped"], attempts.skipped))
            }
        }
        out.counter(
            "roundhouse_delivery_attempts_total", series: counts,
            help: "Attempts to deliver to outside services, by destination and result.")
        out.histogram(
            "roundhouse_delivery_seconds", series: sorted.map { (["destination": $0], $1.seconds) },
            help: "Duration of attempts to deliver to outside services, including connecting.")
        let hooks = destinations[Self.hooks] ?? Attempts()
        out.counter(
            "roundhouse_hook_deliveries_total", hooks.delivered,
            help: "Events delivered to outgoing webhooks.")
        out.counter(
            "roundhouse_hook_tries_failed_total", hooks.failed,
            help: "Failed delivery attempts to outgoing webhooks.")
    }
}
