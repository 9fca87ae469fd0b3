import Wire

/// Inline queries and checkouts: a customer asks, and the bot has a few seconds to answer.
struct OpenQueries {
    /// What an answer leads to.
    enum Purpose {
        case inline
        /// The chat receives this `successful_payment` if the bot accepts.
        case checkout(Conversation, payment: JSONValue)
    }

    /// The time to answer, in Telegram's seconds.
    static let lifetime = 10.0
    /// The most answers kept.
    static let maxAnswers = 1000

    private var open: [Text: (purpose: Purpose, until: Double)] = [:]
    /// The latest answers by query ID, including those to button presses.
    private(set) var answers: [JSONValue.Member] = []

    mutating func add(_ id: Text, _ purpose: Purpose, now: Double) {
        open = open.filter { $0.value.until > now }
        open[id] = (purpose, now + Self.lifetime)
    }

    /// Closes a query; nil if it is unknown, expired or already answered.
    mutating func take(_ id: Text, now: Double) -> Purpose? {
        open.removeValue(forKey: id).flatMap { $0.until > now ? $0.purpose : nil }
    }

    mutating func record(_ id: Text, _ answer: JSONValue) {
        answers.append(.init(id, answer))
        if answers.count > Self.maxAnswers { answers.removeFirst(Self.maxAnswers / 10) }
    }
}

extension Conversation {
    /// The customer confirms the payment of an invoice; nil if the message is no invoice.
    func pay(_ id: Int64) -> (query: Text, update: Int64?)? {
        guard let message = message(id), let payload = message.invoicePayload,
            case .other(_, let invoice) = message.content
        else { return nil }
        let query = bot.world.newQueryID()
        let order: [JSONValue.Member] = [
            .init("currency", invoice["currency"] ?? nil),
            .init("total_amount", invoice["total_amount"] ?? nil),
            .init("invoice_payload", .text(payload)),
        ]
        let charges: [JSONValue.Member] = [
            .init("telegram_payment_charge_id", .text(Text("telegram-\(query)"))),
            .init("provider_payment_charge_id", .text(Text("provider-\(query)"))),
        ]
        let purpose = OpenQueries.Purpose.checkout(self, payment: .object(order + charges))
        bot.queries.add(query, purpose, now: bot.world.clock.seconds)
        let value = JSONValue.object(
            [.init("id", .text(query)), .init("from", customer.userJSON)] + order)
        let queue = customer.id &+ 4 << 33
        return (query, bot.push("pre_checkout_query", value, queue: queue, lifetime: 150))
    }

    /// The customer types the bot's username and a query.
    func askInline(_ text: Text) -> (query: Text, update: Int64?) {
        let query = bot.world.newQueryID()
        bot.queries.add(query, .inline, now: bot.world.clock.seconds)
        let value: JSONValue = [
            "id": .text(query), "from": customer.userJSON, "chat_type": "sender",
            "query": .text(text), "offset": "",
        ]
        return (query, bot.push("inline_query", value, queue: customer.id &+ 1 << 33, lifetime: 30))
    }
}

extension Bot {
    static let tooOld = "query is too old and response timeout expired or query ID is invalid"

    /// `answerPreCheckoutQuery`.
    func answerCheckout(_ arguments: Arguments) -> Reply {
        let (id, isAccepted) = (arguments["pre_checkout_query_id"], arguments.bool("ok"))
        guard isAccepted || !arguments["error_message"].isEmpty else {
            return .bad("parameter \"error_message\" is required")
        }
        guard case .checkout(let chat, let payment) = queries.take(id, now: world.clock.seconds)
        else { return .bad(Self.tooOld) }
        queries.record(id, ["ok": .bool(isAccepted)])
        if isAccepted { _ = chat.customerSends(.other(kind: "successful_payment", payment)) }
        return .ok(true)
    }

    /// `answerInlineQuery`.
    func answerInlineQuery(_ arguments: Arguments) -> Reply {
        let id = arguments["inline_query_id"]
        guard case .inline = queries.take(id, now: world.clock.seconds) else {
            return .bad(Self.tooOld)
        }
        queries.record(id, ["results": arguments.json("results") ?? []])
        return .ok(true)
    }
}
