import Routing
import Wire

extension Keyboard {
    /// The Bot API's `reply_markup`.
    var markup: JSONValue {
        switch self {
        case .inline(let rows):
            return ["inline_keyboard": .array(rows.map { .array($0.map(Self.inlineButton)) })]
        case .requestContact(let label, let others):
            let button: JSONValue = ["text": .text(label), "request_contact": true]
            let rows: [JSONValue] = [[button]] + others.map { [["text": .text($0)]] }
            return ["keyboard": .array(rows), "resize_keyboard": true, "one_time_keyboard": true]
        case .forceReply: return ["force_reply": true]
        case .remove: return ["remove_keyboard": true]
        }
    }

    private static func inlineButton(_ button: BotMessage.Button) -> JSONValue {
        button.url.isEmpty
            ? ["text": .text(button.text), "callback_data": .text(button.data)]
            : ["text": .text(button.text), "url": .text(button.url)]
    }
}
