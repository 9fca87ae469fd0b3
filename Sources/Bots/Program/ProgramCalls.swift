import Base
import HTTP
import HTTPService
import Jobs
import Raft
import Routing
import Telegram
import Transport
import Wire

/// Passes the calls of bot programs on to Telegram, within each bot's budget. A call is sent at
/// most once. Loop's thread only.
package final class ProgramCalls: Job {
    enum Limits {
        /// One bot's connections for calls, in a pool of their own.
        static let connections = 128
        /// One bot's connections for downloads.
        static let downloads = 16
        /// All bots together get this multiple of one bot's connections.
        static let scale = 4
        /// The wait for a response. Telegram may first fetch a file from a URL.
        static let answer: Duration = .seconds(120)
        /// Bytes of a response to a call.
        static let answerBytes = 8 << 20
        /// Bytes of a downloaded file.
        static let fileBytes = 64 << 20
        /// One bot's calls that wait for its budget: about ten seconds' worth.
        static let waiting = 300
        /// A call that has waited this long gets a 429, in nanoseconds.
        static let longestWait: Int64 = 30_000_000_000
        /// The least time between two reports of a bot's usage.
        static let reportInterval: Duration = .milliseconds(50)
        /// The longest pause before waiting calls are examined again, in nanoseconds.
        static let recheck: Int64 = 250_000_000
        /// A call that has waited this long is dropped if its client has gone, in nanoseconds. Some
        /// clients close their side of the connection as soon as they have sent a call.
        static let abandonAfter: Int64 = 500_000_000
    }

    /// A call to pass on.
    package struct Call {
        let request: HTTPRequest
        let token: Text
        let hasClientGone: () -> Bool
        let refusal: () -> HTTPResponse?
        let completion: (HTTPResponse) -> Void

        /// The request's target is relative to the Bot API's URL. `refusal` is asked just before
        /// the call is written. `completion` gets Telegram's response, or an error in its format.
        package init(
            _ request: HTTPRequest, token: Text, hasClientGone: @escaping () -> Bool,
            refusal: @escaping () -> HTTPResponse?,
            completion: @escaping (HTTPResponse) -> Void
        ) {
            self.request = request
            self.token = token
            self.hasClientGone = hasClientGone
            self.refusal = refusal
            self.completion = completion
        }
    }

    /// A bot whose program has sent a message through any node.
    private final class Bot {
        let project: ProjectID
        var budget = BotBudget()
        var waiting: [(call: Call, since: Int64)] = []
        var timer: LoopTimer?
        /// The messages that the other nodes have not been told of.
        var unreported: UInt32 = 0
        /// Whether the last report said that calls wait.
        var wasWaiting = false
        var isReporting = false

        init(_ project: ProjectID) { self.project = project }
    }

    private unowned let node: any BotContext
    private let calls: BotClient
    private let downloads: BotClient
    private var bots: [ProjectID: Bot] = [:]

    init(node: any BotContext, client: BotClient) {
        self.node = node
        let stall = Duration.seconds(node.configuration.limits.transferStallSeconds)
        calls = client.sibling(
            maxConnections: min(Limits.connections, max(client.maxConnections, Limits.downloads)),
            scale: Limits.scale, answerBytes: Limits.answerBytes, answer: Limits.answer,
            stall: stall)
        downloads = client.sibling(
            maxConnections: Limits.downloads, scale: Limits.scale, answerBytes: Limits.fileBytes,
            stall: stall)
    }

    // MARK: Calls

    /// Sends a call that Telegram's rate limit does not count.
    package func send(_ call: Call) { send(call, since: node.loop.now) }

    /// Once the call is written, it is completed whether or not its client still waits.
    private func send(_ call: Call, since: Int64) {
        var refusal: HTTPResponse?
        let begin = { [loop = node.loop] in
            refusal =
                Self.isAbandoned(call, after: loop.now - since) ? Self.dropped : call.refusal()
            return refusal == nil
        }
        calls.relay(call.request, token: call.token, begin: begin) {
            call.completion(refusal ?? Self.response($0))
        }
    }

    /// Sends a message as soon as the bot's budget allows, in the order of arrival.
    package func send(_ call: Call, withinBudgetOf project: ProjectID) {
        let bot = bot(project)
        if bot.waiting.count >= Limits.waiting { dropAbandoned(bot) }
        guard bot.waiting.count < Limits.waiting else {
            return call.completion(Self.retry(behind: bot))
        }
        bot.waiting.append((call, node.loop.now))
        if bot.timer == nil { release(bot) }
    }

    /// Downloads a file. The completion's response has the bytes that `onBody` did not get.
    package func download(
        _ request: HTTPRequest, token: Text, isWanted: @escaping () -> Bool,
        onBody: @escaping ServiceClient.BodyReceiver, completion: @escaping (HTTPResponse) -> Void
    ) {
        downloads.relay(request, token: token, begin: isWanted, onBody: onBody) {
            completion(Self.response($0))
        }
    }

    private static func response(_ result: Result<HTTPResponse, BotClient.Failure>) -> HTTPResponse
    {
        let reason: String
        switch result {
        case .success(let response) where response.status >= 200: return response
        case .success(let response): reason = "the Bot API responded with \(response.status)"
        case .failure(.notSent(let why)): reason = "the call was not sent: \(why)"
        case .failure(.lost(let why)): reason = "the call may have been carried out: \(why)"
        }
        return .botUnavailable(BotToken.redacted(Text(reason)).string)
    }

    // MARK: Clients that have gone

    /// A client that has timed out repeats its call, so sending this one would deliver it twice.
    private static func isAbandoned(_ call: Call, after nanoseconds: Int64) -> Bool {
        nanoseconds >= Limits.abandonAfter && call.hasClientGone()
    }

    static var dropped: HTTPResponse {
        .botUnavailable("the call was not sent: the client closed its connection")
    }

    private func dropAbandoned(_ bot: Bot) {
        let now = node.loop.now
        var abandoned: [Call] = []
        bot.waiting.removeAll { call, since in
            guard Self.isAbandoned(call, after: now - since) else { return false }
            abandoned.append(call)
            return true
        }
        for call in abandoned { call.completion(Self.dropped) }
    }

    // MARK: The budget

    private static func retry(behind bot: Bot) -> HTTPResponse {
        .botRetry(afterSeconds: 1 + bot.waiting.count / BotBudget.Limits.calls)
    }

    private func bot(_ project: ProjectID) -> Bot {
        if let bot = bots[project] { return bot }
        let bot = Bot(project)
        bots[project] = bot
        return bot
    }

    /// Sends the waiting calls for which there is room, and sets a timer for the rest.
    private func release(_ bot: Bot) {
        dropAbandoned(bot)
        let (now, replies) = (node.loop.now, readyReplies(of: bot.project))
        // A completion can bring the client's next call, which enters here again.
        while bot.timer == nil, let (call, since) = bot.waiting.first {
            let pause = bot.budget.pauseOfCall(replies: replies, now: now)
            if let pause, now - since < Limits.longestWait {
                bot.timer = node.loop.schedule(after: .nanoseconds(min(pause, Limits.recheck))) {
                    [weak self] in
                    bot.timer = nil
                    self?.release(bot)
                }
                break
            }
            bot.waiting.removeFirst()
            if let refusal = pause == nil ? call.refusal() : Self.retry(behind: bot) {
                call.completion(refusal)
            } else {
                spend(bot)
                send(call, since: since)
            }
        }
        report(bot)
    }

    /// How many agents' messages are next in their chats, up to the number that matters.
    private func readyReplies(of project: ProjectID) -> Int {
        var count = 0
        _ = node.state.outboxFirst(of: project, in: .agent, at: node.logTime) { _ in
            count += 1
            return count == BotBudget.Limits.reserved
        }
        return count
    }

    private func spend(_ bot: Bot) {
        bot.budget.spend(now: node.loop.now)
        bot.unreported += 1
    }

    /// How long a message of the outbox must wait for the bot's program; nil if it need not.
    func pause(of project: ProjectID, for lane: OutboxLane) -> Int64? {
        guard let bot = bots[project] else { return nil }
        return bot.budget.pause(of: lane, isCallWaiting: !bot.waiting.isEmpty, now: node.loop.now)
    }

    /// Counts a message of the outbox against the budget that it shares with a program.
    func countOwnMessage(of project: ProjectID) {
        guard let bot = bots[project] else { return }
        spend(bot)
        report(bot)
    }

    // MARK: The other nodes

    /// Tells the other nodes what has changed. A lost report is not repeated: it would be outdated.
    private func report(_ bot: Bot) {
        let isWaiting = !bot.waiting.isEmpty
        guard !bot.isReporting, bot.unreported > 0 || isWaiting != bot.wasWaiting else { return }
        let usage = BotUsage(
            project: bot.project, node: node.configuration.node.rawValue, calls: bot.unreported,
            isWaiting: isWaiting)
        (bot.unreported, bot.wasWaiting, bot.isReporting) = (0, isWaiting, true)
        if node.members.count > 1 { node.submit(.botCall(.report(usage))) { _ in } }
        _ = node.loop.schedule(after: Limits.reportInterval) { [weak self] in
            bot.isReporting = false
            self?.report(bot)
        }
    }

    package var subscriptions: Set<EventKind> { [.botUsage, .project] }

    package func applied(_ event: Event) {
        if case .botUsed(let usage) = event, usage.node != node.configuration.node.rawValue {
            bot(usage.project).budget.note(usage, now: node.loop.now)
        }
        // The timer of a removed bot still sends or refuses the calls that wait.
        if case .projectChanged(let id) = event, bots[id] != nil,
            node.state.project(id)?.settings.botProgram.enabled != true
        {
            bots[id] = nil
        }
    }
}
