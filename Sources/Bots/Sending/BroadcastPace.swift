/// The limits of one bot's broadcast, in addition to those of `SendingPace`.
///
/// A rejected message is never repeated. So at its start and after a rejection, a broadcast sends
/// one message at a time until Telegram has accepted one. All times are the loop's, in nanoseconds.
struct BroadcastPace {
    enum Limits {
        /// Concurrent calls. The bot's other connections stay free for replies.
        static let calls = 20
        /// The pause while the command that halts a broadcast is committed.
        static let haltPause: Int64 = 1_000_000_000
        /// Rejections in a row after which the message itself is taken to be at fault.
        static let rejections = 5
    }

    /// Calls that were chosen and have not ended.
    var calls = 0
    private var isCautious = true
    private var heldUntil = Int64.min
    private var rejections = 0

    /// Whether the next message may go. One that `uploads` its file goes alone.
    func admits(uploads: Bool, now: Int64) -> SendingPace.Answer {
        if heldUntil > now { return .wait(heldUntil - now) }
        return calls < (isCautious || uploads ? 1 : Limits.calls) ? .go : .waitForOthers
    }

    mutating func hold(until: Int64) { heldUntil = max(heldUntil, until) }

    /// Telegram accepted a message of the broadcast, or said that its customer is out of reach.
    mutating func succeeded() { (isCautious, rejections) = (false, 0) }

    /// Telegram rejected a message for another reason. Returns whether the broadcast must pause.
    mutating func rejected() -> Bool {
        isCautious = true
        rejections = (rejections + 1) % Limits.rejections
        return rejections == 0
    }
}
