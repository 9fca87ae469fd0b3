import Crypto
import HTTPService
import Routing
import Telegram
import Wire

/// A project and its bot token.
struct ProgramBot {
    let project: ProjectID
    let token: Text
    /// Whether its bot program may call.
    let isEnabled: Bool

    /// Whose share of the node's memory its files use.
    var requester: Requester { .program(project: project.rawValue) }
}

/// Recognises the tokens of bot programs, and limits attempts with wrong ones.
struct ProgramGate {
    enum Limits {
        /// Wrong tokens per minute from one network that get a 401. Further ones get a 429.
        static let failuresPerMinute: Int64 = 20
        /// Networks that are remembered. Further ones share one allowance.
        static let networks = 10_000
    }

    private static let minute: Int64 = 60_000_000_000

    /// By the bot's ID, which is no secret; nil until it is needed again.
    private var bots: [Int64: [ProgramBot]]?
    private var failures: [Requester: Allowance] = [:]
    private var otherFailures = Allowance()
    private var sweptAt: Int64 = 0

    /// A project or a key has changed.
    mutating func forgetTokens() { bots = nil }

    /// The bot with this token. `load` lists all bots, the preferred ones first.
    mutating func bot(token: Text, load: () -> [ProgramBot]) -> ProgramBot? {
        let known = bots ?? Dictionary(grouping: load()) { BotToken.botID(of: $0.token) ?? 0 }
        bots = known
        guard let id = BotToken.botID(of: token) else { return nil }
        return known[id]?.first { constantTimeEqual(token.utf8, $0.token.utf8) }
    }

    /// Counts a wrong token; false if the client has sent too many. `now` is in nanoseconds.
    mutating func allowsFailure(from address: Text, now: Int64) -> Bool {
        let (client, minute) = (Requester.client(at: address), Self.minute)
        let cost = minute / Limits.failuresPerMinute
        if failures.count >= Limits.networks, failures[client] == nil {
            guard now - sweptAt >= minute else {
                return otherFailures.spend(cost, window: minute, now: now)
            }
            (failures, sweptAt) = ([:], now)
        }
        return failures[client, default: Allowance()].spend(cost, window: minute, now: now)
    }
}
