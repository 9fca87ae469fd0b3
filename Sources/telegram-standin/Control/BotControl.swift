import HTTP
import Telegram
import Wire

/// Control over one bot.
struct BotControl {
    let world: World
    let bot: Bot

    func handle(
        _ action: String, _ request: HTTPRequest, _ body: JSONValue
    ) throws(ControlError) -> JSONValue {
        switch (request.method, action) {
        case (.post, "revoke"):
            let newToken = body["token"]?.text
            if let newToken, BotToken.botID(of: newToken) != bot.id {
                throw ControlError(400, "the new token must belong to the same bot")
            }
            world.revoke(bot, newToken: newToken)
            return ControlAPI.json(bot)
        case (.post, "renumber"):
            guard let id = body["from"]?.int, (1...2_000_000_000).contains(id), bot.pending.isEmpty
            else {
                throw ControlError(400, "from must be an update ID, and no update may be pending")
            }
            bot.renumber(from: id)
            return ControlAPI.json(bot)
        case (.post, "refuse-webhook"):
            bot.refusesNextWebhook = true
            return ControlAPI.json(bot)
        case (.post, "lose-data-centre"):
            bot.dataCentre.lose()
            return ControlAPI.json(bot)
        case (.post, "restore-data-centre"):
            bot.restoreDataCentre()
            return ControlAPI.json(bot)
        case (.post, "flood-wait"):
            guard let seconds = body["seconds"]?.int else {
                throw ControlError(400, "seconds is required")
            }
            bot.floodWaits.impose(
                on: body["chats"]?.elements?.compactMap(\.int),
                until: world.clock.machineSeconds + Double(seconds))
            return ControlAPI.json(bot)
        case (.post, "webhook-route"):
            guard let address = body["address"]?.string else {
                throw ControlError(400, "address is required, as HOST:PORT")
            }
            bot.unreachableWebhooks[address] = body["error"]?.text
            bot.webhook?.updatesArrived()
            return ControlAPI.json(bot)
        case (.post, "configure"):
            if let milliseconds = body["delay_milliseconds"]?.int {
                guard (0...60_000).contains(milliseconds) else {
                    throw ControlError(400, "delay_milliseconds must be from 0 to 60000")
                }
                bot.roundTrip = .milliseconds(milliseconds)
            }
            if let isLimited = body["rate_limited"]?.bool { bot.isRateLimited = isLimited }
            if let isOn = body["privacy_mode"]?.bool { bot.isPrivacyModeOn = isOn }
            if let isOn = body["joins_groups"]?.bool { bot.joinsGroups = isOn }
            if let isOn = body["business_mode"]?.bool { bot.connectsToBusiness = isOn }
            if let isOn = body["records_requests"]?.bool { bot.requests = isOn ? [] : nil }
            return ControlAPI.json(bot)
        case (.get, "answers"): return .object(bot.queries.answers)
        case (.post, "updates"): return try push(body)
        case (.get, "deliveries"):
            let from = request.queryItem("from").flatMap { Int($0.string) } ?? 0
            let limit = request.queryItem("limit").flatMap { Int($0.string) } ?? 1000
            return bot.deliveries.json(from: from, limit: max(0, limit))
        case (.get, "calls"):
            return .array(
                bot.calls.map { call in
                    let connection = call.businessConnection
                    return JSONValue(present: [
                        "method": .text(Text(call.method)), "chat": .int(call.chat),
                        "milliseconds": .int(call.milliseconds),
                        "business_connection_id": connection.isEmpty ? .none : .text(connection),
                        "topic": call.topic.map(JSONValue.int),
                    ])
                })
        case (.get, "requests"): return .array(bot.requests ?? [])
        case (.post, "faults"):
            guard bot.faults.add(try Self.fault(body)) else {
                throw ControlError(409, "too many faults")
            }
            return ControlAPI.json(bot)
        case (.delete, "faults"):
            bot.faults.clear()
            return ControlAPI.json(bot)
        default: throw ControlError(404, "no such action for a bot")
        }
    }

    /// Any update, as it is: the only member is its kind.
    private func push(_ body: JSONValue) throws(ControlError) -> JSONValue {
        guard let members = body.members, members.count == 1 else {
            throw ControlError(
                400, "the body must have exactly one field: the update's kind and value")
        }
        let kind = members[0].name
        let user =
            members[0].value["chat"]?["id"]?.int ?? members[0].value["from"]?["id"]?.int
        let id = bot.push(
            kind, Self.withBytes(members[0].value), queue: user ?? bot.nextUpdateID,
            lifetime: 86_400)
        return ["update_id": id.map { .int($0) } ?? nil]
    }

    /// Replaces each `{"hex_bytes": "ff00"}` with a string of those bytes.
    private static func withBytes(_ value: JSONValue) -> JSONValue {
        if let hex = value["hex_bytes"]?.text, let bytes = Hex.decode(hex.utf8) {
            return .binaryString(bytes)
        }
        if let elements = value.elements { return .array(elements.map { withBytes($0) }) }
        guard let members = value.members else { return value }
        return .object(members.map { JSONValue.Member($0.name, withBytes($0.value)) })
    }

    /// `{method?, count?, effect, ...}`.
    private static func fault(_ body: JSONValue) throws(ControlError) -> Fault {
        let effect: Fault.Effect
        let milliseconds = Int(clamping: body["milliseconds"]?.int ?? 1000)
        switch body["effect"]?.string {
        case "fail":
            effect = .fail(
                code: Int(clamping: body["code"]?.int ?? 500),
                description: body["description"]?.text ?? "Internal Server Error",
                retryAfter: body["retry_after"]?.int.map { Int(clamping: $0) })
        case "gateway": effect = .gateway(status: Int(clamping: body["code"]?.int ?? 502))
        case "drop": effect = .drop
        case "drop_afterwards": effect = .dropAfterwards
        case "delay": effect = .delay(milliseconds: milliseconds)
        case "delay_answer": effect = .delayAnswer(milliseconds: milliseconds)
        case "slow_429": effect = .slow429(isStored: body["stored"]?.bool ?? false)
        default:
            throw ControlError(
                400,
                "effect must be fail, gateway, drop, drop_afterwards, delay, delay_answer or "
                    + "slow_429")
        }
        return Fault(
            method: body["method"]?.string?.lowercased() ?? "*", effect: effect,
            remaining: Int(clamping: max(1, body["count"]?.int ?? 1)))
    }
}
