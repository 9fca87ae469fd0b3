import Wire

/// A name in braces within a text, such as `{customer}`, and what stands there in the end.
/// From level 5, a fallback after a bar replaces a blank value: `{customer|there}`.
public struct Placeholder: Hashable, Sendable {
    /// The name, without the braces.
    public var name: Text
    /// What stands there.
    public var value: Text
    /// A placeholder of these parts.
    public init(_ name: Text, _ value: Text) {
        self.name = name
        self.value = value
    }
}

extension Placeholder {
    /// The most bytes that the values of all placeholders add to one text: with the longest
    /// template, the result has the size of the longest Telegram message.
    public static let maxAddedBytes = 12 << 10
}

extension Text {
    /// The text with its placeholders filled in. Braces around anything else stay, and what is
    /// filled in is not looked at again. Values are truncated once they have added
    /// `Placeholder.maxAddedBytes`; the template's own words are always kept.
    public func filled(_ placeholders: [Placeholder]) -> Text {
        filled(placeholders, at: .newest) { _, _, _ in }
    }

    /// The same, and reports each literal run, the placeholder after it, and its value.
    func filled(
        _ placeholders: [Placeholder], at level: FeatureLevel,
        report: (ArraySlice<UInt8>, ArraySlice<UInt8>, Text) -> Void
    ) -> Text {
        var filled: [UInt8] = []
        var budget = Placeholder.maxAddedBytes
        forEachPiece(placeholders, at: level) { literal, typed, value in
            let kept = value.characterPrefix(bytes: budget)
            budget = kept.utf8.count < value.utf8.count ? 0 : budget - kept.utf8.count
            filled += literal
            filled += kept.utf8
            report(literal, typed, kept)
        }
        return Text(filled)
    }

    /// The pieces that make up the text when it is filled in without any limit. They share their
    /// storage with the template and the values.
    package func pieces(_ placeholders: [Placeholder], at level: FeatureLevel = .newest)
        -> [ArraySlice<UInt8>]
    {
        var pieces: [ArraySlice<UInt8>] = []
        forEachPiece(placeholders, at: level) { literal, _, value in
            pieces += [literal, value.utf8[...]]
        }
        return pieces
    }

    /// Visits each run of literal text with the placeholder that follows it and its value. The
    /// last run has neither.
    private func forEachPiece(
        _ placeholders: [Placeholder], at level: FeatureLevel,
        _ visit: (ArraySlice<UInt8>, ArraySlice<UInt8>, Text) -> Void
    ) {
        var start = 0
        var place = 0
        while place < utf8.count {
            guard utf8[place] == UInt8(ascii: "{"),
                let (end, value) = match(
                    placeholders, at: place, withFallback: level.has(.placeholderFallbacks))
            else {
                place += 1
                continue
            }
            visit(utf8[start..<place], utf8[place..<end], value)
            (start, place) = (end, end)
        }
        visit(utf8[start...], [], "")
    }

    /// The end and the value of the placeholder whose opening brace is at `place`.
    private func match(_ placeholders: [Placeholder], at place: Int, withFallback: Bool)
        -> (end: Int, value: Text)?
    {
        if let found = placeholders.first(where: { stands($0.name, at: place) }) {
            return (place + found.name.utf8.count + 2, found.value)
        }
        guard withFallback,
            let found = placeholders.first(where: { stands($0.name, at: place, before: "|") })
        else { return nil }
        let start = place + found.name.utf8.count + 2
        guard let end = utf8[start...].firstIndex(where: { "{}\n".utf8.contains($0) }),
            utf8[end] == UInt8(ascii: "}")
        else { return nil }
        return (end + 1, found.value.showsNothing ? Text(Array(utf8[start..<end])) : found.value)
    }

    /// Telegram requires a name, so people who want none use an invisible character. The list is
    /// fixed, because `apply` must not depend on the Unicode version.
    private var showsNothing: Bool {
        string.unicodeScalars.allSatisfy { scalar in
            switch scalar.value {
            case 0x09...0x0d, 0x20, 0xa0, 0xad, 0x115f, 0x1160, 0x2000...0x200f, 0x2028...0x202f,
                0x205f...0x206f, 0x2800, 0x3000, 0x3164, 0xfeff, 0xffa0:
                true
            default: false
            }
        }
    }

    /// The text without the lines in which a placeholder stands without a fallback.
    public func withoutLines(of name: Text) -> Text {
        let lines = utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let kept = lines.filter { !Text(Array($0)).hasPlaceholder(name) }
        return Text(Array(kept.joined(separator: [UInt8(ascii: "\n")])))
    }

    /// Whether a placeholder stands in the text without a fallback.
    func hasPlaceholder(_ name: Text) -> Bool { utf8.indices.contains { stands(name, at: $0) } }

    private func stands(_ name: Text, at place: Int, before mark: Unicode.Scalar = "}") -> Bool {
        guard utf8[place] == UInt8(ascii: "{") else { return false }
        let end = place + name.utf8.count + 1
        return end < utf8.count && utf8[end] == UInt8(ascii: mark)
            && utf8[(place + 1)..<end].elementsEqual(name.utf8)
    }
}
