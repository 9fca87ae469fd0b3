import Wire

/// The `reply_markup` of a call, read with the rules and errors of Telegram's server and TDLib.
enum ReplyMarkup {
    /// The rows of buttons that replace the customer's keyboard.
    case keyboard(JSONValue, isOneTime: Bool)
    /// The rows of buttons below the message.
    case inline(JSONValue)
    case removeKeyboard
    case forceReply
    case none

    /// The longest data of a button, in bytes.
    private static let maxCallbackData = 64
    /// Further buttons are dropped without an error.
    private static let maxButtonsInRow = 12
    private static let maxButtons = 300
    /// The fields that give an inline button an action without a URL or callback data.
    private static let otherActions = [
        "callback_game", "pay", "switch_inline_query", "switch_inline_query_chosen_chat",
        "switch_inline_query_current_chat", "copy_text",
    ]

    /// A message has one markup. If several are given, the first in the order of the cases wins.
    init(_ arguments: Arguments) throws(BadRequest) {
        guard let markup = arguments["reply_markup"].isEmpty ? [:] : arguments.json("reply_markup")
        else { throw BadRequest("can't parse reply keyboard markup JSON object") }
        if markup.members == nil { throw BadRequest("object expected as reply markup") }
        let keyboard = try Self.rows(
            markup["keyboard"], field: "\"keyboard\"", button: Self.keyboardButton)
        let inline = try Self.rows(
            markup["inline_keyboard"], field: "\"inline_keyboard\" of the InlineKeyboardMarkup",
            button: Self.inlineButton)
        if !keyboard.isEmpty {
            self = .keyboard(.array(keyboard), isOneTime: markup["one_time_keyboard"] == true)
        } else if !inline.isEmpty {
            self = .inline(.array(inline))
        } else if markup["remove_keyboard"] == true {
            self = .removeKeyboard
        } else {
            self = markup["force_reply"] == true ? .forceReply : .none
        }
    }

    /// The buttons below a message; other markups show nothing in the message.
    var inlineKeyboard: JSONValue? {
        guard case .inline(let rows) = self else { return nil }
        return ["inline_keyboard": rows]
    }

    /// The rows as Telegram stores them. It drops buttons without a label, and empty rows.
    private static func rows(
        _ value: JSONValue?, field: String, button: (JSONValue) throws(BadRequest) -> JSONValue
    ) throws(BadRequest) -> [JSONValue] {
        var (rows, remaining): ([JSONValue], Int) = ([], maxButtons)
        for row in value?.elements ?? [] {
            guard let written = row.elements else {
                throw BadRequest("field \(field) must be an Array of Arrays")
            }
            let labelled = written.filter {
                ($0.text ?? $0["text"]?.text) != "" || $0["icon_custom_emoji_id"] != nil
            }
            let buttons = try labelled.prefix(min(maxButtonsInRow, remaining)).map(button)
            remaining -= buttons.count
            if !buttons.isEmpty { rows.append(.array(buttons)) }
        }
        return rows
    }

    private static func keyboardButton(_ button: JSONValue) throws(BadRequest) -> JSONValue {
        guard let label = button.string ?? button["text"]?.string else {
            throw BadRequest("can't parse keyboard button: Can't find field \"text\"")
        }
        let text = try cleaned(label, of: "keyboard button", in: button)
        try checkHTTPS(button["web_app"], of: "keyboard button Web App")
        return button.members == nil ? text : button.replacing("text", with: text)
    }

    private static func inlineButton(_ written: JSONValue) throws(BadRequest) -> JSONValue {
        let subject = "inline keyboard button"
        func malformed(_ reason: String) -> BadRequest {
            BadRequest("can't parse \(subject): \(reason)")
        }
        if written.members == nil { throw malformed("InlineKeyboardButton must be an Object") }
        guard let label = written["text"]?.string else {
            throw malformed("Can't find field \"text\"")
        }
        let button = written.replacing("text", with: try cleaned(label, of: subject, in: written))
        if let url = button["url"]?.string, !url.isEmpty {
            let stored =
                if let user = TelegramLink.user(in: url) {
                    "tg://user?id=\(user)"
                } else {
                    FormattedText.cleaned(try TelegramLink.checked(url, of: subject))
                }
            return button.replacing("url", with: .text(Text(stored)))
        }
        if let data = button["callback_data"]?.text, !data.isEmpty {
            if data.utf8.count > maxCallbackData { throw BadRequest("BUTTON_DATA_INVALID") }
            return button
        }
        guard (otherActions + ["login_url", "web_app"]).contains(where: { button[$0] != nil })
        else {
            throw malformed("Text buttons are unallowed in the inline keyboard")
        }
        try checkHTTPS(button["login_url"], of: subject + " login")
        try checkHTTPS(button["web_app"], of: subject + " Web App")
        return button
    }

    private static func cleaned(
        _ label: String, of subject: String, in button: JSONValue
    ) throws(BadRequest) -> JSONValue {
        let text = FormattedText.cleaned(label)
        if text.isEmpty, button["icon_custom_emoji_id"] == nil {
            throw BadRequest("\(subject) text must be non-empty")
        }
        return .text(Text(text))
    }

    private static func checkHTTPS(_ target: JSONValue?, of subject: String) throws(BadRequest) {
        guard let target else { return }
        _ = try TelegramLink.checked(target["url"]?.string ?? "", of: subject, needsHTTPS: true)
    }
}
