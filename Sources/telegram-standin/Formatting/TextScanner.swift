/// Reads a text by Unicode scalars, so that a combining mark never hides a separator.
struct TextScanner {
    let scalars: [Unicode.Scalar]
    private(set) var position = 0

    init(_ text: String) { scalars = Array(text.unicodeScalars) }

    var isAtEnd: Bool { position >= scalars.count }

    /// The scalar this far ahead; NUL beyond the end.
    func peek(_ distance: Int = 0) -> Unicode.Scalar {
        position + distance < scalars.count ? scalars[position + distance] : "\0"
    }

    /// Whether the rest begins with this prefix.
    func sees(_ prefix: String) -> Bool { scalars[position...].starts(with: prefix.unicodeScalars) }

    /// Skips the prefix if the rest begins with it.
    @discardableResult
    mutating func skip(_ prefix: String) -> Bool {
        guard sees(prefix) else { return false }
        position += prefix.unicodeScalars.count
        return true
    }

    /// The next scalar; NUL at the end.
    @discardableResult
    mutating func take() -> Unicode.Scalar {
        defer { position = min(position + 1, scalars.count) }
        return peek()
    }

    @discardableResult
    mutating func take(while matches: (Unicode.Scalar) -> Bool) -> String {
        let start = position
        while !isAtEnd, matches(scalars[position]) { position += 1 }
        return String(scalars: scalars[start..<position])
    }

    /// Everything before the first of these scalars.
    mutating func take(until stops: String) -> String { take { !$0.isOne(of: stops) } }

    /// The offset in UTF-8 by which TDLib's errors name a position.
    func byteOffset(of position: Int) -> Int {
        scalars[..<position].reduce(0) { $0 + UTF8.width($1) }
    }
}

extension Unicode.Scalar {
    /// What TDLib's parsers take for white space.
    static let spaces = " \t\r\n\u{b}\0"

    func isOne(of scalars: String) -> Bool { scalars.unicodeScalars.contains(self) }

    var isASCIIDigit: Bool { ("0"..."9").contains(self) }
    var isASCIILetter: Bool { isASCII && properties.isAlphabetic }
    var isASCIIAlphanumeric: Bool { isASCIIDigit || isASCIILetter }
}

extension String {
    init(scalars: some Sequence<Unicode.Scalar>) { self.init(UnicodeScalarView(scalars)) }

    /// In lower case, but only where it is ASCII.
    var asciiLowercased: String {
        String(decoding: utf8.map { (0x41...0x5a).contains($0) ? $0 | 0x20 : $0 }, as: UTF8.self)
    }

    /// The integer that is written in exactly this way: without a plus sign or leading zeros.
    var exactInteger: Int64? { Int64(self).flatMap { "\($0)" == self ? $0 : nil } }
}
