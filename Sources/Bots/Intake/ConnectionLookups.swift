import HTTP
import Telegram
import Transport
import Wire

/// Asks Telegram whose Business connection an ID is. Loop's thread only.
///
/// Anybody can connect a bot to their account, so the calls are shared, cached and limited.
package final class ConnectionLookups {
    enum Limits {
        /// One bot's calls in a second, and its calls that are under way.
        static let calls = 20
        /// How long a result is reused, in nanoseconds.
        static let lifetime: Int64 = 60_000_000_000
        /// The cached results of all bots.
        static let results = 4_096
        /// One bot's connections, in a separate pool so that these calls hold up no message.
        static let connections = 2
        static let responseBytes = 64 << 10
        /// An update waits for the response, and Telegram for the update's.
        static let response: Duration = .seconds(5)
    }

    /// The result of a look-up.
    package enum Finding {
        case found(BusinessConnectionInfo)
        /// Telegram does not know the ID.
        case unknown
        /// The call failed or was over the limit. A later one may succeed.
        case unavailable
    }

    private struct Key: Hashable {
        let token: Text
        let connection: Text
    }

    private struct Budget {
        var renewsAt = Int64.min
        var left = 0
        var underWay = 0
    }

    private static let second: Int64 = 1_000_000_000

    private let loop: EventLoop
    private let client: BotClient
    private var results: [Key: (finding: Finding, expires: Int64)] = [:]
    private var waiting: [Key: [(Finding) -> Void]] = [:]
    /// By token.
    private var budgets: [Text: Budget] = [:]

    init(loop: EventLoop, client: BotClient) {
        self.loop = loop
        self.client = client.sibling(
            maxConnections: Limits.connections, answerBytes: Limits.responseBytes,
            answer: Limits.response)
    }

    /// Completes once, on a later iteration of the loop.
    package func find(_ connection: Text, token: Text, completion: @escaping (Finding) -> Void) {
        let key = Key(token: token, connection: connection)
        if let result = results[key], loop.now < result.expires {
            return loop.later { completion(result.finding) }
        }
        guard waiting[key] == nil else { return waiting[key, default: []].append(completion) }
        guard spend(of: token) else { return loop.later { completion(.unavailable) } }
        waiting[key] = [completion]
        client.call(.getBusinessConnection(id: connection), token: token) { [weak self] result in
            guard let self else { return }
            budgets[token]?.underWay -= 1
            // A call that got no response is repeated with the update.
            let finding = read((try? result.get())?.botAnswer, of: key)
            for completion in waiting.removeValue(forKey: key) ?? [] {
                loop.later { completion(finding) }
            }
        }
    }

    private func spend(of token: Text) -> Bool {
        var budget = budgets[token] ?? Budget()
        if loop.now >= budget.renewsAt {
            (budget.renewsAt, budget.left) = (loop.now + Self.second, Limits.calls)
        }
        guard budget.left > 0, budget.underWay < Limits.calls else { return false }
        budget.left -= 1
        budget.underWay += 1
        budgets[token] = budget
        return true
    }

    private func read(_ answer: BotAnswer?, of key: Key) -> Finding {
        let finding: Finding
        switch answer {
        case .ok(let result):
            finding = BusinessConnectionInfo(result).map { .found($0) } ?? .unknown
        case .failed(let failure) where !failure.blocksBot: finding = .unknown
        case .retryAfter(let seconds, _):
            budgets[key.token]?.left = 0
            budgets[key.token]?.renewsAt = loop.now + Int64(seconds) * Self.second
            return .unavailable
        case .failed, .unavailable, nil: return .unavailable
        }
        if results.count >= Limits.results { results = [:] }
        results[key] = (finding, loop.now + Limits.lifetime)
        return finding
    }
}
