/// The limits of one bot's broadcast, in addition to those of `SendingPace`.
///
/// A broadcast message with an unknown outcome is never repeated. So the broadcast stops at the
/// first sign of trouble, lets a probe find out when an outage is over, and then sends one message
/// at a time until Telegram has accepted one. All times are the loop's, in nanoseconds.
struct BroadcastPace {
    enum Limits {
        /// Concurrent calls. The bot's other connections stay free for replies.
        static let calls = 20
        /// The pause before the first probe, doubled by each failure.
        static let firstPause: Int64 = 1_000_000_000
        static let longestPause: Int64 = 60_000_000_000
        /// Rejections in a row after which the message itself is taken to be at fault.
        static let rejections = 5
    }
    enum Answer: Hashable {
        case go
        case wait(Int64)
        /// Not before a call or the probe has ended.
        case waitForOthers
        /// The caller must test the Bot API, and then call `probed`.
        case probe
    }
    private enum Phase { case cautious, flowing, down, probing }

    /// Calls that were chosen and have not ended.
    var calls = 0
    private var phase = Phase.cautious
    private var heldUntil = Int64.min
    private var failures: Int64 = 0
    private var rejections = 0

    /// Whether the next message may go. One that `uploads` its file goes alone.
    mutating func admits(uploads: Bool, now: Int64) -> Answer {
        if heldUntil > now { return .wait(heldUntil - now) }
        switch phase {
        case .cautious, .flowing:
            return calls < (phase == .cautious || uploads ? 1 : Limits.calls) ? .go : .waitForOthers
        case .down:
            phase = .probing
            return .probe
        case .probing: return .waitForOthers
        }
    }

    mutating func hold(until: Int64) { heldUntil = max(heldUntil, until) }

    /// Telegram accepted a message of the broadcast, or said that its customer is out of reach.
    mutating func succeeded() {
        rejections = 0
        if phase == .cautious { (phase, failures) = (.flowing, 0) }
    }

    /// Telegram rejected a message for another reason. Returns whether the broadcast must pause.
    mutating func rejected() -> Bool {
        if phase == .flowing { phase = .cautious }
        rejections = (rejections + 1) % Limits.rejections
        return rejections == 0
    }

    /// One of the bot's calls did not reach Telegram, or its outcome is unknown.
    mutating func lostContact(now: Int64) {
        if phase == .cautious || phase == .flowing { goDown(now: now) }
    }

    mutating func probed(isUp: Bool, now: Int64) {
        if isUp { phase = .cautious } else { goDown(now: now) }
    }

    private mutating func goDown(now: Int64) {
        phase = .down
        hold(until: now + min(Limits.firstPause << min(failures, 6), Limits.longestPause))
        failures += 1
    }
}
