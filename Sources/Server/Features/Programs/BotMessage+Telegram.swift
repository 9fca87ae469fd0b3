import Bots
import HTTP
import Routing
import Telegram
import Wire

extension BotMessage {
    /// The most messages of one call: the limit of `deleteMessages` and `copyMessages`.
    static let maxMessages = 100
    /// Buttons are kept until there are this many, or their texts have `maxButtonBytes`.
    private static let maxButtons = 300
    private static let maxButtonBytes = 32 << 10
    /// The longest caption of a copy: 1,024 characters and their markup.
    private static let maxCaptionBytes = 8 << 10

    /// What a call did in private chats, judged by Telegram's response.
    static func all(
        by method: ProgramMethod, _ arguments: BotArguments, _ response: HTTPResponse
    ) -> [(user: TelegramID, message: BotMessage)] {
        guard method.sends || method.edits || method.deletes, !arguments.isForBusinessAccount,
            case .ok(let result) = BotAnswer.classify(status: response.status, body: response.body)
        else { return [] }
        if method.deletes {
            guard let user = arguments.customer else { return [] }
            return deletedIDs(method, arguments).map { (user, BotMessage(.deleted, messageID: $0)) }
        }
        let markup = arguments.json("reply_markup")
        return (result.elements ?? [result]).prefix(maxMessages).compactMap { value in
            var message: BotMessage
            let user: TelegramID
            if value["chat"] != nil {
                guard let sent = Message(result: value), sent.chat.id > 0 else { return nil }
                message = BotMessage(method.edits ? .edited : .sent, sent)
                user = TelegramID(sent.chat.id)
            } else {
                // Of a copy, Telegram returns only the ID.
                guard method.sends, let id = value["message_id"]?.int,
                    let customer = arguments.customer
                else { return nil }
                let caption = (arguments["caption"] ?? "").shortened(toBytes: maxCaptionBytes)
                message = BotMessage(.sent, messageID: id, kind: copyKind, text: caption)
                user = customer
            }
            // A result never has the reply keyboard.
            message.setButtons(value["reply_markup"] ?? markup)
            return (user, message)
        }
    }

    private static func deletedIDs(_ method: ProgramMethod, _ arguments: BotArguments) -> [Int64] {
        if method.name == "deletemessage" { return arguments.int("message_id").map { [$0] } ?? [] }
        return (arguments.json("message_ids")?.elements ?? []).prefix(maxMessages).compactMap {
            $0.int ?? $0.string.flatMap { Int64($0) }
        }
    }

    init(_ action: Action, _ message: Message) {
        self.init(action, messageID: message.messageID, kind: message.knownKind, text: message.text)
        fileID = message.fileID
        extras = MessageExtras(message, keptText: message.text)
        // At time 0 no date counts as late: the message was sent just now.
        extras.context = MessageContext(message, now: LogTime(milliseconds: 0), isByPerson: false)
    }

    /// Sets the buttons from a `reply_markup`.
    mutating func setButtons(_ markup: JSONValue?) {
        let inline = markup?["inline_keyboard"]?.elements
        var (count, bytes) = (0, 0)
        for row in inline ?? markup?["keyboard"]?.elements ?? [] {
            let kept = (row.elements ?? []).compactMap { value -> Button? in
                // A reply keyboard's button may be just its label.
                guard let label = value.text ?? value["text"]?.text else { return nil }
                let url = value["url"] ?? value["web_app"]?["url"] ?? value["login_url"]?["url"]
                let button = Button(
                    text: label, data: value["callback_data"]?.text ?? "", url: url?.text ?? "")
                count += 1
                bytes += label.utf8.count + button.data.utf8.count + button.url.utf8.count
                return count <= Self.maxButtons && bytes <= Self.maxButtonBytes ? button : nil
            }
            if !kept.isEmpty { buttons.append(kept) }
        }
        isReplyKeyboard = inline == nil && !buttons.isEmpty
    }
}
