import Routing

/// When the sender may call: Telegram's rates, and the pauses that it asks for.
///
/// Telegram takes about 30 messages a second of a bot and one a second for a chat
/// (core.telegram.org/bots/faq). What counts is when calls arrive there, and what is given to the
/// cluster to be committed now is called a little later, and later still when all connections are
/// busy; so a place is taken when a message is chosen and held until `Limits.span` after its call.
///
/// A bot has `Limits.calls` places: calls that arrive within a second were begun within 1.2 s,
/// unless the network delays one 0.2 s longer than another. A response shows that its call was
/// delayed by no more than its round trip exceeds the fastest one, which frees the place earlier.
/// So a bot sends almost 28 a second over a steady connection, and 24 over an unsteady one. An
/// upload can arrive at any time while it runs, so it holds its place until a span after its end.
/// Messages are also spread evenly, so that few are in doubt when the leader fails. A chat's second
/// counts from its last call.
///
/// A 429 holds its chat in the replicated outbox, so also under the next leader. `FloodWait`
/// decides whether it holds the whole bot.
struct SendingPace {
    /// Telegram's rates, with room for what calls meet on their way.
    enum Limits {
        /// The places of one bot.
        static let calls = 30
        /// The longest that a call holds its place, in nanoseconds.
        static let span: Int64 = 1_200_000_000
        /// The same for a call that was as fast as any other.
        static let shortestSpan: Int64 = 1_020_000_000
        /// Each response raises the fastest round trip by this many nanoseconds, so that it follows
        /// a route that has become slower.
        static let roundTripDrift: Int64 = 50_000
        /// The least average time between two chosen messages of a busy bot, in nanoseconds.
        static let shortestInterval: Int64 = 36_000_000
        /// Messages of one bot that are chosen at once after a pause.
        static let burst: Int64 = 5
        /// The same for messages that yield. One would lose the time by which a timer is late.
        static let yieldingBurst: Int64 = 2
        /// Messages of one bot that wait for their commit or for a new connection.
        static let chosen = 15
        /// From one call for a chat to the next, in nanoseconds.
        static let chatPause: Int64 = 1_000_000_000
        /// A new office waits this long, in nanoseconds: the last one's calls are not known to it.
        static let officePause: Int64 = 1_000_000_000
        /// Chats that are remembered; beyond, those whose pause is over are forgotten.
        static let chats = 10_000
    }
    /// What a message may do.
    enum Answer: Hashable {
        /// It goes; its place is taken.
        case go
        /// Not before so many nanoseconds have passed.
        case wait(Int64)
        /// Not before a call that was chosen is made or given up.
        case waitForOthers
    }

    private struct Call {
        let user: TelegramID
        let madeAt: Int64
        /// When its place becomes free.
        var expiry: Int64
    }
    private struct Bot {
        /// The latest calls, ascending by expiry, `Limits.calls` at most.
        var calls: [Call] = []
        /// The fastest recent round trip, in nanoseconds.
        var fastest = Limits.span
        /// A moving average of how long calls hold their places.
        var span = Limits.span
        /// The time between two chosen messages that spreads the places evenly.
        var interval: Int64 { max(Limits.shortestInterval, span / Int64(Limits.calls)) }
        /// How many were chosen and are not made yet.
        var chosen = 0
        /// The chat of each upload that was chosen and has not ended.
        var uploads: [Chat] = []
        /// When the next message would be chosen if all kept `interval`.
        var evenAt: Int64 = 0
        /// Nothing goes before this moment.
        var heldUntil = Int64.min
        var floodWait = FloodWait()
    }
    private var bots: [ProjectID: Bot] = [:]
    private var freeAt: [Chat: Int64] = [:]
    /// The size of `freeAt` at which expired pauses are removed.
    private var sweepAt = Limits.chats
    private var opensAt = Int64.min

    /// A new office began: nothing is known of the calls before it. All times are the loop's, in
    /// nanoseconds.
    mutating func beganOffice(now: Int64) { opensAt = now + Limits.officePause }

    /// Whether a bot has a place for a message; takes none. A message that yields leaves the last
    /// place and most of the burst to other messages.
    func admits(_ project: ProjectID, yields: Bool = false, now: Int64) -> Answer {
        let bot = bots[project] ?? Bot()
        let burst = yields ? Limits.yieldingBurst : Limits.burst
        let spread = bot.evenAt - (burst - 1) * bot.interval
        let free = max(opensAt, bot.heldUntil, bot.floodWait.opensAt, spread)
        if free > now { return .wait(free - now) }
        let places = Limits.calls - bot.chosen - bot.uploads.count - (yields ? 1 : 0)
        guard bot.chosen < Limits.chosen, places > 0 else { return .waitForOthers }
        guard bot.calls.count >= places else { return .go }
        let expiry = bot.calls[bot.calls.count - places].expiry
        return expiry > now ? .wait(expiry - now) : .go
    }

    /// How long a chat still has to wait, in nanoseconds; nil if it doesn't.
    func pause(of chat: Chat, now: Int64) -> Int64? {
        freeAt[chat].flatMap { $0 > now ? $0 - now : nil }
    }

    /// The same for a message that was tried before, while its bot may be limited as a whole.
    func retryPause(_ chat: Chat, now: Int64) -> Int64? {
        let due = floodWait(of: chat.project).retriesOpenAt
        return due > now ? due - now : nil
    }

    /// What is known about the rate limit of a bot.
    func floodWait(of project: ProjectID) -> FloodWait { bots[project]?.floodWait ?? FloodWait() }

    /// How many uploads of a bot were chosen and have not ended.
    func uploads(of project: ProjectID) -> Int { bots[project]?.uploads.count ?? 0 }

    /// Counts an upload until `ended`.
    mutating func beganUpload(_ chat: Chat) {
        bots[chat.project, default: Bot()].uploads.append(chat)
    }

    /// Pauses a bot.
    mutating func hold(_ project: ProjectID, until: Int64) {
        let held = bots[project]?.heldUntil ?? .min
        bots[project, default: Bot()].heldUntil = max(held, until)
    }

    /// Asks for a message's place. Each `go` is followed by one `called` or `gaveUp`, or by `ended`
    /// for an upload.
    mutating func choose(
        _ chat: Chat, isUpload: Bool = false, isRetry: Bool = false, now: Int64
    ) -> Answer {
        let answer = admits(chat.project, now: now)
        if let pause = pause(of: chat, now: now) ?? (isRetry ? retryPause(chat, now: now) : nil) {
            guard case .wait(let botPause) = answer else { return .wait(pause) }
            return .wait(max(pause, botPause))
        }
        guard answer == .go else { return answer }
        let bot = bots[chat.project] ?? Bot()
        bots[chat.project, default: Bot()].evenAt = max(bot.evenAt, now) + bot.interval
        bots[chat.project]!.floodWait.chose(isRetry: isRetry, now: now)
        if isUpload { beganUpload(chat) } else { bots[chat.project]!.chosen += 1 }
        return .go
    }

    /// A chosen message's call is made: it is about to be written to a connection.
    mutating func called(_ chat: Chat, now: Int64) {
        leavePlace(chat)
        count(chat, now: now)
    }

    private mutating func count(_ chat: Chat, now: Int64) {
        let call = Call(user: chat.user, madeAt: now, expiry: now + Limits.span)
        bots[chat.project, default: Bot()].calls.append(call)
        if bots[chat.project]!.calls.count > Limits.calls {
            bots[chat.project]!.calls.removeFirst()
        }
        if freeAt.count >= sweepAt {
            freeAt = freeAt.filter { $0.value > now }
            sweepAt = max(Limits.chats, 2 * freeAt.count)
        }
        freeAt[chat] = max(freeAt[chat] ?? .min, now + Limits.chatPause)
    }

    /// Telegram has responded to a chat's latest call, which was counted by `called`.
    /// If a route that was slow for a whole span suddenly recovers, the calls made before the first
    /// fast response can still exceed the rate.
    mutating func returned(_ chat: Chat, now: Int64) {
        guard var bot = bots.removeValue(forKey: chat.project) else { return }
        defer { bots[chat.project] = bot }
        guard let index = bot.calls.lastIndex(where: { $0.user == chat.user }) else { return }
        let madeAt = bot.calls[index].madeAt
        // A faster round trip shows that the earlier calls may have been delayed by that much more.
        let gain = max(0, bot.fastest - (now - madeAt))
        for (place, call) in bot.calls.enumerated() where gain > 0 {
            bot.calls[place].expiry = min(call.expiry + gain, call.madeAt + Limits.span)
        }
        bot.fastest = min(now - madeAt, bot.fastest + Limits.roundTripDrift)
        let expiry = min(madeAt + Limits.span, now - bot.fastest + Limits.shortestSpan)
        bot.calls[index].expiry = expiry
        bot.span += (expiry - madeAt - bot.span) / 8
        bot.calls.sort { $0.expiry < $1.expiry }
    }

    /// An upload is over. When it arrived is not known, so it counts as a call made now.
    mutating func ended(_ chat: Chat, now: Int64) {
        count(chat, now: now)
        if let place = bots[chat.project]!.uploads.firstIndex(of: chat) {
            bots[chat.project]!.uploads.remove(at: place)
        }
    }

    /// A chosen message is not called for.
    mutating func gaveUp(_ chat: Chat) { leavePlace(chat) }

    private mutating func leavePlace(_ chat: Chat) {
        let chosen = bots[chat.project]?.chosen ?? 0
        precondition(chosen > 0, "nothing was chosen")
        bots[chat.project]!.chosen = chosen - 1
    }

    /// Telegram answered a chat's call by 429 and asks for a pause of so many nanoseconds.
    mutating func refused(_ chat: Chat, pause: Int64, now: Int64) {
        let until = now + pause
        // For whatever is the chat's next, should this message be withdrawn.
        freeAt[chat] = max(freeAt[chat] ?? .min, until)
        bots[chat.project, default: Bot()].floodWait.refused(chat, until: until, now: now)
    }

    /// Telegram accepted a message, so the bot as a whole is not limited.
    mutating func accepted(by project: ProjectID) { bots[project]?.floodWait = FloodWait() }

    /// Continues a limit of a whole bot that an earlier leader has found.
    mutating func limit(_ project: ProjectID, until: Int64) {
        bots[project, default: Bot()].floodWait = FloodWait(limitedUntil: until)
    }

    /// When the limit of a whole bot ends; nil if it has none.
    func limitEnd(of project: ProjectID, now: Int64) -> Int64? {
        bots[project]?.floodWait.limitEnd(now: now)
    }
}
