import Telegram
import Wire

/// `setWebhook`, `deleteWebhook` and `getWebhookInfo`.
struct WebhookMethods {
    let world: World
    let bot: Bot

    /// The largest certificate, in bytes.
    static let maxCertificate = 3 << 20

    /// The kinds of updates that the arguments ask for; an absent or malformed list keeps what was.
    static func readAllowedUpdates(of bot: Bot, _ arguments: Arguments) {
        guard let list = arguments.json("allowed_updates")?.elements else { return }
        let names = list.compactMap { $0.string.map { Text($0.lowercased()) } }
        guard names.count == list.count else { return }
        // Unknown names are ignored, and a list without a known one means the default.
        let kinds = (Bot.defaultUpdates + Bot.optionalUpdates).filter(names.contains)
        bot.allowedUpdates = kinds.isEmpty || kinds == Bot.defaultUpdates ? nil : kinds
    }

    /// Sets the webhook, or deletes it when the URL is empty.
    func set(url: Text, _ arguments: Arguments, answer: @escaping (Reply) -> Void) {
        if !url.isEmpty {
            let now = world.clock.seconds
            if now < bot.nextSetWebhook { return answer(.tooMany(seconds: 1)) }
            bot.nextSetWebhook = now + 1
        }
        let certificate = url.isEmpty ? nil : arguments.upload("certificate")
        let wanted = WebhookDelivery.Settings(
            url: url, secret: url.isEmpty ? "" : arguments["secret_token"],
            maxConnections: Int(arguments.int("max_connections", standard: 40, in: 1...100)),
            certificate: certificate?.bytes,
            fixedAddress: url.isEmpty || arguments["ip_address"].isEmpty
                ? nil : arguments["ip_address"])
        let drops = arguments.bool("drop_pending_updates")
        let isSame = bot.webhook?.settings == wanted || (bot.webhook == nil && url.isEmpty)
        if isSame, !drops, certificate == nil {
            Self.readAllowedUpdates(of: bot, arguments)
            let words: Text =
                url.isEmpty ? "Webhook is already deleted" : "Webhook is already set"
            return answer(.ok(true, description: words))
        }
        let existed = bot.webhook != nil
        if !url.isEmpty {
            bot.longPoll?.end(
                with: .error(409, "Conflict: terminated by setWebhook request"))
        }
        // As with the real server, the old webhook is gone even when the new one is refused.
        bot.webhook?.stop()
        bot.webhook = nil
        if drops { bot.forgetAll() }
        if url.isEmpty {
            let words: Text = existed ? "Webhook was deleted" : "Webhook is already deleted"
            return answer(.ok(true, description: words))
        }
        create(wanted, arguments, answer: answer)
    }

    private func create(
        _ settings: WebhookDelivery.Settings, _ arguments: Arguments,
        answer: @escaping (Reply) -> Void
    ) {
        guard let url = WebURL(settings.url) else {
            return answer(.bad("invalid webhook URL specified"))
        }
        if settings.secret.utf8.count > 256 { return answer(.bad("secret token is too long")) }
        if !settings.secret.isEmpty, !WebhookSettings.isValidSecret(settings.secret) {
            return answer(.bad("secret token contains unallowed characters"))
        }
        if let size = settings.certificate?.count, size > Self.maxCertificate {
            return answer(.bad("certificate size is too big (\(size) bytes)"))
        }
        // The list is stored even if the URL is then refused.
        Self.readAllowedUpdates(of: bot, arguments)
        if !world.options.allowsAnyWebhook {
            guard url.isSecure else {
                return answer(.bad("bad webhook: An HTTPS URL must be provided for webhook"))
            }
            guard [80, 88, 443, 8443].contains(url.port) else {
                return answer(
                    .bad(
                        "bad webhook: Webhook can be set up only on ports 80, 88, 443 or 8443"))
            }
        }
        if bot.refusesNextWebhook {
            bot.refusesNextWebhook = false
            return answer(.bad("bad webhook: Failed to resolve host: Name or service not known"))
        }
        let now = world.clock.seconds
        let host =
            settings.fixedAddress?.string ?? world.names.address(of: url.host, at: now) ?? url.host
        world.resolver.resolve(host: host, port: url.port) {
            [world, bot, token = bot.token] result in
            guard case .success(let addresses) = result, let address = addresses.first else {
                return answer(
                    .bad("bad webhook: Failed to resolve host: Name or service not known"))
            }
            guard world.bot(token: token) != nil else { return answer(.error(401, "Unauthorized")) }
            guard bot.webhook == nil else {
                return answer(.error(409, "Conflict: terminated by other setWebhook"))
            }
            do {
                let delivery = try WebhookDelivery(
                    bot: bot, settings: settings, url: url, address: address, world: world)
                bot.webhook = delivery
                answer(.ok(true, description: "Webhook was set"))
                delivery.updatesArrived()
            } catch {
                // Only an unusable certificate fails here. The server does not say why.
                answer(.bad("bad webhook: Failed to set custom certificate file"))
            }
        }
    }

    /// What `getWebhookInfo` tells.
    func info() -> JSONValue {
        bot.forgetExpired()
        let webhook = bot.webhook
        return JSONValue(present: [
            "url": .text(webhook?.settings.url ?? ""),
            "has_custom_certificate": .bool(webhook?.settings.certificate != nil),
            "pending_update_count": .int(Int64(bot.pending.count)),
            "last_error_date": webhook?.lastError.map { JSONValue.int($0.date) },
            "last_error_message": webhook?.lastError.map { JSONValue.text($0.message) },
            "max_connections": webhook.map { JSONValue.int(Int64($0.settings.maxConnections)) },
            "ip_address": webhook.map { JSONValue.text(Text($0.address.ip)) },
            "allowed_updates": bot.allowedUpdates.map { JSONValue.array($0.map(JSONValue.text)) },
        ])
    }
}
