import Wire

/// How a project shares its bot with the operator's own program (level 4).
public struct BotProgramSettings: Hashable, Sendable {
    /// What happens to the program's messages to a chat that a person has.
    public enum DuringHandover: UInt8, SettingChoice {
        /// They are sent.
        case pass = 0
        /// The program gets an error.
        case refuse = 1

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .pass: "pass"
            case .refuse: "refuse"
            }
        }
    }

    /// The allowed values.
    public enum Limits {
        /// The most handover commands.
        public static let commands = 20
        /// The longest command without its slash, as in Telegram.
        public static let commandBytes = 32
        /// The range of `unreachableSeconds`.
        public static let unreachableSeconds = 1...86_400
        /// The range of `idleSeconds`.
        public static let idleSeconds = 1...604_800
    }

    /// Whether new conversations go to the program.
    public var enabled = false
    /// The commands with which a customer asks for a person, such as `/agent`.
    public var handoverCommands: [Text] = []
    /// How long the program may be unreachable before its customers are handed over.
    public var unreachableSeconds = 120
    /// What happens to the program's messages to a chat that a person has.
    public var duringHandover = DuringHandover.pass
    /// How long after the customer's last message or button press a bot conversation ends.
    public var idleSeconds = 3600

    /// The values that commands and rows omit.
    public init() {}

    /// The settings of a new project.
    public static var standard: BotProgramSettings {
        var settings = BotProgramSettings()
        settings.handoverCommands = ["/agent"]
        return settings
    }

    /// Whether a text is a slash followed by Latin letters, digits and underscores.
    public static func isCommand(_ text: Text) -> Bool {
        text.utf8.first == UInt8(ascii: "/")
            && (1...Limits.commandBytes).contains(text.utf8.count - 1)
            && text.utf8.dropFirst().allSatisfy(\.isOfCommand)
    }

    package var isInRange: Bool {
        handoverCommands.count <= Limits.commands && handoverCommands.allSatisfy(Self.isCommand)
            && Limits.unreachableSeconds.contains(unreachableSeconds)
            && Limits.idleSeconds.contains(idleSeconds)
    }
}

extension BotProgramSettings: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(enabled)
        writer.put(handoverCommands)
        writer.put(Int64(unreachableSeconds))
        writer.put(duringHandover)
        writer.put(Int64(idleSeconds))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        enabled = try reader.take()
        handoverCommands = try reader.take()
        unreachableSeconds = Int(try reader.zigzag())
        duringHandover = try reader.takeCase()
        idleSeconds = Int(try reader.zigzag())
    }
}

/// The callback data of buttons that Roundhouse handles, and that the bot never sees.
public enum BotButton {
    /// Asks for a person.
    public static let agent: Text = "roundhouse:agent"
    private static let prefix: Text = "roundhouse:"

    /// Whether a press is Roundhouse's to answer.
    public static func isReserved(_ data: Text) -> Bool { data.utf8.starts(with: prefix.utf8) }
}

extension ProjectSettings {
    /// Whether a message's text or caption begins with a handover command.
    package func hasHandoverCommand(_ message: InboundMessage) -> Bool {
        guard message.kind == "text" || !message.fileID.isEmpty,
            let command = command(atStartOf: message.text)
        else { return false }
        return botProgram.handoverCommands.contains { $0.lowercased == command }
    }

    /// `/agent` for both `/agent` and `/Agent@this_bot more words`; nil for a command that is meant
    /// for another bot, and for any other message.
    package func command(in message: InboundMessage) -> Text? {
        message.kind == "text" ? command(atStartOf: message.text) : nil
    }

    private func command(atStartOf words: Text) -> Text? {
        let text = words.utf8
        guard text.first == UInt8(ascii: "/") else { return nil }
        let name = text.dropFirst().prefix(while: \.isOfCommand)
        let rest = text[name.endIndex...]
        if rest.first == UInt8(ascii: "@") {
            let addressee = Text(Array(rest.dropFirst().prefix(while: \.isOfCommand)))
            guard addressee.lowercased == botUsername.lowercased else { return nil }
        }
        return Text(Array(text[..<name.endIndex])).lowercased
    }
}

extension InboundMessage {
    /// Whether a message that begins with a command has anything else. No space need follow the
    /// command, and in Chinese usually none does.
    package var hasMoreThanCommand: Bool {
        !fileID.isEmpty
            || text.utf8.dropFirst().contains { !$0.isOfCommand && $0 != UInt8(ascii: "@") }
    }
}

extension UInt8 {
    /// Whether the byte can be part of a command's name or of a username.
    var isOfCommand: Bool { isAlphanumeric || self == UInt8(ascii: "_") }
}
