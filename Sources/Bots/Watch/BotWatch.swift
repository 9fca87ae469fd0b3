import Base
import Jobs
import Routing
import Telegram
import Transport
import Wire

/// Finds out, on the leader, which bots cannot receive or send, and reports that to the cluster.
/// Loop's thread only.
///
/// Only Telegram knows of updates that never arrive, so the watch calls `getWebhookInfo` for every
/// bot, and passes the result to its `IntakeMachine`. The Bot API answers that call from memory, so
/// `getMyCommands` follows to test the data centre.
package final class BotWatch: Job {
    /// Times are nanoseconds unless they are a `Duration`.
    enum Limits {
        static let look: Duration = .seconds(1)
        /// Between two examinations of a bot.
        static let pause: Int64 = 10_000_000_000
        /// Between two calls of `getMyCommands` while they succeed.
        static let probePause: Int64 = 20_000_000_000
        /// Bots that are examined at a time.
        static let concurrentBots = 8
        /// A call without a response for this long counts as an outage.
        static let silence: Int64 = 5_000_000_000
        /// A bot counts as frozen for this long after a refusal, because no call tests for that.
        static let frozen: Int64 = 600_000_000_000
        /// A problem is reported once it has lasted this many milliseconds.
        static let reportMilliseconds: Int64 = 2_000
    }

    /// What the metrics show of a bot.
    package struct Status {
        package var isTokenRejected = false
        package var pendingUpdates: Int64 = 0
        package var isWebhookFailing = false
    }

    /// What a connection test has shown about whether its bot is frozen.
    private struct TestEvidence: Equatable {
        let test: Int64
        let isFrozen: Bool

        /// Nil until Telegram has accepted a message of the test, or refused it for that reason.
        init?(_ test: BotTest?) {
            let text = Int(BotTest.Step.text.rawValue)
            guard let test, test.results.count > text else { return nil }
            (self.test, isFrozen) = (test.id, test.results.last?.failure?.cause == .frozen)
            guard isFrozen || test.results[text].failure == nil else { return nil }
        }
    }

    /// What is known of one token under one leader.
    private final class Bot {
        let sealedToken: [UInt8]
        /// The last response. It is kept while the Bot API is unavailable.
        var status: Status?
        var intake = IntakeMachine()
        /// The conclusion from that response.
        var finding: BotProblem.Cause?
        var isUnavailable = false
        /// When each current problem was first noticed.
        var noticed: [BotProblem.Cause: LogTime] = [:]
        /// When the open call began.
        var calledAt: Int64?
        var examinedAt: Int64?
        var dueAt: Int64
        var probedAt = Int64.min
        var isReporting = false
        var testEvidence: TestEvidence?

        /// The problems that an earlier leader has reported stand until a call refutes them.
        init(_ project: Project, inherited: [BotProblem], now: Int64) {
            sealedToken = project.settings.sealedToken
            let isSound = inherited.isEmpty && project.intake.fallback == nil
            dueAt = isSound ? now + Limits.pause : now
            for problem in inherited {
                noticed[problem.cause] = problem.since
                switch problem.cause {
                case .outage: isUnavailable = true
                case .tokenRejected, .loggedOut: finding = problem.cause
                case .otherWebhook, .noWebhook, .updatesFailing:
                    finding = problem.cause
                    intake.inherit(problem)
                case .otherPoller, .rateLimit, .frozen: break
                }
            }
        }
    }

    private unowned let node: any BotContext
    private let usernames: UsernameSync
    private var bots: [ProjectID: Bot] = [:]
    private var epoch: UInt64?
    private var due: [ProjectID] = []
    private var calls = 0

    init(node: any BotContext) {
        self.node = node
        usernames = UsernameSync(node: node)
    }

    package var statuses: [ProjectID: Status] {
        node.officeEpoch == epoch ? bots.compactMapValues(\.status) : [:]
    }

    package func start() { node.every(Limits.look) { [self] in look() } }

    /// Examines new bots at once, so that the next scrape of the metrics has them.
    package func refresh() {
        look(hurries: true)
    }

    /// Any node can send a connection test's messages, so the leader learns of them from the test's
    /// results. Call when one is applied, because another test or a reply can follow at once.
    package func testChanged(of id: ProjectID) {
        guard let bot = bots[id], let evidence = node.read({ TestEvidence($0.botTest(of: id)) }),
            evidence != bot.testEvidence
        else { return }
        bot.testEvidence = evidence
        node.delivery.frozenAt[id] = evidence.isFrozen ? node.loop.now : nil
    }

    private func look(hurries: Bool = false) {
        if epoch != node.officeEpoch { (epoch, bots, due) = (node.officeEpoch, [:], []) }
        // A rehearsal has no Telegram, and a banner of its own.
        guard epoch != nil, !node.loop.isIsolated else { return }
        let now = node.loop.now
        var current: [ProjectID: Bot] = [:]
        for project in node.read({ $0.projects }) where project.lifecycle == .active {
            guard !project.settings.sealedToken.isEmpty else { continue }
            let recorded = node.read { $0.botProblems(of: project.id) }
            var bot = bots[project.id] ?? Bot(project, inherited: recorded, now: now)
            if bot.sealedToken != project.settings.sealedToken {
                bot = Bot(project, inherited: [], now: now)
            }
            if bots[project.id] !== bot {
                node.delivery.frozenAt[project.id] = bot.noticed[.frozen] == nil ? nil : now
            }
            current[project.id] = bot
            if hurries, bot.examinedAt == nil { bot.dueAt = now }
            report(problems(of: project, bot, recorded), of: project.id, bot, recorded)
        }
        bots = current
        if due.isEmpty { due = bots.filter { $0.value.dueAt <= now }.map(\.key) }
        examineNext()
    }

    // MARK: Calls

    private func examineNext() {
        while calls < Limits.concurrentBots, node.officeEpoch == epoch, let id = due.popLast() {
            guard let bot = bots[id], bot.calledAt == nil, !node.isStopping,
                let project = node.read({ $0.project(id) })
            else { continue }
            calls += 1
            (bot.calledAt, bot.examinedAt) = (node.loop.now, node.loop.now)
            node.webhooks.askWebhookInfo(project) { [weak self, loop = node.loop] result in
                // A call can complete at once, which must not recurse through all bots.
                loop.later { self?.received(result, of: project, bot) }
            }
        }
    }

    private func received(
        _ result: Result<WebhookInfo, BotCallFailure>, of project: Project, _ bot: Bot
    ) {
        guard bots[project.id] === bot, node.officeEpoch == epoch else { return finish(bot) }
        switch result {
        case .success(let info):
            judge(info, of: project, bot)
            usernames.check(project)
            let isDue = bot.isUnavailable || bot.probedAt + Limits.probePause <= node.loop.now
            if isDue, let token = node.secrets.botToken(of: project) { return probe(bot, token) }
        case .failure(let error) where error.failure.cause == .unauthorized:
            (bot.status, bot.finding) = (Status(isTokenRejected: true), problem(of: error.failure))
            bot.isUnavailable = false
        // This call is limited only while the bot is not authorised, and then nothing is delivered.
        case .failure(let error) where error.failure.cause == .rateLimited:
            (bot.finding, bot.isUnavailable) = (.updatesFailing, false)
        case .failure(let error): bot.isUnavailable = error.failure.cause == .unavailable
        }
        finish(bot)
    }

    private func probe(_ bot: Bot, _ token: Text) {
        bot.probedAt = node.loop.now
        node.delivery.client.probeDataCentre(token: token) { [weak self] failure in
            bot.isUnavailable = failure != nil
            self?.node.loop.later { self?.finish(bot) }
        }
    }

    private func finish(_ bot: Bot) {
        calls -= 1
        (bot.calledAt, bot.dueAt) = (nil, node.loop.now + Limits.pause)
        examineNext()
    }

    private func judge(_ info: WebhookInfo, of project: Project, _ bot: Bot) {
        let repair = IntakeRepair(node: node, project: project, info: info)
        let seen = repair.observation
        if repair.isCurrent {
            let verdict = bot.intake.step(seen)
            bot.finding = verdict.problem
            if let action = verdict.action { repair.perform(action) }
        }
        // An error also reveals a webhook that fails for only some of a busy bot's updates.
        let isBroken = info.url.isEmpty || seen.error != nil || bot.finding == .updatesFailing
        bot.status = Status(
            pendingUpdates: Int64(Int32(clamping: info.pendingUpdates)),
            isWebhookFailing: seen.fallback != nil
                || (!project.isPolled && info.pendingUpdates > 0 && isBroken))
    }

    // MARK: Reports

    /// The problems that have lasted long enough, in the order of their causes.
    private func problems(of project: Project, _ bot: Bot, _ recorded: [BotProblem]) -> [BotProblem]
    {
        let (now, time) = (node.loop.now, node.logTime)
        let isSilent = bot.calledAt.map { now - $0 >= Limits.silence } ?? false
        if bot.isUnavailable || isSilent, bot.noticed[.outage] == nil {
            node.delivery.suspectOutage(of: project.id)
        }
        let isDown = bot.isUnavailable || isSilent || node.delivery.isHeldByOutage(project.id)
        let limitEnd = node.delivery.rateLimitEnd(of: project.id)
        let isFrozen = node.delivery.frozenAt[project.id].map { now - $0 < Limits.frozen } ?? false
        let causes: [BotProblem.Cause?] = [
            bot.finding, project.intake.pollFailure.map { problem(of: $0) },
            isDown ? .outage : nil, limitEnd == nil ? nil : .rateLimit,
            isFrozen ? .frozen : nil,
        ]
        bot.noticed = bot.noticed.filter { causes.contains($0.key) }
        return BotProblem.Cause.allCases.filter { causes.contains($0) }.compactMap { cause in
            let known = recorded.first { $0.cause == cause }
            let since = bot.noticed[cause] ?? time
            bot.noticed[cause] = since
            guard known != nil || since.adding(milliseconds: Limits.reportMilliseconds) <= time
            else { return nil }
            guard cause == .rateLimit, let limitEnd else { return BotProblem(cause, since: since) }
            // Converting between the clocks moves the end slightly, which is no news.
            let drift = known?.until.map { abs($0.milliseconds - limitEnd.milliseconds) } ?? .max
            return drift <= Limits.reportMilliseconds
                ? known : BotProblem(cause, since: since, until: limitEnd)
        }
    }

    private func problem(of failure: IntakeFailure) -> BotProblem.Cause {
        if failure.isLoggedOut, node.read({ $0.level.has(.loggedOutBots) }) { return .loggedOut }
        return switch failure.cause {
        case .unavailable: .outage
        case .unauthorized: .tokenRejected
        case .otherPoller: .otherPoller
        case .webhookActive: .otherWebhook
        case .rateLimited, .rejected, .noURL: .updatesFailing
        }
    }

    private func report(
        _ problems: [BotProblem], of id: ProjectID, _ bot: Bot, _ recorded: [BotProblem]
    ) {
        guard problems != recorded, !bot.isReporting else { return }
        bot.isReporting = true
        // If it is not committed, the next look reports again.
        node.submit(.sending(.reportProblems(id, problems))) { _ in bot.isReporting = false }
    }
}
