import Wire

/// A name in braces within a text, such as `{customer}`, and what stands there in the end.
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
        var filled: [UInt8] = []
        var budget = Placeholder.maxAddedBytes
        forEachPiece(placeholders) { literal, value in
            let kept = value.characterPrefix(bytes: budget)
            budget = kept.utf8.count < value.utf8.count ? 0 : budget - kept.utf8.count
            filled += literal
            filled += kept.utf8
        }
        return Text(filled)
    }

    /// The pieces that make up the text when it is filled in without any limit. They share their
    /// storage with the template and the values.
    package func pieces(_ placeholders: [Placeholder]) -> [ArraySlice<UInt8>] {
        var pieces: [ArraySlice<UInt8>] = []
        forEachPiece(placeholders) { literal, value in pieces += [literal, value.utf8[...]] }
        return pieces
    }

    /// Visits each run of literal text with the value that follows it; the last value is empty.
    private func forEachPiece(
        _ placeholders: [Placeholder], _ visit: (ArraySlice<UInt8>, Text) -> Void
    ) {
        var start = 0
        var place = 0
        while place < utf8.count {
            guard utf8[place] == UInt8(ascii: "{"),
                let found = placeholders.first(where: { stands($0, at: place) })
            else {
                place += 1
                continue
            }
            visit(utf8[start..<place], found.value)
            place += found.name.utf8.count + 2
            start = place
        }
        visit(utf8[start...], "")
    }

    /// The text without the lines in which a placeholder stands.
    public func withoutLines(of name: Text) -> Text {
        let lines = utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let wanted = Placeholder(name, "")
        let kept = lines.filter { line in
            let text = Text(Array(line))
            return !text.utf8.indices.contains { text.stands(wanted, at: $0) }
        }
        return Text(Array(kept.joined(separator: [UInt8(ascii: "\n")])))
    }

    private func stands(_ placeholder: Placeholder, at place: Int) -> Bool {
        guard utf8[place] == UInt8(ascii: "{") else { return false }
        let end = place + placeholder.name.utf8.count + 1
        return end < utf8.count && utf8[end] == UInt8(ascii: "}")
            && utf8[(place + 1)..<end].elementsEqual(placeholder.name.utf8)
    }
}
