/// How many messages a second, and how many at once after a pause.
struct Rate {
    var perSecond: Double
    var burst: Double
}

/// A bucket of tokens that fills at a rate; the seconds are the machine's, because whoever is told
/// to wait waits in these.
struct RateBucket {
    private var level: Double
    private var filledAt: Double

    /// A full bucket.
    init(_ rate: Rate, now: Double) {
        level = rate.burst
        filledAt = now
    }

    /// The seconds until a token may be taken; 0 when there is one now.
    mutating func wait(_ rate: Rate, now: Double) -> Double {
        guard rate.perSecond > 0 else { return 0 }
        level = min(rate.burst, level + (now - filledAt) * rate.perSecond)
        filledAt = now
        return level >= 1 ? 0 : (1 - level) / rate.perSecond
    }

    /// Takes a token that `wait` found.
    mutating func take() { level -= 1 }
}

/// Telegram's limit of 20 messages to one group in any minute, in the machine's seconds.
struct GroupSendLimit {
    static let messages = 20
    static let seconds = 60.0

    /// When each of the latest messages stops counting, earliest first.
    private var expiries: [Double] = []

    /// The seconds until this many more messages may be sent; 0 if they may be sent now.
    func wait(for count: Int, now: Double) -> Double {
        let excess = expiries.count + count - Self.messages
        return excess > 0 ? max(0, expiries[excess - 1] - now) : 0
    }

    mutating func take(_ count: Int, now: Double) {
        expiries += repeatElement(now + Self.seconds, count: count)
        expiries.removeFirst(max(0, expiries.count - Self.messages))
    }

    /// Refuses every message until this time.
    mutating func useUp(until time: Double) {
        expiries = Array(repeating: time, count: Self.messages)
    }
}

/// Long flood waits that a test has imposed, in the machine's seconds.
struct FloodWaits {
    private var botUntil = 0.0
    private var chatsUntil: [Int64: Double] = [:]

    /// Refuses messages to these chats until this time, or to every chat if `chats` is nil.
    mutating func impose(on chats: [Int64]?, until time: Double) {
        guard let chats else { return botUntil = time }
        for chat in chats { chatsUntil[chat] = time }
    }

    /// The seconds that a message to this chat must still wait; nil if it may be sent.
    func remaining(for chat: Int64?, now: Double) -> Int? {
        let wait = max(botUntil, chat.flatMap { chatsUntil[$0] } ?? 0) - now
        return wait > 0 ? Int(wait.rounded(.up)) : nil
    }
}
