import Telegram
import Wire

/// `setMyCommands` and its siblings. A bot has one list for each scope and language.
struct CommandMethods {
    let bot: Bot
    let arguments: Arguments

    private static let maxCommands = 100
    private static let maxName = 32
    private static let maxDescription = 256

    /// An empty list deletes the one before.
    func set(_ commands: [JSONValue]) -> Reply {
        guard let key else { return Self.badLanguage }
        if let problem = commands.lazy.compactMap(Self.problem).first { return .bad(problem) }
        if commands.count > Self.maxCommands { return .bad("BOT_COMMANDS_TOO_MUCH") }
        bot.commands[key] = commands.isEmpty ? nil : .array(commands)
        return .ok(true)
    }

    /// Exactly the list of the scope and language, without falling back to another.
    func get() -> Reply {
        key.map { .ok(bot.commands[$0] ?? []) } ?? Self.badLanguage
    }

    /// The list that a customer sees: that of the narrowest scope, in their language if it has one.
    static func visible(to customer: Customer, of bot: Bot) -> JSONValue {
        let language = customer.languageCode.string.prefix { $0 != "-" }
        for scope in ["chat\(customer.id)", "all_private_chats", "default"] {
            if let list = bot.commands["\(scope)/\(language)"] ?? bot.commands["\(scope)/"] {
                return list
            }
        }
        return []
    }

    private static let badLanguage = Reply.bad("invalid language code specified")

    /// The key in `Bot.commands`; nil unless the language is absent or two lower-case letters.
    private var key: String? {
        let language = arguments["language_code"].utf8
        guard language.isEmpty || language.count == 2, language.allSatisfy(Self.isLetter) else {
            return nil
        }
        let scope = arguments.json("scope")
        let ids = ["chat_id", "user_id"].compactMap { scope?[$0]?.int }.map { "\($0)" }
        return
            "\(scope?["type"]?.string ?? "default")\(ids.joined(separator: "+"))/\(Text(language))"
    }

    private static func isLetter(_ byte: UInt8) -> Bool { (0x61...0x7a).contains(byte) }

    private static func trimmed(_ text: Text) -> Text {
        var rest = text.utf8.drop { $0 <= 0x20 }
        while let last = rest.last, last <= 0x20 { rest.removeLast() }
        return Text(Array(rest))
    }

    private static func problem(_ command: JSONValue) -> String? {
        guard let typed = command["command"]?.text, let description = command["description"]?.text
        else { return "can't parse BotCommand: expected a command and a description" }
        var name = trimmed(typed).utf8[...]
        if name.first == UInt8(ascii: "/") { name.removeFirst() }
        let length = MessageText.codePoints(trimmed(description))
        if name.isEmpty { return "command must be non-empty" }
        if name.count > maxName { return "command length must not exceed \(maxName)" }
        if length == 0 { return "command description must be non-empty" }
        if length > maxDescription {
            return "command description length must not exceed \(maxDescription)"
        }
        let isValid = name.allSatisfy { isLetter($0) || (0x30...0x39).contains($0) || $0 == 0x5f }
        return isValid ? nil : "BOT_COMMAND_INVALID"
    }
}
