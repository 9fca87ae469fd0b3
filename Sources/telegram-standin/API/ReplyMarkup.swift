import Wire

/// The `reply_markup` of a call, read with the rules and errors of Telegram's server.
enum ReplyMarkup {
    /// The rows of buttons that replace the customer's keyboard.
    case keyboard(JSONValue, isOneTime: Bool)
    /// The rows of buttons below the message.
    case inline(JSONValue)
    case removeKeyboard
    case forceReply
    case none
    case invalid(String)

    /// The longest data of a button, in bytes.
    private static let maxCallbackData = 64
    /// The fields besides `url` and `callback_data` that give an inline button its action.
    private static let otherActions = [
        "callback_game", "pay", "switch_inline_query", "switch_inline_query_chosen_chat",
        "switch_inline_query_current_chat", "login_url", "web_app", "copy_text",
    ]

    /// A message has one markup. If several are given, the first in the order of the cases wins.
    init(_ arguments: Arguments) {
        guard let markup = arguments.json("reply_markup") else {
            let isAbsent = arguments["reply_markup"].isEmpty
            self = isAbsent ? .none : .invalid("can't parse reply keyboard markup JSON object")
            return
        }
        let keyboard = markup["keyboard"]?.elements ?? []
        let inline = markup["inline_keyboard"]?.elements ?? []
        if markup.members == nil {
            self = .invalid("object expected as reply markup")
        } else if let problem = Self.problem(keyboard: keyboard) ?? Self.problem(inline: inline) {
            self = .invalid(problem)
        } else if !keyboard.isEmpty {
            self = .keyboard(.array(keyboard), isOneTime: markup["one_time_keyboard"] == true)
        } else if !inline.isEmpty {
            self = .inline(.array(inline))
        } else if markup["remove_keyboard"] == true {
            self = .removeKeyboard
        } else {
            self = markup["force_reply"] == true ? .forceReply : .none
        }
    }

    private static func problem(keyboard rows: [JSONValue]) -> String? {
        for row in rows {
            guard let buttons = row.elements else {
                return "field \"keyboard\" must be an Array of Arrays"
            }
            if buttons.contains(where: { $0.text == nil && $0["text"]?.text == nil }) {
                return "can't parse keyboard button: Can't find field \"text\""
            }
        }
        return nil
    }

    private static func problem(inline rows: [JSONValue]) -> String? {
        for row in rows {
            guard let buttons = row.elements else {
                return "field \"inline_keyboard\" of the InlineKeyboardMarkup must be an Array of "
                    + "Arrays"
            }
            if let problem = buttons.lazy.compactMap(problem(button:)).first { return problem }
        }
        return nil
    }

    private static func problem(button: JSONValue) -> String? {
        let prefix = "can't parse inline keyboard button: "
        if button.members == nil { return prefix + "InlineKeyboardButton must be an Object" }
        if button["text"]?.text == nil { return prefix + "Can't find field \"text\"" }
        if button["url"]?.text?.isEmpty == false { return nil }
        if let data = button["callback_data"]?.text, !data.isEmpty {
            return data.utf8.count > maxCallbackData ? "BUTTON_DATA_INVALID" : nil
        }
        if otherActions.contains(where: { button[$0] != nil }) { return nil }
        return prefix + "Text buttons are unallowed in the inline keyboard"
    }
}
