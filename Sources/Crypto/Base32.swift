/// Base32 (RFC 4648) for whole groups of five bytes, which need no padding.
public enum Base32 {
    private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".utf8)

    /// Eight characters for every five bytes.
    public static func string(_ bytes: [UInt8]) -> String {
        precondition(bytes.count % 5 == 0, "only whole groups are encoded")
        let digits = regroup(bytes, from: 8, to: 5)
        return String(decoding: digits.map { alphabet[Int($0)] }, as: UTF8.self)
    }

    /// Nil unless the text consists of whole groups of upper-case digits.
    public static func decode(_ text: String) -> [UInt8]? {
        let digits = text.utf8.compactMap { alphabet.firstIndex(of: $0).map(UInt8.init) }
        guard digits.count == text.utf8.count, digits.count % 8 == 0 else { return nil }
        return regroup(digits, from: 5, to: 8)
    }

    private static func regroup(_ values: [UInt8], from width: Int, to newWidth: Int) -> [UInt8] {
        var result: [UInt8] = []
        var (buffer, bits) = (0, 0)
        for value in values {
            buffer = buffer << width | Int(value)
            bits += width
            while bits >= newWidth {
                bits -= newWidth
                result.append(UInt8(buffer >> bits))
                buffer &= (1 << bits) - 1
            }
        }
        return result
    }
}
