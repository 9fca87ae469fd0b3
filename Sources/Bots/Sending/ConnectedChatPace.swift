import Routing

/// Telegram's rate limits for a group, which all its topics share, and the pauses that Telegram
/// asks of a group or a Business account. They apply on top of `SendingPace`. All times are the
/// loop's, in nanoseconds.
struct ConnectedChatPace {
    /// The rates of a group (core.telegram.org/bots/faq).
    enum Limits {
        /// Messages in one `span`.
        static let messages = 20
        /// A minute, with a margin for the time from choosing a message to its arrival.
        static let span: Int64 = 62_000_000_000
        /// From one call to the next.
        static let gap: Int64 = 1_050_000_000
        /// Chats that are remembered; beyond, those without a pause or a recent message go.
        static let chats = 1_000
    }

    private struct Usage {
        /// One for each of the latest messages, oldest first, `Limits.messages` at most.
        var places: [(call: OutboxID, expiry: Int64)] = []
        var heldUntil = Int64.min
    }
    private var chats: [ConnectedChatID: Usage] = [:]
    private var sweepAt = Limits.chats

    /// How long a call with `size` messages has to wait; nil if it does not.
    func pause(of chat: ConnectedChatID, size: Int, now: Int64) -> Int64? {
        guard let usage = chats[chat] else { return nil }
        var free = usage.heldUntil
        if let last = usage.places.last { free = max(free, last.expiry - Limits.span + Limits.gap) }
        let missing = min(usage.places.count + size - Limits.messages, usage.places.count)
        if missing > 0 { free = max(free, usage.places[missing - 1].expiry) }
        return free > now ? free - now : nil
    }

    /// Counts a call that was chosen for a group.
    mutating func take(_ call: OutboxID, size: Int, in group: ConnectedChatID, now: Int64) {
        sweep(now: now)
        var usage = chats[group] ?? Usage()
        usage.places += Array(repeating: (call, now + Limits.span), count: size)
        usage.places = usage.places.suffix(Limits.messages)
        chats[group] = usage
    }

    /// A chosen call is being made, so its places count from now.
    mutating func called(_ call: OutboxID, in chat: ConnectedChatID, now: Int64) {
        guard let last = chats[chat]?.places.indices.last, chats[chat]?.places[last].call == call
        else { return }
        chats[chat]?.places[last].expiry = now + Limits.span
    }

    /// A chosen call was not made.
    mutating func giveBack(_ call: OutboxID, in chat: ConnectedChatID) {
        guard let last = chats[chat]?.places.last(where: { $0.call == call }) else { return }
        chats[chat]?.places.removeAll { $0 == last }
    }

    /// Nothing goes to the chat before this moment.
    mutating func hold(_ chat: ConnectedChatID, until: Int64, now: Int64) {
        sweep(now: now)
        let held = chats[chat]?.heldUntil ?? .min
        chats[chat, default: Usage()].heldUntil = max(held, until)
    }

    private mutating func sweep(now: Int64) {
        guard chats.count >= sweepAt else { return }
        chats = chats.filter { max($0.value.heldUntil, $0.value.places.last?.expiry ?? .min) > now }
        sweepAt = max(Limits.chats, 2 * chats.count)
    }
}
