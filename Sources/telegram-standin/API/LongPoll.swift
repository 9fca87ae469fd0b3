import Transport
import Wire

/// A request of `getUpdates`, which may wait for an update. One at a time for each bot.
final class LongPoll {
    private let bot: Bot
    private let offset: Int64
    private let limit: Int
    private var answer: ((Reply) -> Void)?
    private var timer: LoopTimer?

    /// The longest wait, in Telegram's seconds.
    static let maxTimeout: Int64 = 50

    private init(
        _ bot: Bot, offset: Int64, limit: Int, answer: @escaping (Reply) -> Void
    ) {
        self.bot = bot
        self.offset = offset
        self.limit = limit
        self.answer = answer
    }

    /// Answers at once when updates wait or no time was given, else as soon as one comes.
    static func begin(_ bot: Bot, _ arguments: Arguments, answer: @escaping (Reply) -> Void) {
        guard bot.webhook == nil else {
            return answer(
                .error(
                    409,
                    Text(
                        "Conflict: can't use getUpdates method while webhook is active; "
                            + "use deleteWebhook to delete the webhook first")))
        }
        WebhookMethods.readAllowedUpdates(of: bot, arguments)
        bot.forgetExpired()
        let offset = arguments.int("offset") ?? 0
        // An offset far beyond the queue is ignored.
        if offset > 0, offset <= bot.nextUpdateID + 10 {
            bot.forget(through: offset - 1)
        } else if offset < 0 {
            let ids = bot.pending.keys.sorted()
            if ids.count > -Int(clamping: offset) {
                bot.forget(through: ids[ids.count + Int(clamping: offset)] - 1)
            }
        }
        var limit = Int(arguments.int("limit", standard: 100, in: 1...100))
        var timeout = arguments.int("timeout", standard: 0, in: 0...maxTimeout)
        // Telegram slows down a client that repeats an offset.
        let now = bot.world.clock.seconds
        if let last = bot.lastPoll, last.offset == offset {
            if now < last.at + 3 { timeout = max(timeout, 3) }
            if now < last.at + 0.5 { limit = 1 }
        }
        bot.lastPoll = (offset, now)
        let poll = LongPoll(bot, offset: offset, limit: limit, answer: answer)
        if !bot.pending.isEmpty || timeout == 0 { return poll.finish() }
        // Only a call that waits displaces another.
        bot.longPoll?.end(
            with: .error(
                409,
                Text(
                    "Conflict: terminated by other getUpdates request; "
                        + "make sure that only one bot instance is running")))
        bot.longPoll = poll
        poll.timer = bot.world.clock.after(Double(timeout)) { [weak poll] in poll?.finish() }
    }

    /// An update came.
    func updatesArrived() { finish() }

    /// Ends the wait with another answer.
    func end(with reply: Reply) {
        timer?.cancel()
        if bot.longPoll === self { bot.longPoll = nil }
        answer?(reply)
        answer = nil
    }

    private func finish() {
        let updates = bot.pending.keys.sorted().prefix(limit).compactMap { id -> JSONValue? in
            guard let update = bot.pending[id] else { return nil }
            return JSONValue.verbatim(Bot.body(of: update))
        }
        end(with: .ok(.array(Array(updates))))
    }
}
