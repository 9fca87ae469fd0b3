import Wire

/// Message methods that bot programs call and Roundhouse itself does not.
extension MessageMethods {
    func sendLocation() -> Reply {
        guard let latitude = arguments.json("latitude"), let longitude = arguments.json("longitude")
        else { return .bad("latitude or longitude is empty") }
        let location: JSONValue = ["latitude": latitude, "longitude": longitude]
        return send(.other(kind: "location", location))
    }

    func sendInvoice() -> Reply {
        for name: Text in ["title", "description", "payload", "currency"]
        where arguments[name].isEmpty {
            return .bad("parameter \"\(name)\" is required")
        }
        guard let prices = arguments.json("prices")?.elements else {
            return .bad("can't parse prices JSON object")
        }
        let total = prices.reduce(0) { $0 &+ ($1["amount"]?.int ?? 0) }
        guard total > 0 else { return .bad("CURRENCY_TOTAL_AMOUNT_INVALID") }
        let invoice: JSONValue = [
            "title": .text(arguments["title"]), "description": .text(arguments["description"]),
            "start_parameter": .text(arguments["start_parameter"]),
            "currency": .text(arguments["currency"]), "total_amount": .int(total),
        ]
        return send(.other(kind: "invoice", invoice)) {
            $0.invoicePayload = arguments["payload"]
        }
    }

    /// `forwardMessage` returns the new message, and `copyMessage` only its ID.
    func copyMessage(isForward: Bool) -> Reply {
        guard let source = arguments.int("from_chat_id").flatMap({ bot.conversations[$0] }),
            let original = arguments.int("message_id").flatMap(source.message)
        else { return .bad("message to \(isForward ? "forward" : "copy") not found") }
        let origin: JSONValue = [
            "type": "user", "sender_user": original.json(in: source)["from"] ?? nil,
            "date": .int(original.date),
        ]
        let reply = send(original.content) {
            ($0.text, $0.entities) = (original.text, original.entities)
            if isForward { $0.fields = [.init("forward_origin", origin)] }
        }
        guard !isForward, case .ok(let message, _) = reply else { return reply }
        return .ok(["message_id": message["message_id"] ?? nil])
    }

    /// Messages that do not exist are skipped.
    func deleteMessages() -> Reply {
        guard let ids = arguments.json("message_ids")?.elements else {
            return .bad("message identifiers are not specified")
        }
        return inChat(.write) { conversation in
            delete(ids.compactMap { $0.int.flatMap(conversation.message) }, in: conversation)
        }
    }
}
