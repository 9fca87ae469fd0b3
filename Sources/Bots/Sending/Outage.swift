/// One bot's way back to sending after a call that Telegram did not answer.
///
/// A message with an unknown outcome is never repeated automatically, so messages must not serve as
/// probes. Nothing is sent until a probe succeeds, and then one message goes alone. Its response
/// ends the outage. All times are the loop's, in nanoseconds.
struct Outage {
    enum Limits {
        /// Between the starts of two probes, for each probe that is still open and at least once.
        static let probeInterval: Int64 = 1_000_000_000
        /// The longest such pause. Probes overlap, so that one which hangs does not delay the end.
        static let longestProbeInterval: Int64 = 3_000_000_000
        /// Open probes: enough for those of a timeout of 30 seconds.
        static let openProbes = 12
        /// The pause after a message in doubt. It doubles while probes succeed and messages do not.
        static let firstPause: Int64 = 1_000_000_000
        static let longestPause: Int64 = 60_000_000_000
        /// How long a message that goes alone holds up the others. An upload may take minutes.
        static let trial: Int64 = 45_000_000_000
        static let uploadTrial: Int64 = 3_000_000_000
        /// A call without any response for this long raises the suspicion of an outage.
        static let silence: Int64 = 2_000_000_000
        /// After this many calls without any response, further messages wait for one.
        static let silentCalls = 10
    }
    enum Step: Equatable {
        /// One message may go; the caller then calls `beganTrial`.
        case send
        /// The caller must probe the data centre, and then call `probed`.
        case probe
        case wait(Int64)
    }

    /// When a message or a probe last failed. A probe that began before proves nothing.
    private var failedAt: Int64
    private var isAnswering = false
    private var notBefore: Int64
    private var lostTrials: Int64 = 0
    private var trialEnd: Int64?
    private var probedAt: Int64
    private var openProbes = 0
    /// Whether nothing has failed yet. Any response then ends the outage.
    private(set) var isOnlySuspected = false

    init(now: Int64) { (failedAt, probedAt, notBefore) = (now, now, now + Limits.firstPause) }

    init(silentSince start: Int64) {
        self.init(now: start)
        isOnlySuspected = true
    }

    /// What the bot may do for its queued messages.
    mutating func next(now: Int64) -> Step {
        if let trialEnd, now < trialEnd { return .wait(trialEnd - now) }
        if isAnswering, now >= notBefore { return .send }
        let interval = Limits.probeInterval * Int64(max(1, openProbes))
        let due = probedAt + min(interval, Limits.longestProbeInterval)
        guard now >= due else { return .wait(due - now) }
        guard openProbes < Limits.openProbes else { return .wait(Limits.probeInterval) }
        probedAt = now
        openProbes += 1
        return .probe
    }

    mutating func probed(isUp: Bool, began: Int64) {
        openProbes = max(0, openProbes - 1)
        guard began >= failedAt else { return }
        isAnswering = isUp
        // The probes show this outage, so they will also show its end.
        if !isUp { (failedAt, notBefore, lostTrials, isOnlySuspected) = (began, began, 0, false) }
    }

    mutating func beganTrial(isUpload: Bool, now: Int64) {
        trialEnd = now + (isUpload ? Limits.uploadTrial : Limits.trial)
    }

    /// The message that went alone showed nothing, so another one may go.
    mutating func endedTrial() { trialEnd = nil }

    /// The message that went alone got no response.
    mutating func failedTrial(mayHaveArrived: Bool, now: Int64) {
        if mayHaveArrived { lostTrials += 1 }
        (failedAt, probedAt, isAnswering, trialEnd) = (now, now, false, nil)
        notBefore = now + min(Limits.firstPause << min(lostTrials, 6), Limits.longestPause)
    }
}
