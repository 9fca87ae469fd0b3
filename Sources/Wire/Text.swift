/// A text held as its UTF-8 bytes.
///
/// Equality, order and hash are those of the bytes, never of canonical equivalence, so that every
/// node and every toolchain agrees on them. Not necessarily valid UTF-8: `string` repairs.
public struct Text: Hashable, Comparable, Sendable, ExpressibleByStringLiteral,
    CustomStringConvertible
{
    /// The bytes, as they came.
    public var utf8: [UInt8]

    /// A text of these bytes.
    @inlinable public init(_ utf8: [UInt8]) { self.utf8 = utf8 }
    /// A text of a string's UTF-8 bytes.
    @inlinable public init(_ string: String) { utf8 = Array(string.utf8) }
    /// A text of a literal. Most are the empty ones of arguments that were left out, for which
    /// nothing is to be done while the program runs.
    @inlinable public init(stringLiteral value: StaticString) {
        utf8 = value.utf8CodeUnitCount == 0 ? [] : Array(value.bytes)
    }

    /// Whether there is no byte.
    @inlinable public var isEmpty: Bool { utf8.isEmpty }
    /// The text for people: invalid sequences are replaced.
    public var string: String { String(decoding: utf8, as: UTF8.self) }
    /// Same as `string`.
    public var description: String { string }

    /// The text, or its beginning of at most so many bytes, cut between code points.
    public func prefix(bytes limit: Int) -> Text {
        guard utf8.count > limit else { return self }
        var end = limit
        while end > 0, utf8[end] & 0xc0 == 0x80 { end -= 1 }
        return Text(Array(utf8[..<end]))
    }

    /// Hashes the bytes in one piece; an array would hash them one by one.
    @inlinable public func hash(into hasher: inout Hasher) {
        utf8.withUnsafeBytes { hasher.combine(bytes: $0) }
        hasher.combine(UInt8(0xff))
    }

    /// Byte order.
    @inlinable public static func < (a: Text, b: Text) -> Bool {
        a.utf8.lexicographicallyPrecedes(b.utf8)
    }
}
