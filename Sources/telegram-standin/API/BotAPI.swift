import HTTP
import Telegram
import Wire

/// The Bot API: the path leads to a bot and a method, the method to an answer.
struct BotAPI {
    let world: World

    /// How a call ends; nil closes the connection without an answer.
    typealias Answer = (HTTPResponse?) -> Void

    /// Answers `/bot<token>/<method>`; `path` is what follows `/bot`.
    func handle(_ request: HTTPRequest, path: [UInt8], answer: @escaping Answer) {
        guard request.method == .get || request.method == .post else {
            return answer(
                Reply.error(405, "Method Not Allowed: unsupported HTTP request method").response)
        }
        guard let slash = path.firstIndex(of: UInt8(ascii: "/")) else {
            return answer(Reply.error(404, "Not Found").response)
        }
        let token = Text(URLEncoding.decode(path[..<slash]))
        let method = String(decoding: path[(slash + 1)...], as: UTF8.self).lowercased()
        guard BotToken.isValid(token) else {
            return answer(Reply.error(401, "Unauthorized: invalid token specified").response)
        }
        guard let bot = world.bot(token: token) else {
            return answer(Reply.error(401, "Unauthorized").response)
        }
        let arguments = Arguments(request: request)
        bot.afterTransit {
            call(method, of: bot, arguments) { response in bot.afterTransit { answer(response) } }
        }
    }

    /// Calls a method, with whatever was asked to go wrong.
    func call(
        _ method: String, of bot: Bot, _ arguments: Arguments, answer: @escaping Answer
    ) {
        let isKnown = Self.methods.contains(method)
        world.calls[isKnown ? method : "unknown", default: 0] += 1
        bot.note(call: method, arguments)
        if world.clock.seconds < bot.loggedOutUntil { return answer(Reply.loggedOut.response) }
        guard bot.dataCentre.isLost, isKnown, !Self.localMethods.contains(method) else {
            return attempt(method, of: bot, arguments, answer: answer)
        }
        if !bot.dataCentre.hold(call: { attempt(method, of: bot, arguments, answer: answer) }) {
            answer(Reply.tooMany(seconds: 60).response)
        }
    }

    private func attempt(
        _ method: String, of bot: Bot, _ arguments: Arguments, answer: @escaping Answer
    ) {
        let done: (Reply) -> Void = { answer($0.response) }
        if Self.writesMessage(method),
            let seconds = bot.floodWaits.remaining(
                for: arguments.int("chat_id"), now: world.clock.machineSeconds)
        {
            return done(.tooMany(seconds: seconds))
        }
        switch bot.faults.take(for: method) {
        case nil: perform(method, of: bot, arguments, answer: done)
        case .fail(let code, let description, let retryAfter):
            done(retryAfter.map { .tooMany(seconds: $0) } ?? .error(code, description))
        case .gateway(let status):
            let page = "<html><body><h1>Error \(status)</h1></body></html>"
            answer(HTTPResponse(status: status, contentType: "text/html", body: Array(page.utf8)))
        case .drop: answer(nil)
        case .dropAfterwards: perform(method, of: bot, arguments) { _ in answer(nil) }
        case .delay(let milliseconds):
            _ = world.loop.schedule(after: .milliseconds(milliseconds)) {
                perform(method, of: bot, arguments, answer: done)
            }
        case .delayAnswer(let milliseconds):
            perform(method, of: bot, arguments) { reply in
                _ = world.loop.schedule(after: .milliseconds(milliseconds)) { done(reply) }
            }
        case .slow429(let isStored):
            if isStored { perform(method, of: bot, arguments) { _ in } }
            world.clock.after(7) { done(.tooMany(seconds: 8)) }
        }
    }

    /// Whether a method sends or edits a message.
    static func writesMessage(_ method: String) -> Bool {
        method != "sendchataction"
            && ["send", "edit", "copy", "forward"].contains(where: method.hasPrefix)
    }

    /// The methods that the server answers without asking the data centre.
    private static let localMethods: Set<String> = [
        "getme", "getupdates", "setwebhook", "deletewebhook", "getwebhookinfo", "close", "logout",
    ]

    /// The methods there are, in lower case.
    static let methods: Set<String> = [
        "getme", "setwebhook", "deletewebhook", "getwebhookinfo", "getupdates", "sendmessage",
        "editmessagetext", "editmessagecaption", "deletemessage", "sendphoto", "senddocument",
        "sendaudio", "sendvideo", "sendvoice", "sendvideonote", "sendanimation", "sendsticker",
        "sendmediagroup", "sendchataction", "getfile", "answercallbackquery", "getchat",
        "setmycommands", "getmycommands", "deletemycommands", "setchatmenubutton",
        "setmydescription", "setmyshortdescription", "editmessagereplymarkup", "deletemessages",
        "copymessage", "forwardmessage", "sendlocation", "sendinvoice", "answerprecheckoutquery",
        "answerinlinequery", "close", "logout", "getchatmember", "getchatadministrators",
        "getchatmembercount", "leavechat", "getbusinessconnection", "readbusinessmessage",
        "deletebusinessmessages",
    ]

    private func perform(
        _ method: String, of bot: Bot, _ arguments: Arguments, answer: @escaping (Reply) -> Void
    ) {
        let messages = MessageMethods(world: world, bot: bot, arguments: arguments)
        let commands = CommandMethods(bot: bot, arguments: arguments)
        switch method {
        case "getme": answer(.ok(Self.me(bot)))
        case "setwebhook", "deletewebhook":
            WebhookMethods(world: world, bot: bot).set(
                url: method == "setwebhook" ? arguments["url"] : "", arguments, answer: answer)
        case "getwebhookinfo": answer(.ok(WebhookMethods(world: world, bot: bot).info()))
        case "getupdates": LongPoll.begin(bot, arguments, answer: answer)
        case "sendmessage": answer(messages.sendMessage())
        case "editmessagetext": answer(messages.editMessageText())
        case "editmessagecaption": answer(messages.editMessageCaption())
        case "deletemessage": answer(messages.deleteMessage())
        case "sendphoto": answer(messages.sendFile("photo"))
        case "senddocument": answer(messages.sendFile("document"))
        case "sendaudio": answer(messages.sendFile("audio"))
        case "sendvideo": answer(messages.sendFile("video"))
        case "sendvoice": answer(messages.sendFile("voice"))
        case "sendvideonote": answer(messages.sendFile("video_note"))
        case "sendanimation": answer(messages.sendFile("animation"))
        case "sendsticker": answer(messages.sendFile("sticker"))
        case "sendmediagroup": answer(messages.sendMediaGroup())
        case "sendchataction": answer(messages.sendChatAction())
        case "answercallbackquery": answer(messages.answerCallbackQuery())
        case "getfile": answer(messages.getFile())
        case "getchat": answer(messages.getChat())
        case "getchatmember": answer(messages.getChatMember())
        case "getchatadministrators": answer(messages.getChatAdministrators())
        case "getchatmembercount": answer(messages.getChatMemberCount())
        case "leavechat": answer(messages.leaveChat())
        case "getbusinessconnection": answer(messages.getBusinessConnection())
        case "readbusinessmessage": answer(messages.readBusinessMessage())
        case "deletebusinessmessages": answer(messages.deleteBusinessMessages())
        case "editmessagereplymarkup": answer(messages.editMessageReplyMarkup())
        case "deletemessages": answer(messages.deleteMessages())
        case "copymessage": answer(messages.copyMessage(isForward: false))
        case "forwardmessage": answer(messages.copyMessage(isForward: true))
        case "sendlocation": answer(messages.sendLocation())
        case "sendinvoice": answer(messages.sendInvoice())
        case "answerprecheckoutquery": answer(bot.answerCheckout(arguments))
        case "answerinlinequery": answer(bot.answerInlineQuery(arguments))
        case "setmycommands": answer(commands.set(arguments.json("commands")?.elements ?? []))
        case "deletemycommands": answer(commands.set([]))
        case "getmycommands": answer(commands.get())
        case "logout":
            world.logOut(bot)
            answer(.ok(true))
        case "setchatmenubutton", "setmydescription", "setmyshortdescription", "close":
            answer(.ok(true))
        default: answer(.error(404, "Not Found: method not found"))
        }
    }

    /// What `getMe` tells beyond the sender of a message.
    private static func me(_ bot: Bot) -> JSONValue {
        let abilities: [JSONValue.Member] = [
            .init("can_join_groups", .bool(bot.joinsGroups)),
            .init("can_read_all_group_messages", .bool(!bot.isPrivacyModeOn)),
            .init("supports_inline_queries", false),
            .init("can_connect_to_business", .bool(bot.connectsToBusiness)),
            .init("has_main_web_app", false),
        ]
        return .object((bot.userJSON.members ?? []) + abilities)
    }

    /// Answers `/file/bot<token>/<path>`; `path` is what follows `/file/bot`.
    func download(path: [UInt8]) -> HTTPResponse {
        guard let slash = path.firstIndex(of: UInt8(ascii: "/")),
            let bot = world.bot(token: Text(URLEncoding.decode(path[..<slash]))),
            let file = bot.files.download(
                Text(URLEncoding.decode(path[(slash + 1)...])), now: world.clock.seconds)
        else { return Reply.error(404, "Not Found").response }
        return HTTPResponse(
            status: 200, contentType: "application/octet-stream", body: file.bytes)
    }
}
