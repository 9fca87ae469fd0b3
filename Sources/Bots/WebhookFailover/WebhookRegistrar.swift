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

    // The node's delegate holds this, which is a cycle. The host keeps every node until exit.
    let node: any BotContext

    /// Calls setWebhook with a project's secret, and with the certificate that Telegram needs for
    /// the URL. `waits` marks a person's request, for which a short rate limit is waited out.
    /// Without `ipAddress`, the URL keeps the fixed address that is recorded for it.
    package func register(
        _ project: Project, at url: Text, ipAddress: Text? = nil, waits: Bool = false,
        completion: @escaping Completion
    ) {
        guard let secret = node.secrets.open(project.settings.sealedSecret, for: .webhookSecret)
        else { return completion(.failure(.noToken)) }
        let before = node.state.project(project.id) ?? project
        node.webhookCertificates.supply(for: url, of: project.id, isRequested: waits) { result in
            // A late call must not overwrite the registration of newer settings.
            guard let now = node.state.project(project.id), now.lifecycle == before.lifecycle,
                !now.settings.needsSync(after: before.settings)
            else {
                return completion(
                    .failure(BotCallFailure(.unavailable, "the project changed meanwhile")))
            }
            switch result {
            case .failure(let failure): completion(.failure(failure))
            case .success(let supply):
                let kinds = node.state.updateKinds(of: project.id)
                var settings = WebhookSettings(url: url, secret: secret, allowedUpdates: kinds)
                settings.ipAddress = ipAddress ?? node.state.webhookAddress(of: project.id, at: url)
                call(
                    .setWebhook(settings), certificate: supply.certificate, for: project,
                    waits: waits ? Self.maxWaits : 0
                ) { result in
                    completion(result.map { confirmation($0, of: project, supply.warning) })
                }
            }
        }
    }

    /// Logs a warning about the certificate, and adds it to Telegram's confirmation.
    private func confirmation(_ text: String, of project: Project, _ warning: String?) -> String {
        guard let warning else { return text }
        node.log.warning(
            "telegram webhook registered without a certificate",
            ["project": .count(project.id.rawValue), "reason": .text(warning)])
        return "\(text) without a certificate: \(warning)"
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
        node.webhookCertificates.forget(project.id)
        call(.deleteWebhook(), for: project, waits: 0, completion: completion)
    }

    /// Calls getWebhookInfo.
    package func askWebhookInfo(
        _ project: Project, completion: @escaping (Result<WebhookInfo, BotCallFailure>) -> Void
    ) {
        send(.getWebhookInfo, for: project) { result in
            completion(
                result.flatMap { body in
                    guard let info = body["result"].flatMap(WebhookInfo.init) else {
                        return .failure(.malformed)
                    }
                    node.webhookCertificates.observe(info, of: project.id)
                    return .success(info)
                })
        }
    }

    private func call(
        _ method: BotMethod, certificate: [UInt8]? = nil, for project: Project, waits: Int,
        completion: @escaping Completion
    ) {
        send(method, certificate: certificate, for: project) { result in
            if case .failure(let failure) = result, waits > 0,
                (1...Self.longestWaitSeconds).contains(failure.retryAfter)
            {
                _ = node.loop.schedule(after: .seconds(failure.retryAfter)) {
                    call(
                        method, certificate: certificate, for: project, waits: waits - 1,
                        completion: completion)
                }
                return
            }
            completion(result.map { $0["description"]?.string ?? "Webhook was set" })
        }
    }

    private func send(
        _ method: BotMethod, certificate: [UInt8]? = nil, for project: Project,
        completion: @escaping (Result<JSONValue, BotCallFailure>) -> Void
    ) {
        guard let token = node.secrets.botToken(of: project) else {
            return completion(.failure(.noToken))
        }
        let read: BotClient.Completion = { result in
            completion(
                BotCallFailure.check(result).flatMap { response in
                    guard let body = try? JSONValue.parse(response.body), body["ok"]?.bool == true
                    else { return .failure(.malformed) }
                    return .success(body)
                })
        }
        let client = node.delivery.client
        if case .setWebhook(let settings) = method {
            client.setWebhook(settings, certificate: certificate, token: token, completion: read)
        } else {
            client.call(method, token: token, completion: read)
        }
    }

    /// Whether the Bot API at `apiURL` is Telegram's own server.
    static func isTelegram(_ apiURL: String) -> Bool {
        ServiceURL(apiURL)?.host == "api.telegram.org"
    }

    /// Why the Bot API at `apiURL` is certain to refuse a webhook URL. A self-hosted server can
    /// accept any URL, so only Telegram's own rules are checked.
    package static func objection(to url: String, apiURL: String) -> String? {
        guard isTelegram(apiURL) else { return nil }
        guard let hook = HookURL(url) else { return "The URL must contain only ASCII characters." }
        if !hook.service.isSecure { return "Telegram delivers webhooks only over HTTPS." }
        if ![443, 80, 88, 8443].contains(hook.service.port) {
            return "Telegram delivers webhooks only to port 443, 80, 88 or 8443."
        }
        return hook.isPrivate ? "Telegram cannot reach \(hook.service.host)." : nil
    }

    /// The usual spelling of a webhook's fixed IP address; nil if the Bot API at `apiURL` would
    /// refuse it. Telegram's own server connects only to public IPv4 addresses.
    package static func ipAddress(_ typed: String, apiURL: String) -> Text? {
        guard let address = SocketAddress(ip: typed, port: 443),
            !isTelegram(apiURL) || (address.isPublic && !address.isIPv6)
        else { return nil }
        return Text(address.ip)
    }
}
