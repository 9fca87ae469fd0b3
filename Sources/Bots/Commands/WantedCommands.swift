import Crypto
import Routing
import Telegram
import Wire

/// A menu's commands in Telegram's form: one list for each two-letter language, and one for all
/// other languages.
struct WantedCommands: Equatable {
    /// By language; empty for a project without commands.
    private(set) var lists: [Text: [BotCommandInfo]] = [:]

    init(_ commands: [(command: Text, description: Localized)]) {
        guard !commands.isEmpty else { return }
        let languages = commands.flatMap(\.description.versions).compactMap(Self.language)
        for language in Set(languages + [""]) {
            lists[language] = commands.map { command, description in
                // Versions ascend, so `pt` comes before `pt-br`.
                let version = description.versions.first { Self.language(of: $0) == language }
                let text = version?.text ?? description.standard
                return BotCommandInfo(command, description: text.isEmpty ? command : text)
            }
        }
    }

    /// The record of a bot that has exactly these lists.
    var record: CommandLists {
        guard !lists.isEmpty else { return CommandLists() }
        let bodies = calls(replacing: []).flatMap { $0.body() }
        return CommandLists(
            languages: lists.keys.sorted(), digest: Text(Hex.string(SHA256.hash(bodies))))
    }

    /// The calls that set these lists and delete those of the other `languages`.
    func calls(replacing languages: [Text]) -> [BotMethod] {
        Set(languages + lists.keys).sorted().map { language in
            lists[language].map { .setMyCommands($0, language: language) }
                ?? .deleteMyCommands(language: language)
        }
    }

    /// The first part of a version's language, if that is two letters.
    private static func language(of version: Localized.Version) -> Text? {
        let code = version.language.utf8.prefix { $0 != UInt8(ascii: "-") }
        let isValid = code.count == 2 && code.allSatisfy { (0x61...0x7a).contains($0) }
        return isValid ? Text(Array(code)) : nil
    }
}
