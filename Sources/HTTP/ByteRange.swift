import Wire

/// One range of a `Range: bytes=` header (RFC 9110, section 14.1.2).
public enum ByteRange: Hashable, Sendable {
    /// The bytes from `first` through `last`. An open range ends at `Int.max`.
    case span(first: Int, last: Int)
    /// This many bytes at the end.
    case suffix(Int)

    /// How to respond to a request for ranges.
    public enum Selection: Hashable, Sendable {
        /// With 200 and the whole body.
        case whole
        /// With 206 and these bytes.
        case part(Range<Int>)
        /// With 416.
        case unsatisfiable
    }

    /// The most ranges in a header that is not ignored.
    private static let maxCount = 16

    /// The ranges that a request asks for, of a body with this strong entity tag. The list is empty
    /// if the header must or may be ignored: for another method than GET, another unit, invalid
    /// syntax, or an `If-Range` that does not match.
    public static func requested(by request: HTTPRequest, entityTag: Text) -> [ByteRange] {
        let unit = "bytes=".utf8
        guard request.method == .get, let header = request.header("Range")?.utf8,
            request.header("If-Range") ?? entityTag == entityTag,
            header.starts(with: unit, by: { $0 == $1 || ($0 | 0x20 == $1 && $0 > 0x40) })
        else { return [] }
        let elements = header.dropFirst(unit.count).split(separator: UInt8(ascii: ","))
            .map(\.trimmingBlanks).filter { !$0.isEmpty }
        let ranges = elements.prefix(maxCount).compactMap(ByteRange.init)
        return ranges.count == elements.count ? ranges : []
    }

    /// What to send of a body of this length. Several satisfiable ranges get the whole body.
    public static func select(_ ranges: [ByteRange], of length: Int) -> Selection {
        let parts = ranges.compactMap { $0.bytes(of: length) }
        guard let part = parts.first else { return ranges.isEmpty ? .whole : .unsatisfiable }
        return parts.count == 1 && !part.isEmpty ? .part(part) : .whole
    }

    private init?(_ text: ArraySlice<UInt8>) {
        guard let dash = text.firstIndex(of: UInt8(ascii: "-")) else { return nil }
        let (before, after) = (text[..<dash], text[(dash + 1)...])
        if before.isEmpty, let count = Self.number(after) {
            self = .suffix(count)
            return
        }
        guard let first = Self.number(before),
            let last = after.isEmpty ? Int.max : Self.number(after), first <= last
        else { return nil }
        self = .span(first: first, last: last)
    }

    /// Nil if the range is not satisfiable.
    private func bytes(of length: Int) -> Range<Int>? {
        switch self {
        case .span(let first, let last): first < length ? first..<min(last, length - 1) + 1 : nil
        case .suffix(let count): count > 0 ? max(0, length - count)..<length : nil
        }
    }

    /// A number that is too large for `Int` lies beyond every body, like `Int.max`.
    private static func number(_ digits: ArraySlice<UInt8>) -> Int? {
        guard !digits.isEmpty, digits.allSatisfy({ (0x30...0x39).contains($0) }) else { return nil }
        return Int(String(decoding: digits, as: UTF8.self)) ?? .max
    }
}
