import Base
import HTTP
import Wire

/// Repairs the query of a magic link that went through mail programs, editors and messengers:
/// escaped or doubly encoded separators, and the punctuation of a sentence at its end.
struct ForwardedQuery {
    private typealias Bytes = ArraySlice<UInt8>

    /// Disguises of "=", each with the "&" that goes with it. All patterns are in lower case.
    private static let encodings = [
        (equals: "%3d", and: "%26"), (equals: "%253d", and: "%2526"),
        (equals: "%ef%bc%9d", and: "%ef%bc%86"),
    ].map { (equals: Array($0.equals.utf8), and: Array($0.and.utf8)) }
    /// These separate parameters only before a known name, because a value may contain them.
    private static let separators =
        encodings.map(\.and) + patterns("?", "%3f", ";", "\\u0026", "%5cu0026")
    /// What an HTML escape, a second "?" or a direction mark leaves before a name.
    private static let leftovers = patterns(
        "amp;", "amp%3b", "amp%253b", "%2338;", "%2338%3b", "%23038;", "%23038%3b", "?", "%20",
        "%e2%80%8b", "%e2%80%8e", "%e2%80%8f")
    private static let maxLeftovers = 4
    private static let utm = Array("utm_".utf8)

    private var rest: Bytes
    private let names: [Text]

    /// The query as its author meant it. Parameters that need no repair keep their bytes.
    /// `names` are the parameters that the link reads besides the UTM values.
    static func repaired(_ query: [UInt8], names: [Text]) -> [UInt8] {
        guard mayBeAltered(query) else { return query }
        var reader = ForwardedQuery(rest: query[...], names: names)
        var parameters: [[UInt8]] = []
        while !reader.rest.isEmpty { parameters.append(reader.parameter()) }
        return Array(parameters.joined(separator: [UInt8(ascii: "&")]))
    }

    /// A decoded value without the punctuation that followed the link. A closing bracket stays if
    /// the value opens one.
    static func withoutTrailer(_ value: String) -> String {
        var scalars = value.unicodeScalars[...]
        func count(_ category: Unicode.GeneralCategory) -> Int {
            scalars.count { $0.properties.generalCategory == category }
        }
        var unmatched = count(.closePunctuation) - count(.openPunctuation)
        while let last = scalars.last, last.endsPhrase || last.isPadding {
            if last.properties.generalCategory == .closePunctuation {
                guard unmatched > 0 else { break }
                unmatched -= 1
            }
            scalars.removeLast()
        }
        return scalars.isEmpty ? value : String(scalars)
    }

    /// One pass that lets the usual query through.
    static func mayBeAltered(_ query: [UInt8]) -> Bool {
        guard let last = query.last else { return false }
        if last < UInt8(ascii: "0") || (0x3a...0x40).contains(last) { return true }
        var isInName = true
        for byte in query {
            switch Unicode.Scalar(byte) {
            case "&": isInName = true
            case "=": isInName = false
            case "%", ";", "?", "\\", "]", "`", "{"...: return true
            case "A"..."Z": if isInName { return true }
            default: break
            }
        }
        return false
    }

    private mutating func parameter() -> [UInt8] {
        rest = Self.withoutLeftovers(rest)
        var name: [UInt8] = []
        while let byte = rest.first {
            if let encoding = Self.encodings.first(where: { Self.starts(rest, with: $0.equals) }) {
                rest = rest.dropFirst(encoding.equals.count)
                return Self.pair(name, value(until: encoding.and), isLast: rest.isEmpty)
            }
            rest.removeFirst()
            if byte == UInt8(ascii: "&") { break }
            if byte == UInt8(ascii: "=") {
                return Self.pair(name, value(until: nil), isLast: rest.isEmpty)
            }
            name.append(byte)
        }
        return name
    }

    /// Reads a value and its separator. `encodedAnd` is set if the parameter's "=" was encoded.
    private mutating func value(until encodedAnd: [UInt8]?) -> [UInt8] {
        var value: [UInt8] = []
        // A URL in a value has a query of its own.
        var isURL = false
        while let byte = rest.first {
            if !Self.isUnreserved(byte) {
                isURL =
                    isURL || ["/", "%2f", "%252f"].contains { Self.starts(rest, with: $0.utf8) }
                let separator = Self.separators.first { separator in
                    guard Self.starts(rest, with: separator) else { return false }
                    let next = Self.withoutLeftovers(rest.dropFirst(separator.count))
                    return separator == encodedAnd || (!isURL && startsParameter(next))
                }
                if let length = byte == UInt8(ascii: "&") ? 1 : separator?.count {
                    rest = rest.dropFirst(length)
                    break
                }
            }
            value.append(rest.removeFirst())
        }
        return value
    }

    /// One of `names` needs a plain "=", which a correctly encoded value does not contain.
    private func startsParameter(_ bytes: Bytes) -> Bool {
        if Self.starts(bytes, with: Self.utm) { return true }
        return names.contains { name in
            !name.isEmpty && bytes.dropFirst(name.utf8.count).first == UInt8(ascii: "=")
                && Self.starts(bytes, with: name.lowercased.utf8)
        }
    }

    /// Cleans the parameters that Roundhouse reads. Others may be opaque, so they stay as they are.
    private static func pair(_ name: [UInt8], _ value: [UInt8], isLast: Bool) -> [UInt8] {
        let known = Text(name).lowercased
        guard known.utf8.starts(with: utm) || known == "lang" else {
            return name + [UInt8(ascii: "=")] + value
        }
        let once = URLEncoding.decode(value, plusIsSpace: true)
        guard UTF8Form.isValid(once) else { return known.utf8 + [UInt8(ascii: "=")] + value }
        let twice = URLEncoding.decode(once)
        let wasEncodedTwice = UTF8Form.isValid(twice) && twice.allSatisfy { $0 >= 0x20 }
        var text = String(decoding: wasEncodedTwice ? twice : once, as: UTF8.self).unpadded
        // Browsers do not encode this punctuation, so the link's author did.
        let end = URLEncoding.decode(value.suffix(3))
        let isIntended = value.count >= 3 && end.count == 1 && ".,;:!?)]*".utf8.contains(end[0])
        if isLast, !isIntended { text = withoutTrailer(text) }
        let cleaned = text.utf8.elementsEqual(once) ? value : URLEncoding.encode(Array(text.utf8))
        return known.utf8 + [UInt8(ascii: "=")] + cleaned
    }

    private static func withoutLeftovers(_ bytes: Bytes) -> Bytes {
        var bytes = bytes
        for _ in 0..<maxLeftovers {
            guard let leftover = leftovers.first(where: { starts(bytes, with: $0) }) else { break }
            bytes = bytes.dropFirst(leftover.count)
        }
        return bytes
    }

    private static func starts(_ bytes: Bytes, with pattern: some Sequence<UInt8>) -> Bool {
        bytes.starts(with: pattern) { ((0x41...0x5a).contains($0) ? $0 | 0x20 : $0) == $1 }
    }

    private static func isUnreserved(_ byte: UInt8) -> Bool {
        (0x61...0x7a).contains(byte | 0x20) || (0x30...0x39).contains(byte)
    }

    private static func patterns(_ texts: String...) -> [[UInt8]] { texts.map { Array($0.utf8) } }
}
