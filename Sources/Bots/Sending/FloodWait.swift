import Routing

/// Finds out whether Telegram's rate limit concerns single chats or the whole bot, which a 429 does
/// not say. All times are the loop's, in nanoseconds.
///
/// Only a message to another chat can show that, so after two chats were refused in a row, each
/// further message is a trial. The first trials follow each other quickly, to get past a number of
/// limited chats, and later ones slowly, to spare a limited bot. A message that was tried before
/// uses up no trial, and has a slow pace of its own. One that Telegram accepts ends the suspicion.
struct FloodWait {
    enum Limits {
        /// The trials that need not wait for `pause`. Each unused pause restores one.
        static let quickTrials: Int64 = 30
        /// The time between two of those.
        static let gap: Int64 = 125_000_000
        /// How much lost time they make up for, so that a busy loop does not slow them down.
        static let catchUp: Int64 = 1_000_000_000
        /// The time between two later trials. A new reply waits for at most two.
        static let pause: Int64 = 2_000_000_000
        /// The time between two retries.
        static let retryPause: Int64 = 3_000_000_000
    }

    private var lastRefused: Chat?
    /// When the latest refusal ends. A limit of the whole bot cannot last longer.
    private var end = Int64.min
    /// When the next trial may begin; nil while the bot is not suspected.
    private var nextTrial: Int64?
    /// When the next trial would begin if all had kept `Limits.pause`; nil before the first.
    private var evenAt: Int64?
    /// Whether a refusal has followed a trial.
    private var isLimited = false
    private var nextRetry = Int64.min
    /// Whether the next trial is the newest message or the oldest, so that neither end starves.
    private(set) var triesNewest = true

    init() {}

    /// Continues a limit that an earlier leader has found, beginning with a trial.
    init(limitedUntil end: Int64) { (self.end, nextTrial, isLimited) = (end, .min, true) }

    /// No message may be chosen before this moment.
    var opensAt: Int64 { min(nextTrial ?? .min, end) }

    /// When the limit of the whole bot ends; nil if there is no evidence of one.
    func limitEnd(now: Int64) -> Int64? { isLimited && now < end ? end : nil }

    /// No message that was tried before may be chosen before this moment.
    var retriesOpenAt: Int64 { min(nextRetry, end) }

    /// Whether a limit may concern the whole bot, because no message was accepted since.
    func isInDoubt(now: Int64) -> Bool { now < end }

    mutating func chose(isRetry: Bool, now: Int64) {
        guard let due = nextTrial, now < end else { return }
        guard !isRetry else {
            (nextRetry, evenAt) = (now + Limits.retryPause, evenAt ?? now)
            return
        }
        triesNewest.toggle()
        let even = max(evenAt ?? now, now) + Limits.pause
        evenAt = even
        let quick = max(due, now - Limits.catchUp) + Limits.gap
        nextTrial = max(quick, even - (Limits.quickTrials - 1) * Limits.pause)
    }

    mutating func refused(_ chat: Chat, until: Int64, now: Int64) {
        if now >= end {
            self = FloodWait()
        } else if evenAt != nil {
            isLimited = true
        } else if chat != lastRefused, nextTrial == nil {
            nextTrial = now
        }
        (lastRefused, end) = (chat, until)
    }
}
