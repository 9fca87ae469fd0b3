import Wire

/// What a customer's message can mean to a menu. The ingress decides this, because the routing
/// journal keeps no text to decide it from.
public struct MenuReading: Hashable, Sendable {
    /// The menu's command that the message begins with; empty if there is none.
    public var command: Text
    /// The types of questions that the message answers. A command has `text` if words follow it.
    public var answers: [Menu.Answer]

    /// A reading of these parts.
    public init(command: Text = "", answers: [Menu.Answer] = []) {
        (self.command, self.answers) = (command, answers)
    }

    package var forJournal: MenuReading { MenuReading(command: command.masked, answers: answers) }
}

extension MenuReading: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(command)
        writer.put(answers)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(command: try r.take(), answers: try r.take())
    }
}

extension Menu.Answer: Coded {}

extension Menu.Answer {
    /// The longest address that SMTP allows.
    fileprivate static let emailBytes = 254

    /// The answer as the profile stores it; nil if the message is not an answer of this type.
    package func value(in message: InboundMessage) -> Text? {
        let text = message.kind == "text" ? message.text.withoutSurroundingSpace : ""
        switch self {
        case .text: return text.isEmpty ? nil : text
        case .number: return text.narrowed.flatMap(CustomerField.decimal)
        case .email: return text.narrowed.flatMap { Self.isEmail($0) ? $0 : nil }
        case .phone:
            guard let number = message.extras.ownPhoneNumber, !number.isEmpty else { return nil }
            let plus = UInt8(ascii: "+")
            return number.utf8.first == plus ? number : Text([plus] + number.utf8)
        }
    }

    /// One `@` between a name and a domain with a dot. Letters of any script are allowed.
    private static func isEmail(_ text: Text) -> Bool {
        guard text.utf8.count <= emailBytes,
            text.utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7f && !"\"(),:;<>[\\]".utf8.contains($0) })
        else { return false }
        let parts = text.utf8.split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
        guard parts.count == 2, !parts[0].isEmpty else { return false }
        let labels = parts[1].split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        return labels.count >= 2 && !labels.contains(where: \.isEmpty)
    }
}

extension Text {
    /// The text with ASCII in place of the full-width forms that Chinese and Japanese keyboards
    /// type; nil if it is too long for a number or an address.
    fileprivate var narrowed: Text? {
        guard utf8.count <= 3 * Menu.Answer.emailBytes else { return nil }
        guard utf8.contains(where: { $0 >= 0x80 }) else { return self }
        let scalars = string.unicodeScalars.map { scalar -> Unicode.Scalar in
            switch scalar.value {
            case 0xff01...0xff5e: Unicode.Scalar(UInt8(scalar.value - 0xfee0))
            case 0x3000: " "
            case 0x3002: "."
            default: scalar
            }
        }
        return Text(String(String.UnicodeScalarView(scalars))).withoutSurroundingSpace
    }

    package var withoutSurroundingSpace: Text {
        var bytes = utf8.drop { $0 <= 0x20 }
        while let last = bytes.last, last <= 0x20 { bytes.removeLast() }
        return Text(Array(bytes))
    }
}
