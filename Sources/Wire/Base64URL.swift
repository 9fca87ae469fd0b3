/// Base64 with the URL alphabet and without padding (RFC 4648, section 5).
///
/// Decoding is strict: every byte string has exactly one text.
public enum Base64URL {
    private static let alphabet = Array(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

    /// The value of each character, 255 for those outside the alphabet.
    private static let values: [UInt8] = {
        var values = [UInt8](repeating: 255, count: 256)
        for (value, character) in alphabet.enumerated() { values[Int(character)] = UInt8(value) }
        return values
    }()

    /// The characters for these bytes.
    public static func encode(_ bytes: [UInt8]) -> [UInt8] {
        let alphabet = alphabet
        return Array(capacity: (bytes.count * 4 + 2) / 3) { out in
            var held: UInt32 = 0
            var bits: UInt32 = 0
            for byte in bytes {
                held = held << 8 | UInt32(byte)
                bits += 8
                while bits >= 6 {
                    bits -= 6
                    out.append(alphabet[Int((held >> bits) & 63)])
                }
            }
            if bits > 0 { out.append(alphabet[Int((held << (6 - bits)) & 63)]) }
        }
    }

    /// The characters for these bytes, as a string.
    public static func string(_ bytes: [UInt8]) -> String {
        String(decoding: encode(bytes), as: UTF8.self)
    }

    /// The bytes for these characters; nil for any other text, also one with padding.
    public static func decode(_ text: [UInt8]) -> [UInt8]? {
        guard text.count % 4 != 1 else { return nil }
        var out: [UInt8] = []
        out.reserveCapacity(text.count * 3 / 4)
        var held: UInt32 = 0
        var bits: UInt32 = 0
        for character in text {
            let value = values[Int(character)]
            guard value != 255 else { return nil }
            held = held << 6 | UInt32(value)
            bits += 6
            if bits >= 8 {
                bits -= 8
                out.append(UInt8(truncatingIfNeeded: held >> bits))
            }
        }
        guard held & (1 << bits - 1) == 0 else { return nil }
        return out
    }

    /// The bytes for this string; nil for any other text.
    public static func decode(_ string: String) -> [UInt8]? { decode(Array(string.utf8)) }
}
