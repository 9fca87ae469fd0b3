import HTTP
import Wire

/// What tests and people do with the stand-in itself: `/standin/...`, JSON in and out.
///
///     GET    /standin/stats
///     GET    /standin/bots                              POST {token, username, name?}
///     POST   /standin/dns                               {name, addresses}: see `NameServer`
///     POST   /standin/bots/B/revoke                     {token?}
///     POST   /standin/bots/B/renumber                   {from}: restarts the update IDs
///     POST   /standin/bots/B/refuse-webhook             the next webhook's host is unknown
///     POST   /standin/bots/B/webhook-route              {address, error?}: connections to it fail
///     POST   /standin/bots/B/lose-data-centre|restore-data-centre
///     POST   /standin/bots/B/flood-wait                 {seconds, chats?}
///     POST   /standin/bots/B/updates                    {kind: value}: any update; {hex_bytes}
///                                                       in it becomes a string of those bytes
///     POST   /standin/bots/B/configure                  {delay_milliseconds?, rate_limited?,
///                                                       privacy_mode?, joins_groups?,
///                                                       business_mode?, records_requests?}
///     GET    /standin/bots/B/requests                   recorded calls, with their arguments
///     GET    /standin/bots/B/answers                    answers to presses and queries, by ID
///     GET    /standin/bots/B/deliveries?from=N&limit=N  attempts at the webhook
///     GET    /standin/bots/B/calls                      calls that name a chat: when each came
///     POST   /standin/bots/B/faults                     one fault; DELETE forgets all
///     PUT    /standin/customers/C                       {first_name?, last_name?, username?, ...}
///     POST   /standin/customers/C/send|edit|press|block|unblock|deactivate|click
///     POST   /standin/customers/C/react|create_topic|delete_topic|pay|inline_query
///     POST   /standin/customers/C/open                  a `/start` for which no update is sent
///     GET    /standin/chats/B/C                         the chat as the customer sees it
///     POST   /standin/accounts/B/C/ACTION               C's Business account: `AccountControl`
///     GET    /standin/accounts/B/C/PERSON               that account's chat with a person
///     POST   /standin/groups/B                          {title, creator, supergroup?, forum?}
///     POST   /standin/groups/B/CHAT/ACTION              see `GroupControl`
///     GET    /standin/translation/NAME                  POST {fault}: see `FakeTranslator`
///
/// B is a bot's username, number or token, C a customer's number. With `group`, a negative chat
/// ID, the customer acts in that group.
///
/// The response to an ACTION lists the `updates` that it caused. With `intercept`, they are not
/// queued for the bot.
struct ControlAPI {
    let world: World

    /// Answers one request.
    func handle(_ request: HTTPRequest, answer: @escaping BotAPI.Answer) {
        do throws(ControlError) {
            var body: JSONValue = [:]
            if !request.body.isEmpty {
                guard let parsed = try? JSONValue.parse(request.body), parsed.members != nil else {
                    throw ControlError(400, "the body is not a JSON object")
                }
                body = parsed
            }
            let path = request.pathSegments.dropFirst().map(\.string)
            if path.count == 3, path[0] == "customers", path[2] == "click" {
                return try CustomerControl(world: world, body: body)
                    .click(try Self.number(path[1])) { answer(Self.response($0)) }
            }
            answer(Self.response(.success(try route(request, Array(path), body))))
        } catch {
            answer(Self.response(.failure(error)))
        }
    }

    private func route(
        _ request: HTTPRequest, _ path: [String], _ body: JSONValue
    ) throws(ControlError) -> JSONValue {
        switch (request.method, path.first, path.count) {
        case (.get, "stats", 1): return stats()
        case (.get, "bots", 1): return .array(world.bots.map { Self.json($0) })
        case (.post, "bots", 1): return try addBot(body)
        case (.post, "dns", 1):
            guard let name = body["name"]?.string, let addresses = body["addresses"]?.elements
            else { throw ControlError(400, "name and addresses are required") }
            world.names.define(name, addresses: addresses.compactMap(\.string))
            return body
        case (_, "bots", 3):
            let bot = try bot(path[1])
            return try BotControl(world: world, bot: bot)
                .handle(path[2], request, body)
        case (.put, "customers", 2):
            return CustomerControl(world: world, body: body).update(try Self.number(path[1]))
        case (.post, "customers", 3):
            return try CustomerControl(world: world, body: body)
                .act(path[2], try Self.number(path[1]))
        case (.get, "chats", 3):
            let bot = try bot(path[1])
            guard let chat = bot.conversations[try Self.number(path[2])] else {
                throw ControlError(404, "no such chat")
            }
            return Self.json(chat)
        case (.get, "accounts", 4):
            let account = try bot(path[1]).account(of: world.customer(try Self.number(path[2])))
            let person = try Self.number(path[3])
            let more: [JSONValue.Member] = [
                .init("paused", .bool(account.paused.contains(person))),
                .init("read_up_to", account.readUpTo[person].map { .int($0) } ?? nil),
            ]
            let chat = Self.json(account.chat(with: world.customer(person)))
            return .object((chat.members ?? []) + more)
        case (.post, "accounts", 4):
            let account = try bot(path[1]).account(of: world.customer(try Self.number(path[2])))
            return try withUpdates(of: account.bot, body) { () throws(ControlError) in
                try AccountControl(account: account, body: body).act(path[3])
            }
        case (.post, "groups", 2): return try GroupControl.create(for: try bot(path[1]), body)
        case (.post, "groups", 4):
            guard let group = try bot(path[1]).conversations[try Self.number(path[2])]?.group else {
                throw ControlError(404, "no such group")
            }
            return try withUpdates(of: group.bot, body) { () throws(ControlError) in
                try GroupControl(group: group, body: body).act(path[3])
            }
        case (.get, "translation", 2): return .array(world.translator(named: path[1]).requests)
        case (.post, "translation", 2):
            world.translator(named: path[1]).fault = body
            return body
        default: throw ControlError(404, "no such endpoint under /standin")
        }
    }

    /// The result of an action, with the updates that the action caused.
    private func withUpdates(
        of bot: Bot, _ body: JSONValue, _ action: () throws(ControlError) -> JSONValue
    ) throws(ControlError) -> JSONValue {
        var result: JSONValue = [:]
        let intercepts = body["intercept"]?.bool == true
        let updates = try bot.recordingUpdates(intercepts: intercepts) { () throws(ControlError) in
            result = try action()
        }
        return .object((result.members ?? []) + [.init("updates", .array(updates))])
    }

    private func bot(_ name: String) throws(ControlError) -> Bot {
        guard let bot = world.bot(named: Text(name)) else { throw ControlError(404, "no such bot") }
        return bot
    }

    private func addBot(_ body: JSONValue) throws(ControlError) -> JSONValue {
        guard let token = body["token"]?.text, let username = body["username"]?.text else {
            throw ControlError(400, "token and username are required")
        }
        guard
            let bot = world.addBot(
                token: token, username: username, name: body["name"]?.text ?? username)
        else { throw ControlError(409, "the token is invalid, or the bot already exists") }
        return Self.json(bot)
    }

    static func number(_ text: String) throws(ControlError) -> Int64 {
        guard let number = Int64(text) else { throw ControlError(400, "\(text) is not a number") }
        return number
    }

    // MARK: What is shown

    private func stats() -> JSONValue {
        let calls = world.calls.sorted { $0.key < $1.key }
            .map { JSONValue.Member(Text($0.key), .int(Int64($0.value))) }
        return [
            "seconds": .number(Text("\(world.clock.seconds)")), "calls": .object(calls),
            "bots": .array(world.bots.map { Self.json($0) }),
        ]
    }

    static func json(_ bot: Bot) -> JSONValue {
        [
            "id": .int(bot.id), "username": .text(bot.username), "name": .text(bot.name),
            "webhook": .text(bot.webhook?.settings.url ?? ""),
            "updates": .int(Int64(bot.createdUpdates)),
            "next_update_id": .int(bot.nextUpdateID),
            "pending": .int(Int64(bot.pending.count)),
            "delivered": .int(Int64(bot.deliveries.delivered)),
            "failed_attempts": .int(Int64(bot.deliveries.failed)),
            "dropped": .int(Int64(bot.deliveries.dropped)),
            "connections": .int(Int64(bot.webhook?.connectionsOpen ?? 0)),
            "chats": .int(Int64(bot.conversations.count)),
            "faults": .int(Int64(bot.faults.faults.count)),
            "held_calls": .int(Int64(bot.dataCentre.heldCalls.count)),
            "callbacks": [
                "open": .int(Int64(bot.openCallbacks.count)),
                "answered": .int(Int64(bot.callbacksAnswered)),
                "refused": .int(Int64(bot.callbacksRefused)),
            ],
        ]
    }

    static func json(_ chat: Conversation) -> JSONValue {
        [
            "customer": chat.customer.userJSON, "blocked": .bool(chat.isBlocked),
            "started": .bool(chat.isStarted), "actions": .array(chat.actions.map { .text($0) }),
            "keyboard": chat.keyboard ?? nil, "one_time_keyboard": .bool(chat.isKeyboardOneTime),
            "force_reply": chat.forcedReply.map { .int($0) } ?? nil,
            "commands": CommandMethods.visible(to: chat.customer, of: chat.bot),
            "action_topic": chat.actionTopic.map { .int($0) } ?? nil,
            "messages": .array(chat.messages.map { json($0, in: chat) }),
        ]
    }

    static func json(_ message: ChatMessage, in chat: Conversation? = nil) -> JSONValue {
        let isFromOwner = message.sender != nil && message.sender === chat?.account?.owner
        var members: [JSONValue.Member] = [
            .init("message_id", .int(message.id)),
            .init("from", message.isFromBot ? "bot" : isFromOwner ? "owner" : "customer"),
            .init("date", .int(message.date)), .init("kind", .text(message.content.kind)),
            .init("text", .text(message.text)), .init("edited", .bool(message.editDate != nil)),
            .init("deleted", .bool(message.isDeleted)),
        ]
        if let chat, chat.group != nil {
            let sender = JSONValue.object(message.senderFields(in: chat))
            members.append(.init("author", (sender["sender_chat"] ?? sender["from"])?["id"] ?? nil))
        }
        if let replyTo = message.replyTo { members.append(.init("reply_to", .int(replyTo))) }
        if let topic = message.topic { members.append(.init("topic", .int(topic))) }
        if let entities = message.entities { members.append(.init("entities", entities)) }
        if let markup = message.replyMarkup { members.append(.init("reply_markup", markup)) }
        if case .other(_, let value) = message.content { members.append(.init("value", value)) }
        if case .files(_, let files) = message.content, let file = files.last {
            members.append(.init("file_id", .text(file.fileID)))
            members.append(.init("file_name", .text(file.name)))
            members.append(.init("mime_type", .text(file.mimeType)))
            if let seconds = file.seconds { members.append(.init("duration", .int(seconds))) }
            if let group = message.mediaGroup { members.append(.init("album", .text(group))) }
        }
        return .object(members)
    }

    private static func response(_ result: Result<JSONValue, ControlError>) -> HTTPResponse {
        switch result {
        case .success(let value): .json(200, value)
        case .failure(let error): .json(error.status, ["error": .text(Text(error.reason))])
        }
    }
}

/// Why a control request is refused.
struct ControlError: Error {
    let status: Int
    let reason: String
    init(_ status: Int, _ reason: String) {
        self.status = status
        self.reason = reason
    }
}
