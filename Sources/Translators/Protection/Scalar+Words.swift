extension Unicode.Scalar {
    /// The value of a decimal digit of any script.
    var digit: UInt8? {
        if isASCII { return (0x30...0x39).contains(value) ? UInt8(value - 0x30) : nil }
        guard properties.numericType == .decimal else { return nil }
        return properties.numericValue.map { UInt8($0) }
    }

    var isDigit: Bool { digit != nil }

    var isLetter: Bool {
        isASCII ? (0x61...0x7a).contains(value | 0x20) : properties.isAlphabetic
    }

    /// Whether this is a letter of a script whose words directly touch links and numbers: Thai,
    /// Lao, Burmese, Khmer, Chinese, Japanese or Korean.
    var isUnspaced: Bool {
        switch value {
        case 0xe00...0xeff, 0x1000...0x109f, 0x1780...0x17ff, 0x3000...0x9fff, 0xac00...0xd7ff,
            0xf900...0xfaff, 0xff66...0xff9f, 0x20000...0x3ffff:
            !isDigit
        default: false
        }
    }

    /// A digit, or a letter of a script that separates words with spaces.
    var isWordPart: Bool { isDigit || (isLetter && !isUnspaced) }

    /// A control character, or a direction override that could reorder a number on screen.
    var isUnsafe: Bool {
        switch value {
        case 0x09, 0x0a: false
        case 0..<0x20, 0x7f...0x9f, 0x202a...0x202e, 0x2066...0x2069, 0xfffe, 0xffff: true
        default: false
        }
    }

    func isOne(of characters: StaticString) -> Bool {
        guard isASCII else { return characters.description.unicodeScalars.contains(self) }
        return characters.withUTF8Buffer { $0.contains(UInt8(value)) }
    }
}

extension String {
    init(scalars: some Sequence<Unicode.Scalar>) { self.init(String.UnicodeScalarView(scalars)) }
}
