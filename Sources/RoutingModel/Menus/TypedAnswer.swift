import Wire

/// A customer's message, read as the answer to a menu's question (level 5).
///
/// Every node must read it alike, so the code points are listed here. The standard library's
/// properties change with its Unicode version. The console's `answers.js` has the same rules.
package struct TypedAnswer {
    /// The text or caption without surrounding space; nil if there is none.
    package let text: Text?
    /// Whether the text is the caption of a file.
    package let isCaption: Bool
    private let ownPhoneNumber: Text?
    /// The text without invisible characters, and with ASCII for digits and punctuation. Empty if
    /// it is too long for a number or an address.
    private let plain: [Unicode.Scalar]

    private static let kindsWithCaption: [Text] = [
        "photo", "video", "animation", "audio", "voice", "document",
    ]
    private static let plainBytes = 3 * TypedEmail.bytes
    /// E.164 allows 15 digits.
    private static let phoneDigits = 7...15

    package init(_ message: InboundMessage) {
        isCaption = Self.kindsWithCaption.contains(message.kind)
        let typed = isCaption || message.kind == "text" ? message.text.withoutSurroundingSpace : ""
        text = typed.isEmpty ? nil : typed
        ownPhoneNumber = Menu.Answer.phone.legacyValue(in: message)
        let scalars =
            typed.utf8.count > Self.plainBytes
            ? [] : typed.string.unicodeScalars.compactMap(\.plain)
        plain = Array(scalars[...].trimmed { $0 == " " })
    }

    /// The number that the text is, even if it is ambiguous or too long for a number field.
    package var number: TypedNumber? { TypedNumber(plain) }

    /// The answer in its standard form; nil if the message is not an answer of this type.
    package func value(as answer: Menu.Answer) -> Text? {
        switch answer {
        case .text: text
        case .number: number?.value
        case .email: TypedEmail.address(in: plain)
        case .phone: ownPhoneNumber
        case .anyPhone: ownPhoneNumber ?? typedPhoneNumber
        }
    }

    /// The digits, after a plus sign if the customer typed one.
    private var typedPhoneNumber: Text? {
        var rest = plain.drop { $0 == "(" }
        let isInternational = rest.first == "+"
        if isInternational {
            rest.removeFirst()
            // In "+49 (0) 171", the zero is dialled only within the country.
            let trunk = "(0)".unicodeScalars
            if let start = rest.indices.first(where: { rest[$0...].starts(with: trunk) }) {
                rest.removeSubrange(start..<start + trunk.count)
            }
        }
        let digits = rest.filter(\.isASCIIDigit)
        guard Self.phoneDigits.contains(digits.count),
            rest.allSatisfy({ $0.isASCIIDigit || $0.isAny(of: " -./()") })
        else { return nil }
        return Text(scalars: (isInternational ? ["+"] : []) + digits)
    }
}

extension Unicode.Scalar {
    /// The zero of each run of ten decimal digits in Unicode 16.
    private static let zeros: [UInt32] = [
        0x660, 0x6f0, 0x7c0, 0x966, 0x9e6, 0xa66, 0xae6, 0xb66, 0xbe6, 0xc66, 0xce6, 0xd66, 0xde6,
        0xe50, 0xed0, 0xf20, 0x1040, 0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50,
        0x1bb0, 0x1c40, 0x1c50, 0xa620, 0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0, 0x104a0,
        0x10d30, 0x10d40, 0x11066, 0x110f0, 0x11136, 0x111d0, 0x112f0, 0x11450, 0x114d0, 0x11650,
        0x116c0, 0x116d0, 0x116da, 0x11730, 0x118e0, 0x11950, 0x11bf0, 0x11c50, 0x11d50, 0x11da0,
        0x11f50, 0x16130, 0x16a60, 0x16ac0, 0x16b50, 0x16d70, 0x1ccf0, 0x1d7ce, 0x1d7d8, 0x1d7e2,
        0x1d7ec, 0x1d7f6, 0x1e140, 0x1e2f0, 0x1e4f0, 0x1e5f1, 0x1e950, 0x1fbf0,
    ]

    /// The ASCII character that this one stands for, or else itself; nil if it is invisible.
    var plain: Unicode.Scalar? {
        switch value {
        case 0...0x20, 0xa0, 0x2000...0x200a, 0x202f, 0x3000: return " "
        case 0x21...0x7f: return self
        case 0xad, 0x61c, 0x200b...0x200f, 0x202a...0x202e, 0x2060...0x2069, 0x20e3,
            0xfe00...0xfe0f, 0xfeff:
            return nil
        case 0xff01...0xff5e: return Unicode.Scalar(UInt8(value - 0xfee0))
        case 0x3002: return "."
        case 0x60c: return ","
        case 0x66c, 0x2019: return "'"
        case 0x2010...0x2013, 0x2212: return "-"
        default:
            guard let zero = Self.zeros.first(where: { $0 > value &- 10 }), zero <= value else {
                return self
            }
            return Unicode.Scalar(UInt8(ascii: "0") + UInt8(value - zero))
        }
    }

    var isASCIIDigit: Bool { (0x30...0x39).contains(value) }

    func isAny(of characters: String) -> Bool { characters.unicodeScalars.contains(self) }
}

extension ArraySlice<Unicode.Scalar> {
    /// The slice without the matching characters at either end.
    func trimmed(_ isDropped: (Unicode.Scalar) -> Bool) -> Self {
        var rest = drop(while: isDropped)
        while let last = rest.last, isDropped(last) { rest.removeLast() }
        return rest
    }
}

extension Text {
    init(scalars: some Sequence<Unicode.Scalar>) {
        self.init(String(String.UnicodeScalarView(scalars)))
    }

    package var withoutSurroundingSpace: Text {
        var bytes = utf8.drop { $0 <= 0x20 }
        while let last = bytes.last, last <= 0x20 { bytes.removeLast() }
        return Text(Array(bytes))
    }
}
