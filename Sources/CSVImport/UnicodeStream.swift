import Base

/// Converts a file in UTF-8, UTF-16 or UTF-32 to UTF-8, in pieces that may end anywhere. UTF-8
/// passes unchecked, and invalid code units of the other encodings become U+FFFD.
struct UnicodeStream: Sendable {
    /// The bytes that identify the encoding.
    private static let signatureBytes = 4

    private var unit: (width: Int, isBigEndian: Bool)?
    /// The start of the file, or of an incomplete character.
    private var pending: [UInt8] = []

    /// The UTF-8 of the characters that this piece completes.
    mutating func decode(_ piece: some Collection<UInt8>, isLast: Bool) -> [UInt8] {
        pending.append(contentsOf: piece)
        if unit == nil, isLast || pending.count >= Self.signatureBytes {
            unit = TextFile.codeUnit(of: pending)
        }
        guard let (width, isBigEndian) = unit else { return [] }
        var text: [UInt8] = []
        guard width > 1 else {
            swap(&text, &pending)
            return text
        }
        func codeUnit(at start: Int) -> UInt32? {
            guard start + width <= pending.count else { return nil }
            return (0..<width).reduce(0) {
                $0 << 8 | UInt32(pending[start + (isBigEndian ? $1 : width - 1 - $1)])
            }
        }
        var place = 0
        while var value = codeUnit(at: place) {
            if width == 2, (0xd800..<0xdc00).contains(value) {
                let low = codeUnit(at: place + width)
                if low == nil, !isLast { break }
                if let low, (0xdc00..<0xe000).contains(low) {
                    value = 0x10000 + (value - 0xd800) << 10 + (low - 0xdc00)
                    place += width
                }
            }
            UTF8.encode(Unicode.Scalar(value) ?? "\u{fffd}") { text.append($0) }
            place += width
        }
        pending.removeFirst(place)
        if isLast, !pending.isEmpty { text += "\u{fffd}".utf8 }
        return text
    }
}
