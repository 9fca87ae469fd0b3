/// Pauses the requests to a service that keeps failing. Times are the loop's nanoseconds.
struct ServiceHealth {
    /// Consecutive failures before the first pause, which lasts one second and then doubles.
    static let toleratedFailures = 3
    static let maxPauseSeconds: Int64 = 30
    static let maxRetryAfterSeconds: Int64 = 60

    /// Requests that were in flight together count as one failure.
    private var failures = 0
    /// Advances with each counted failure. A request remembers the round in which it started.
    private(set) var round = 0
    private var pause: (until: Int64, cause: TranslationFailure)?

    /// Whether requests go one at a time until one succeeds.
    var isProbing: Bool { failures >= Self.toleratedFailures }

    /// The failure that stands in for a request during a pause.
    func refusal(at now: Int64) -> TranslationFailure? {
        pause.flatMap { now < $0.until ? $0.cause : nil }
    }

    /// Records a response. It says nothing new if a failure was counted since its request started.
    mutating func succeeded(startedIn started: Int) {
        if started == round || pause == nil { (failures, pause) = (0, nil) }
    }

    mutating func failed(
        _ failure: TranslationFailure, startedIn started: Int, retryAfter: Int64?, at now: Int64
    ) {
        var seconds = min(max(retryAfter ?? 0, 0), Self.maxRetryAfterSeconds)
        if started == round {
            round += 1
            failures += 1
            if isProbing {
                let doublings = min(failures - Self.toleratedFailures, 8)
                seconds = max(seconds, min(1 << doublings, Self.maxPauseSeconds))
            }
        }
        guard seconds > 0 else { return }
        pause = (max(now + seconds * 1_000_000_000, pause?.until ?? .min), failure)
    }
}
