import APIModels
import Base
import HTTP
import HTTPService
import Routing
import Telegram
import Transport
import Wire

/// Calls Telegram's webhook methods. No call drops pending updates.
package struct WebhookRegistrar {
    /// Receives Telegram's confirmation message.
    package typealias Completion = (Result<String, BotCallFailure>) -> Void

    /// Telegram accepts one setWebhook per second. A person's request waits for its turn this many
    /// times, for at most `longestWaitSeconds` each.
    private static let maxWaits = 3
    private static let longestWaitSeconds = 2

    let loop: EventLoop
    let client: BotClient
    let secrets: Keyring

    /// Calls setWebhook with a project's secret. With `waits`, a short rate limit is waited out.
    package func register(
        _ project: Project, at url: Text, waits: Bool = false, completion: @escaping Completion
    ) {
        guard let secret = secrets.open(project.settings.sealedSecret, for: .webhookSecret) else {
            return completion(.failure(.noToken))
        }
        let method = BotMethod.setWebhook(WebhookSettings(url: url, secret: secret))
        call(method, for: project, waits: waits ? Self.maxWaits : 0, completion: completion)
    }

    /// Puts back another program's webhook. Telegram does not reveal its secret or certificate.
    package func restoreForeign(
        _ info: WebhookInfo, of project: Project, completion: @escaping Completion
    ) {
        let settings = WebhookSettings(
            url: info.url, secret: "", maxConnections: Int(clamping: info.maxConnections ?? 40),
            allowedUpdates: info.allowedUpdates ?? [])
        call(.setWebhook(settings), for: project, waits: Self.maxWaits, completion: completion)
    }

    /// Calls deleteWebhook.
    package func remove(_ project: Project, completion: @escaping Completion) {
        call(.deleteWebhook(), for: project, waits: 0, completion: completion)
    }

    /// Calls getWebhookInfo.
    package func askWebhookInfo(
        _ project: Project, completion: @escaping (Result<WebhookInfo, BotCallFailure>) -> Void
    ) {
        send(.getWebhookInfo, for: project) { result in
            completion(
                result.flatMap { body in
                    body["result"].flatMap(WebhookInfo.init).map { .success($0) }
                        ?? .failure(.malformed)
                })
        }
    }

    private func call(
        _ method: BotMethod, for project: Project, waits: Int, completion: @escaping Completion
    ) {
        send(method, for: project) { result in
            if case .failure(let failure) = result, waits > 0,
                (1...Self.longestWaitSeconds).contains(failure.retryAfter)
            {
                _ = loop.schedule(after: .seconds(failure.retryAfter)) {
                    call(method, for: project, waits: waits - 1, completion: completion)
                }
                return
            }
            completion(result.map { $0["description"]?.string ?? "Webhook was set" })
        }
    }

    private func send(
        _ method: BotMethod, for project: Project,
        completion: @escaping (Result<JSONValue, BotCallFailure>) -> Void
    ) {
        guard let token = secrets.open(project.settings.sealedToken, for: .botToken) else {
            return completion(.failure(.noToken))
        }
        client.call(method, token: token) { result in
            completion(
                BotCallFailure.check(result).flatMap { response in
                    guard let body = try? JSONValue.parse(response.body), body["ok"]?.bool == true
                    else { return .failure(.malformed) }
                    return .success(body)
                })
        }
    }

    package static let noToken = Problem.invalid(
        "The project has no bot token, or this cluster cannot decrypt its secrets.",
        hint: "Set the bot token and the webhook secret first.")

    /// Why the Bot API at `apiURL` is certain to refuse a webhook URL. A self-hosted server can
    /// accept any URL, so only Telegram's own rules are checked.
    package static func objection(to url: String, apiURL: String) -> String? {
        guard ServiceURL(apiURL)?.host.lowercased() == "api.telegram.org" else { return nil }
        guard let hook = HookURL(url) else { return "The URL must contain only ASCII characters." }
        if !hook.service.isSecure { return "Telegram delivers webhooks only over HTTPS." }
        if ![443, 80, 88, 8443].contains(hook.service.port) {
            return "Telegram delivers webhooks only to port 443, 80, 88 or 8443."
        }
        return hook.isPrivate ? "Telegram cannot reach \(hook.service.host)." : nil
    }
}
