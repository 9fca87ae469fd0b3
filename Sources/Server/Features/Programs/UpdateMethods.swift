import APIModels
import Base
import Bots
import HTTP
import NodeRuntime
import Routing
import Telegram
import Wire

/// The Bot API methods that decide how a program gets its updates. None reaches Telegram, where
/// they would disconnect Roundhouse.
extension BotAPIHandler {
    /// Answers one of them.
    func serve(_ method: UpdateMethod, _ call: ProgramCall) {
        let dropsPending = call.arguments.bool("drop_pending_updates")
        switch method {
        case .getUpdates: polls.serve(call)
        case .setWebhook where call.arguments["url"]?.isEmpty == false:
            setProgramWebhook(call, dropsPending: dropsPending)
        case .setWebhook, .deleteWebhook:
            let hadWebhook = state.program(of: call.project).webhook != nil
            commit(
                nil, call, dropsPending: dropsPending,
                description: hadWebhook ? "Webhook was deleted" : "Webhook is already deleted")
        case .getWebhookInfo:
            node.confirmRead { [self] answer in
                guard case .readable = answer else { return call.respond(.clusterUnavailable) }
                call.respond(.botResult(json: webhookInfo(of: call.project)))
            }
        case .logOut:
            polls.endWait(of: call.project)
            commit(nil, call, dropsPending: true, description: nil)
        case .close:
            polls.endWait(of: call.project)
            call.respond(JSONValue.bool(true))
        }
    }

    private func setProgramWebhook(_ call: ProgramCall, dropsPending: Bool) {
        let typed = call.arguments["url"]?.string ?? ""
        let address = ProgramAddress(
            url: typed.contains("://") ? typed : "https://" + typed,
            secret: call.arguments["secret_token"]?.string ?? "")
        guard address.url.utf8.count <= Hook.Limits.url, let url = address.destination else {
            return call.refuse(400, "Bad Request: invalid webhook URL specified")
        }
        guard configuration.hooks.allowsPrivate || !url.isPrivate else {
            return call.refuse(
                400,
                "Bad Request: bad webhook: loopback and private addresses need the node setting "
                    + "hooks.allowPrivate")
        }
        guard address.secret.isEmpty || WebhookSettings.isValidSecret(Text(address.secret)) else {
            return call.refuse(
                400,
                "Bad Request: secret token must be up to 256 letters, digits, _ and -"
            )
        }
        let range = ProgramWebhook.connectionRange
        let wanted = call.arguments.int("max_connections").map { Int(clamping: $0) }
        let connections = wanted ?? ProgramWebhook.defaultConnections
        let old = state.program(of: call.project).webhook
        // The same address keeps its bytes, so that a program in a restart loop stays unreachable.
        let kept = old.flatMap { ProgramAddress($0, secrets) == address ? $0.sealed : nil }
        let webhook = ProgramWebhook(
            sealed: kept ?? address.sealed(with: secrets), origin: Text(url.service.webOrigin),
            maxConnections: UInt32(min(max(connections, range.lowerBound), range.upperBound)))
        var description = webhook == old ? "Webhook is already set" : "Webhook was set"
        if call.arguments.fileNames.contains("certificate") {
            description += "; the certificate is ignored, so the nodes must trust its issuer"
        }
        commit(webhook, call, dropsPending: dropsPending, description: description)
    }

    private func commit(
        _ webhook: ProgramWebhook?, _ call: ProgramCall, dropsPending: Bool, description: String?
    ) {
        let command = ProgramCommand.setWebhook(
            call.project, webhook, allowed: call.allowedUpdates, dropsPending: dropsPending)
        node.submit(.program(command)) { answer in
            if let failure = HTTPResponse.programFailure(of: answer) {
                return call.respond(failure)
            }
            call.respond(JSONValue.bool(true), description: description)
        }
    }

    private func webhookInfo(of project: ProjectID) -> [UInt8] {
        let program = state.program(of: project)
        var json = JSONWriter()
        json.beginObject()
        json.field("url", program.webhook.flatMap { ProgramAddress($0, secrets) }?.url ?? "")
        json.field("has_custom_certificate", false)
        json.field("pending_update_count", program.backlog.count)
        if let at = program.lastErrorAt {
            json.field("last_error_date", at.milliseconds / 1000)
            json.field("last_error_message", program.lastError)
        }
        if let webhook = program.webhook { json.field("max_connections", webhook.maxConnections) }
        if !program.allowedUpdates.names.isEmpty {
            json.key("allowed_updates")
            json.beginArray()
            for name in program.allowedUpdates.names { json.text(name) }
            json.endArray()
        }
        json.endObject()
        return json.bytes
    }
}

extension ProgramCall {
    /// Nil if the argument is missing or no list of texts, which Telegram ignores too.
    var allowedUpdates: AllowedUpdates? {
        guard let elements = arguments.json("allowed_updates")?.elements else { return nil }
        let names = elements.compactMap(\.text)
        return names.count == elements.count ? AllowedUpdates(names) : nil
    }
}
