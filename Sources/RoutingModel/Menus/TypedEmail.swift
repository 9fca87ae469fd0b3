import Wire

/// An email address as people type it. Letters of any script are allowed.
enum TypedEmail {
    /// The longest address that SMTP allows.
    static let bytes = 254

    /// The address without the quotes, punctuation and emoji around it; nil if it is none.
    static func address(in text: [Unicode.Scalar]) -> Text? {
        guard text.contains("@") else { return nil }
        // Other ASCII punctuation at the start could be a part of the name, so it is not removed.
        var rest = text.drop { $0.isASCII ? $0.isAny(of: " \"'(<[") : !isWordCharacter($0) }
        while let last = rest.last, !isWordCharacter(last) { rest.removeLast() }
        let scheme = "mailto:".unicodeScalars
        if rest.starts(with: scheme) { rest.removeFirst(scheme.count) }
        let parts = rest.split(separator: "@", omittingEmptySubsequences: false)
        let address = Text(scalars: rest)
        guard address.utf8.count <= bytes, parts.count == 2 else { return nil }
        return isName(parts[0]) && isDomain(parts[1]) ? address : nil
    }

    private static func isName(_ name: ArraySlice<Unicode.Scalar>) -> Bool {
        guard let first = name.first, isWordCharacter(first) || first == "_" else { return false }
        // In "邮箱是li@qq.com", the words before the address have run into its name.
        if name.contains(where: isWrittenWithoutSpaces), name.contains(where: \.isASCII) {
            return false
        }
        return name.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { part in
            !part.isEmpty && part.allSatisfy { isWordCharacter($0) || $0.isAny(of: "_%+-'=&#") }
        }
    }

    private static func isDomain(_ domain: ArraySlice<Unicode.Scalar>) -> Bool {
        let labels = domain.split(separator: ".", omittingEmptySubsequences: false)
        let areValid = labels.allSatisfy { label in
            !label.isEmpty && label.first != "-" && label.last != "-"
                && label.allSatisfy { isWordCharacter($0) || $0 == "-" }
        }
        guard areValid, labels.count >= 2, let top = labels.last, top.count >= 2 else {
            return false
        }
        // In "li@qq.com。谢谢", the next sentence looks like a top-level domain.
        if labels[0].allSatisfy(\.isASCII), top.last?.isASCII == false { return false }
        // Languages without spaces run the next word into the address, so scripts must not mix.
        return top.allSatisfy(isLatinLetter) || top.allSatisfy { !$0.isASCII }
            || top.starts(with: "xn--".unicodeScalars)
    }

    /// Thai, Lao, Burmese, Khmer, Japanese and Chinese.
    private static func isWrittenWithoutSpaces(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xe00...0xeff, 0x1000...0x109f, 0x1780...0x17ff, 0x3040...0x9fff: true
        default: false
        }
    }

    private static func isLatinLetter(_ scalar: Unicode.Scalar) -> Bool {
        (0x61...0x7a).contains(scalar.value | 0x20)
    }

    /// Whether it is a letter or a digit. Outside ASCII, that is all but punctuation and symbols.
    private static func isWordCharacter(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0...0x7f: isLatinLetter(scalar) || scalar.isASCIIDigit
        case 0x80...0xbf, 0xd7, 0xf7, 0x37e, 0x55a...0x55f, 0x589, 0x61b...0x61f, 0x66a...0x66d,
            0x6d4, 0x964, 0x965, 0x104a, 0x104b, 0x1360...0x1368, 0x17d4...0x17d6, 0x2000...0x2bff,
            0x2e00...0x2e7f, 0x3000...0x3004, 0x3008...0x303f, 0xfe10...0xfe6f, 0xff5f...0xff65,
            0xffe0...0xffff, 0x1f000...0x1faff, 0xe0000...0xe007f:
            false
        default: true
        }
    }
}
