import Routing

/// Finds out whether Telegram's rate limit concerns single chats or the whole bot, which a 429 does
/// not say. All times are the loop's, in nanoseconds.
///
/// After two chats were refused in a row, one message to another chat goes alone. If that is
/// refused too, the bot is held. Those three chats may still be the only limited ones, so further
/// chats are tried with growing pauses. A message that Telegram accepts ends the suspicion.
struct FloodWait {
    enum Limits {
        /// How long a message that goes alone holds up the others if its response shows nothing.
        static let trial: Int64 = 2_000_000_000
        /// The pause after the first refused trial. Each further one adds as much.
        static let pauseStep: Int64 = 2_000_000_000
        static let longestPause: Int64 = 30_000_000_000
    }

    private var lastRefused: Chat?
    /// When the latest refusal ends. A limit of the whole bot cannot last longer.
    private var end = Int64.min
    /// When the next trial may begin; nil while the bot is not suspected.
    private var nextTrial: Int64?
    private var trial: Chat?
    private var refusedTrials: Int64 = 0

    init() {}

    /// Continues a limit that an earlier leader has found, beginning with a trial.
    init(limitedUntil end: Int64) { (self.end, nextTrial, refusedTrials) = (end, .min, 1) }

    /// No message may be chosen before this moment.
    var opensAt: Int64 { min(nextTrial ?? .min, end) }

    /// When the limit of the whole bot ends; nil if there is no evidence of one.
    func limitEnd(now: Int64) -> Int64? { refusedTrials > 0 && now < end ? end : nil }

    mutating func chose(_ chat: Chat, now: Int64) {
        guard nextTrial != nil, now < end else { return }
        (trial, nextTrial) = (chat, now + Limits.trial)
    }

    mutating func refused(_ chat: Chat, until: Int64, now: Int64) {
        if now >= end {
            self = FloodWait()
        } else if chat == trial {
            (trial, refusedTrials) = (nil, refusedTrials + 1)
            nextTrial = now + min(Limits.pauseStep * refusedTrials, Limits.longestPause)
        } else if chat != lastRefused, nextTrial == nil {
            nextTrial = now
        }
        (lastRefused, end) = (chat, until)
    }
}
