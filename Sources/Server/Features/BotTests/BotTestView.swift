import APIModels
import Base
import Routing
import Wire

/// A connection test as the API shows it. The names of steps and causes are those of their cases.
struct BotTestView: Encodable {
    struct Step: Encodable {
        var name: String
        var state: String
        @Null var milliseconds: Int64?
    }
    struct Failure: Encodable {
        var cause: String
        var text: String
        @Null var detail: String?
    }

    var id: String
    var state: String
    var startedAt: String
    @Null var deadline: String?
    var steps: [Step]
    @Null var failure: Failure?
    /// The result as plain text, for a bug report.
    var report = ""

    init(_ test: BotTest) {
        let failed = test.results.last?.failure
        id = "\(test.id)"
        state = test.step != nil ? "running" : failed == nil ? "passed" : "failed"
        startedAt = test.startedAt.text
        steps = BotTest.Step.allCases.enumerated().map { place, step in
            guard place < test.results.count else {
                let state = step == test.step ? "running" : failed == nil ? "pending" : "skipped"
                return Step(name: "\(step)", state: state, milliseconds: nil)
            }
            let result = test.results[place]
            return Step(
                name: "\(step)", state: result.failure == nil ? "passed" : "failed",
                milliseconds: result.milliseconds)
        }
        deadline = test.deadline?.text
        failure = failed.map {
            Failure(
                cause: "\($0.cause)", text: $0.cause.explanation,
                detail: $0.detail.isEmpty ? nil : $0.detail.string)
        }
        report = reportLines.joined(separator: "\n")
    }

    private var reportLines: [String] {
        func column(_ text: String, _ width: Int) -> String {
            text + String(repeating: " ", count: max(1, width - text.count))
        }
        var lines = ["Roundhouse \(Roundhouse.version) connection test, \(startedAt): \(state)"]
        for step in steps {
            let result = step.milliseconds.map { column(step.state, 8) + "\($0) ms" }
            lines.append(column(step.name, 12) + (result ?? step.state))
        }
        if let failure { lines.append("Cause (\(failure.cause)): \(failure.text)") }
        if let detail = failure?.detail { lines.append("Detail: \(detail)") }
        return lines
    }
}

extension BotTest.Cause {
    /// The cause and its remedy. The console has the same sentences in its own texts.
    fileprivate var explanation: String {
        switch self {
        case .tokenRejected:
            "Telegram rejects the bot token. Save the current token from BotFather."
        case .otherBot:
            "The token belongs to a bot with another username. Correct the project's bot username."
        case .unreachable:
            "Telegram is unreachable or failing. Check the node's network and proxy, or try later."
        case .rateLimited: "Telegram is limiting this bot's rate. Try again later."
        case .frozen: "Telegram has frozen the bot. Contact Telegram's support."
        case .refused:
            "Telegram refused the request. If you have blocked the bot, unblock it. Otherwise, "
                + "report this result as a bug."
        case .downloadFailed:
            "The picture could not be downloaded, so agents cannot open customers' files. Check "
                + "the node's proxy and any self-hosted Bot API server."
        case .otherPoller:
            "Another program is polling this bot and takes some of its messages. Stop it or "
                + "revoke its token, and test again after a minute."
        case .otherWebhook:
            "Telegram delivers this bot's messages to another program's webhook. Stop that "
                + "program, then register your webhook or switch to long polling."
        case .noWebhook:
            "The bot has no webhook. Stop any other program that removes it, then register it or "
                + "switch to long polling."
        case .webhookFailing:
            "Telegram cannot deliver to the webhook. Check its address, certificate and firewall, "
                + "or switch to long polling. If the error is 401 Unauthorized, Telegram has the "
                + "wrong secret: register the webhook again."
        case .missingUpdates:
            "The webhook is not subscribed to messages or button presses. Register it again."
        case .notOpened:
            "The link's start message did not arrive in time. Test again, open the new link and "
                + "press Start."
        case .notPressed:
            "The button press did not arrive in time. Test again, and press the button in Telegram."
        case .interrupted:
            "The node that ran the test stopped or lost contact with the cluster. Test again."
        }
    }
}
