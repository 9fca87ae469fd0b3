/// A Unicode scalar with the properties that the scanner asks for repeatedly, looked up once.
struct CodePoint: Equatable, ExpressibleByUnicodeScalarLiteral {
    let scalar: Unicode.Scalar
    /// The value of a decimal digit of any script.
    let digit: UInt8?
    let isLetter: Bool
    /// A digit, or a letter of a script that separates words with spaces.
    let isWordPart: Bool

    init(_ scalar: Unicode.Scalar) {
        self.scalar = scalar
        if scalar.isASCII {
            isLetter = (0x61...0x7a).contains(scalar.value | 0x20)
            digit = (0x30...0x39).contains(scalar.value) ? UInt8(scalar.value - 0x30) : nil
        } else {
            let properties = scalar.properties
            isLetter = properties.isAlphabetic
            let isDecimal = !isLetter && properties.generalCategory == .decimalNumber
            digit = isDecimal ? properties.numericValue.map { UInt8($0) } : nil
        }
        isWordPart = digit != nil || (isLetter && !Self.isInUnspacedScript(scalar))
    }

    init(unicodeScalarLiteral scalar: Unicode.Scalar) { self.init(scalar) }

    /// A text without control characters, and without the direction overrides that could reorder
    /// a number on screen.
    static func safe(_ text: String) -> [CodePoint] {
        text.unicodeScalars.compactMap { scalar in
            switch scalar.value {
            case 0x09, 0x0a: CodePoint(scalar)
            case 0..<0x20, 0x7f...0x9f, 0x202a...0x202e, 0x2066...0x2069, 0xfffe, 0xffff: nil
            default: CodePoint(scalar)
            }
        }
    }

    static func == (a: CodePoint, b: CodePoint) -> Bool { a.scalar == b.scalar }

    var isASCII: Bool { scalar.isASCII }
    var isDigit: Bool { digit != nil }
    var isLowercase: Bool { isLetter && scalar.properties.isLowercase }
    var isUppercase: Bool { isLetter && scalar.properties.isUppercase }
    /// A letter of a script whose words directly touch links and numbers.
    var isUnspaced: Bool { isLetter && !isWordPart }

    var isCurrencySymbol: Bool {
        isASCII ? scalar == "$" : !isLetter && scalar.properties.generalCategory == .currencySymbol
    }

    func isOne(of characters: StaticString) -> Bool {
        characters.withUTF8Buffer { bytes in
            if isASCII { return bytes.contains(UInt8(scalar.value)) }
            let first = scalar.utf8[0]
            return bytes.indices.contains {
                bytes[$0] == first && bytes[$0...].starts(with: scalar.utf8)
            }
        }
    }

    /// Thai, Lao, Burmese, Khmer, Chinese, Japanese and Korean.
    private static func isInUnspacedScript(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xe00...0xeff, 0x1000...0x109f, 0x1780...0x17ff, 0x3000...0x9fff, 0xac00...0xd7ff,
            0xf900...0xfaff, 0xff66...0xff9f, 0x20000...0x3ffff:
            true
        default: false
        }
    }
}

extension String {
    init(points: some Sequence<CodePoint>) {
        var bytes: [UInt8] = []
        for point in points { UTF8.encode(point.scalar) { bytes.append($0) } }
        self.init(decoding: bytes, as: UTF8.self)
    }
}
