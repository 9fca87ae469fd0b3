import HTTP
import HTTPService
import Routing
import Telegram
import Transport
import Wire

/// Asks Telegram about projects' bots for their checkups: who the bot is, and how its webhook
/// fares. Loop's thread only.
///
/// A project is asked about once at a time, whoever wants to know, so that a Telegram that does not
/// answer takes no more than two connections of a project from the sender.
package final class BotInquiries {
    /// Bounds of the questions.
    enum Limits {
        /// Who asks is answered with what is known once a call has taken this long.
        static let patience: Duration = .seconds(5)
        /// Bytes of Telegram's words that are shown.
        static let reasonBytes = 300
    }
    /// What Telegram said of the bot and of the webhook.
    package typealias Answers = (
        bot: CheckupEvidence.Answer<Text>, webhook: CheckupEvidence.Answer<CheckupEvidence.Webhook>,
        switches: CheckupEvidence.BotSwitches?, isRateLimited: Bool
    )

    private struct Inquiry {
        var bot: CheckupEvidence.Answer<Text>?
        var switches: CheckupEvidence.BotSwitches?
        var webhook: CheckupEvidence.Answer<CheckupEvidence.Webhook>?
        /// Whether a call failed because of Telegram's rate limit.
        var isRateLimited = false
        /// Those who wait; empty once their patience is over.
        var askers: [(Answers) -> Void] = []
        var timer: LoopTimer?

        var isComplete: Bool { bot != nil && webhook != nil }
    }

    private let loop: EventLoop
    private let client: BotClient
    private var inquiries: [ProjectID: Inquiry] = [:]

    /// Asks through this client.
    init(loop: EventLoop, client: BotClient) {
        self.loop = loop
        self.client = client
    }

    /// Asks about a project's bot; the completion is called once, on a later turn. `needed` are the
    /// kinds of updates that its webhook should get.
    package func ask(
        about project: ProjectID, token: Text, needed: [Text],
        completion: @escaping (Answers) -> Void
    ) {
        if let inquiry = inquiries[project] {
            guard !inquiry.askers.isEmpty else {
                // The calls of an inquiry that ran out of patience are still under way.
                return loop.later { completion(BotInquiries.answers(of: inquiry)) }
            }
            inquiries[project]!.askers.append(completion)
            return
        }
        let timer = loop.schedule(after: Limits.patience) { [weak self] in self?.answer(project) }
        inquiries[project] = Inquiry(askers: [completion], timer: timer)
        identify(token: token) { [weak self] result in
            let answer = self?.note(result.map(\.username), of: project)
            guard case .success(let bot) = result else {
                self?.took(project) { $0.bot = answer }
                return
            }
            self?.inquiries[project]?.switches = CheckupEvidence.BotSwitches(
                connectsToAccounts: bot.canConnectToBusiness, joinsGroups: bot.canJoinGroups,
                hasPrivacyMode: !bot.canReadAllGroupMessages)
            self?.inquiries[project]?.timer?.reschedule(after: Limits.patience)
            // The Bot API answers `getMe` from memory, even when it has lost the data centre.
            self?.client.probeDataCentre(token: token) { failure in
                self?.took(project) {
                    $0.bot = failure.map { .silent(Self.shown($0, token)) } ?? answer
                }
            }
        }
        client.call(.getWebhookInfo, token: token) { [weak self] response in
            let result = BotInquiries.read(response, WebhookInfo.init)
            let webhook = result.map { Self.webhook($0, needed: needed, token: token) }
            let answer = self?.note(webhook, of: project)
            self?.took(project) { $0.webhook = answer }
        }
    }

    /// Asks which bot a token belongs to.
    package func identify(
        token: Text, completion: @escaping (Result<BotIdentity, BotCallFailure>) -> Void
    ) {
        client.call(.getMe, token: token) { completion(BotInquiries.read($0, BotIdentity.init)) }
    }

    /// Notes a rate limit, and returns the call's result as evidence for the checkup.
    private func note<Value>(
        _ result: Result<Value, BotCallFailure>, of project: ProjectID
    ) -> CheckupEvidence.Answer<Value> {
        switch result {
        case .success(let value): return .told(value)
        case .failure(let error):
            let (cause, reason) = (error.failure.cause, error.failure.reason)
            if cause == .rateLimited { inquiries[project]?.isRateLimited = true }
            return cause == .unauthorized ? .refused(reason) : .silent(reason)
        }
    }

    private func took(_ project: ProjectID, _ change: (inout Inquiry) -> Void) {
        guard inquiries[project] != nil else { return }
        change(&inquiries[project]!)
        guard inquiries[project]!.isComplete else { return }
        inquiries[project]!.timer?.cancel()
        answer(project)
        inquiries[project] = nil
    }

    /// Tells those who wait what is known by now.
    private func answer(_ project: ProjectID) {
        guard let inquiry = inquiries[project] else { return }
        inquiries[project]!.askers = []
        let answers = BotInquiries.answers(of: inquiry)
        loop.later { for asker in inquiry.askers { asker(answers) } }
    }

    private static func answers(of inquiry: Inquiry) -> Answers {
        let seconds = Limits.patience.components.seconds
        let reason = Text("no response for \(seconds) seconds or more")
        return (
            bot: inquiry.bot ?? .silent(reason), webhook: inquiry.webhook ?? .silent(reason),
            switches: inquiry.switches, isRateLimited: inquiry.isRateLimited
        )
    }

    private static func read<Value>(
        _ result: Result<HTTPResponse, BotClient.Failure>, _ value: (JSONValue) -> Value?
    ) -> Result<Value, BotCallFailure> {
        BotCallFailure.check(result).flatMap { response in
            guard case .ok(let json) = response.botAnswer, let value = value(json) else {
                return .failure(.malformed)
            }
            return .success(value)
        }
    }

    private static func webhook(
        _ info: WebhookInfo, needed: [Text], token: Text
    ) -> CheckupEvidence.Webhook {
        let error = info.lastErrorDate.map { seconds in
            CheckupEvidence.Webhook.LastError(
                at: LogTime(telegram: seconds),
                reason: shown(info.lastErrorMessage ?? "no reason given", token))
        }
        var webhook = CheckupEvidence.Webhook(
            url: shown(info.url, token), pending: info.pendingUpdates, lastError: error)
        webhook.missingUpdates = info.missingUpdates(of: needed)
        return webhook
    }

    /// Words from outside without a token, cut to a length.
    private static func shown(_ words: Text, _ token: Text) -> Text {
        BotToken.redacted(words, knowing: token).shortened(toBytes: Limits.reasonBytes)
    }
}

extension LogTime {
    /// A moment by Telegram's clock, in seconds; one beyond all calendars is cut to what they have.
    package init(telegram seconds: Int64) {
        self.init(milliseconds: min(max(seconds, 0), 1 << 37) * 1000)
    }
}
