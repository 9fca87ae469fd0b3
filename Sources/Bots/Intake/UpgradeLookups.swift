import HTTP
import Telegram
import Transport
import Wire

/// Asks Telegram which basic group a supergroup was. Loop's thread only.
///
/// Telegram reveals an upgrade only in its response to a call about the basic group. Anybody can
/// add a bot to a supergroup, so a bot makes one call at a time, and one for each group.
package final class UpgradeLookups {
    private enum Limits {
        /// The connections of all bots, in a separate pool so that these calls hold up no message.
        static let connections = 2
        static let responseBytes = 64 << 10
        static let response: Duration = .seconds(5)
        /// How long an update waits for further calls, in nanoseconds. They continue without it.
        static let wait: Int64 = 3_000_000_000
    }

    /// The result of a look-up.
    package enum Finding {
        /// The basic group's chat ID.
        case found(Int64)
        /// It was none of the groups.
        case unknown
        /// Telegram has not responded for every group yet.
        case unavailable
    }

    private final class Bot {
        /// The supergroup of each group that Telegram has responded for; 0 if it has none.
        var successors: [Int64: Int64] = [:]
        var unasked: ArraySlice<Int64> = []
        var isCalling = false
        var waiting: [(supergroup: Int64, deadline: Int64, completion: (Finding) -> Void)] = []
    }

    private let loop: EventLoop
    private let client: BotClient
    /// By token.
    private var bots: [Text: Bot] = [:]

    init(loop: EventLoop, client: BotClient) {
        self.loop = loop
        self.client = client.sibling(
            maxConnections: Limits.connections, answerBytes: Limits.responseBytes,
            answer: Limits.response)
    }

    /// Asks about the groups in their order. Completes once, on a later iteration of the loop.
    package func find(
        _ supergroup: Int64, among groups: [Int64], token: Text,
        completion: @escaping (Finding) -> Void
    ) {
        let bot = bots[token] ?? Bot()
        bots[token] = bot
        if let group = groups.first(where: { bot.successors[$0] == supergroup }) {
            return loop.later { completion(.found(group)) }
        }
        let unasked = groups.filter { bot.successors[$0] == nil }
        guard !unasked.isEmpty else { return loop.later { completion(.unknown) } }
        bot.unasked = unasked[...]
        bot.waiting.append((supergroup, loop.now + Limits.wait, completion))
        askNext(bot, token: token)
    }

    private func askNext(_ bot: Bot, token: Text) {
        guard !bot.isCalling, let group = bot.unasked.first else { return }
        bot.isCalling = true
        // `getChat` succeeds for an upgraded group, and so reveals nothing.
        client.call(.getChatMemberCount(chat: group), token: token) { [weak self] result in
            guard let self else { return }
            bot.isCalling = false
            // A call that got no response is repeated with the update.
            let successor = Self.successor(in: (try? result.get())?.botAnswer)
            bot.successors[group] = successor
            bot.unasked = successor == nil ? [] : bot.unasked.filter { $0 != group }[...]
            let waiting = bot.waiting
            bot.waiting = []
            for each in waiting {
                let finding: Finding
                if successor == each.supergroup {
                    finding = .found(group)
                } else if bot.unasked.isEmpty {
                    finding = successor == nil ? .unavailable : .unknown
                } else if loop.now >= each.deadline {
                    finding = .unavailable
                } else {
                    bot.waiting.append(each)
                    continue
                }
                loop.later { each.completion(finding) }
            }
            askNext(bot, token: token)
        }
    }

    /// Nil if the response says nothing about the group.
    private static func successor(in answer: BotAnswer?) -> Int64? {
        switch answer {
        case .ok: 0
        case .failed(let failure) where !failure.blocksBot:
            if case .migrated(let supergroup) = failure.kind { supergroup } else { 0 }
        case .failed, .retryAfter, .unavailable, nil: nil
        }
    }
}
