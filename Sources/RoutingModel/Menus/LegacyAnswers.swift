import Wire

// How level 4 reads an answer. These rules are frozen; `TypedAnswer` has the current ones.
extension Menu.Answer {
    /// The longest address that SMTP allows.
    fileprivate static let emailBytes = 254

    /// The answer as the profile stores it; nil if the message is not an answer of this type.
    package func legacyValue(in message: InboundMessage) -> Text? {
        let text = message.kind == "text" ? message.text.withoutSurroundingSpace : ""
        switch self {
        case .text: return text.isEmpty ? nil : text
        case .number: return text.narrowed.flatMap(CustomerField.decimal)
        case .email: return text.narrowed.flatMap { Self.isEmail($0) ? $0 : nil }
        case .anyPhone: return nil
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
}
