import Wire

/// What a message of the bot asks of a simulated customer. The texts of questions and FAQ answers
/// are recognised by the wording of the demo's menu, in `cluster/driver/showcase.py`.
enum DemoPrompt {
    /// The data of a menu's buttons.
    case menu([Text])
    /// The data of a rating's buttons, from the lowest score to the highest.
    case rating([Text])
    /// The data of a bot program's buttons.
    case buttons([Text])
    /// A question about an email address, or about anything else.
    case question(isEmail: Bool)
    /// An answer that ends the conversation.
    case end
    case text

    init(_ message: ChatMessage) {
        let data = (message.replyMarkup?["inline_keyboard"]?.elements ?? [])
            .flatMap { $0.elements ?? [] }.compactMap { $0["callback_data"]?.text }
        let text = message.text.string
        if let first = data.first?.string {
            self =
                first.hasPrefix("roundhouse:m:")
                ? .menu(data) : first.hasPrefix("roundhouse:r:") ? .rating(data) : .buttons(data)
        } else if text.hasSuffix("?") || text.hasSuffix("？") {
            self = .question(isEmail: text.contains("email") || text.contains("邮箱"))
        } else {
            self = text.contains("/start") ? .end : .text
        }
    }
}
