import APIModels
import Base
import HTTP
import HTTPService
import Routing
import Telegram
import Wire

/// Registers a project's webhook at Telegram, and asks Telegram about it.
package struct WebhookRegistrar {
    let client: BotClient
    let secrets: Secrets

    /// Calls setWebhook with a project's secret; gives what Telegram said.
    package func register(
        _ project: Project, at url: Text,
        completion: @escaping (Result<String, Problem>) -> Void
    ) {
        let settings = project.settings
        guard let token = secrets.open(settings.sealedToken, for: .botToken),
            let secret = secrets.open(settings.sealedSecret, for: .webhookSecret)
        else { return completion(.failure(Self.noToken)) }
        let method = BotMethod.setWebhook(WebhookSettings(url: url, secret: secret))
        client.call(method, token: token) { result in
            completion(
                Self.result(of: result).map { body in
                    let said = (try? JSONValue.parse(body))?["description"]?.string
                    return said ?? "Webhook was set"
                })
        }
    }

    /// Calls getWebhookInfo.
    package func askWebhookInfo(
        _ token: Text, completion: @escaping (Result<WebhookInfo, Problem>) -> Void
    ) {
        client.call(.getWebhookInfo, token: token) { result in
            completion(
                Self.result(of: result).flatMap { body in
                    guard let value = (try? JSONValue.parse(body))?["result"],
                        let info = WebhookInfo(value)
                    else {
                        return .failure(
                            Self.telegramProblem("The Bot API response has an unexpected format."))
                    }
                    return .success(info)
                })
        }
    }

    /// The body of a good answer, or what is wrong in words for people.
    private static func result(
        of result: Result<HTTPResponse, BotClient.Failure>
    ) -> Result<[UInt8], Problem> {
        switch result {
        case .failure(.notSent(let reason)), .failure(.lost(let reason)):
            return .failure(telegramProblem(BotToken.redacted(Text(reason)).string))
        case .success(let response):
            let answer = BotAnswer.classify(
                status: response.status, retryAfter: response.header("Retry-After"),
                body: response.body)
            switch answer {
            case .ok: return .success(response.body)
            case .retryAfter(_, let reason), .unavailable(let reason):
                return .failure(telegramProblem(reason.string))
            case .failed(let failure):
                return .failure(telegramProblem(failure.description.string))
            }
        }
    }

    package static let noToken = Problem.invalid(
        "The project has no bot token, or this cluster cannot decrypt its secrets.",
        hint: "Set the bot token and the webhook secret first.")

    private static func telegramProblem(_ reason: String) -> Problem {
        Problem(
            502, "telegram", "Telegram request failed", detail: reason,
            hint: "Check the bot's token and that Telegram can reach the URL over HTTPS.")
    }
}
