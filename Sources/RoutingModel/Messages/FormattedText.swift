import Wire

/// A text with its entities.
public struct FormattedText: Hashable, Sendable {
    /// The characters, which are never read as markup.
    public var text: Text
    /// Empty for a plain text.
    public var entities: [TextEntity]

    /// A text of these parts.
    public init(_ text: Text, _ entities: [TextEntity] = []) {
        (self.text, self.entities) = (text, entities)
    }

    /// The text after a plain beginning.
    package func preceded(by start: Text) -> FormattedText {
        let shift = UInt32(start.utf16Units)
        return FormattedText(
            Text(start.utf8 + text.utf8),
            entities.map { TextEntity($0.kind, $0.offset + shift, $0.length, value: $0.value) })
    }

    /// The text below a name in bold. It stays unsigned if it would then have more than `limit`
    /// code points, because cutting it would lose the agent's words.
    package func signed(by name: Text, limit: Int) -> FormattedText {
        var signed = preceded(by: text.isEmpty ? name : Text(name.utf8 + [UInt8(ascii: "\n")]))
        guard !name.isEmpty, signed.text.utf8.count(where: { $0 & 0xc0 != 0x80 }) <= limit else {
            return self
        }
        if entities.count < TextEntity.limit {
            signed.entities.insert(TextEntity(.bold, 0, UInt32(name.utf16Units)), at: 0)
        }
        return signed
    }

    /// See `Text.characterPrefix`.
    package func characterPrefix(bytes limit: Int) -> FormattedText {
        let kept = text.characterPrefix(bytes: limit)
        return FormattedText(kept, entities.within(0..<UInt32(kept.utf16Units)))
    }

    /// See `Text.messageParts`.
    package var messageParts: [FormattedText] {
        text.messageParts(entities, at: Behaviour.messageSplitting.level)
            .map { FormattedText($0.text, $0.entities) }
    }

    /// See `Text.filled`. A value is formatted like the first letter of its placeholder's name.
    /// Link targets are never filled in.
    package func filled(_ placeholders: [Placeholder], at level: FeatureLevel) -> FormattedText {
        var edits = Edits()
        let result = text.filled(placeholders, at: level) { literal, typed, value in
            guard !entities.isEmpty else { return }
            edits.keep(literal.utf16Units)
            edits.replace(typed.utf16Units, with: value.utf16Units)
        }
        return FormattedText(result, edits.apply(to: entities))
    }

    /// See `Text.withoutLines`.
    package func withoutLines(of name: Text) -> FormattedText {
        let result = text.withoutLines(of: name)
        guard !entities.isEmpty, result != text else { return FormattedText(result, entities) }
        var edits = Edits()
        for line in text.utf8.split(separator: 0x0a, omittingEmptySubsequences: false) {
            if Text(Array(line)).hasPlaceholder(name) {
                edits.replace(line.utf16Units + 1, with: 0)
            } else {
                edits.keep(line.utf16Units + 1)
            }
        }
        return FormattedText(
            result, edits.apply(to: entities).within(0..<UInt32(result.utf16Units)))
    }
}

/// Replacements in a text, from its start to its end, in UTF-16 units.
private struct Edits {
    private var replaced: [(old: Range<Int>, new: Range<Int>)] = []
    private var oldEnd = 0
    private var newEnd = 0

    mutating func keep(_ units: Int) {
        oldEnd += units
        newEnd += units
    }

    mutating func replace(_ units: Int, with others: Int) {
        replaced.append((oldEnd..<oldEnd + units, newEnd..<newEnd + others))
        oldEnd += units
        newEnd += others
    }

    /// Boundaries keep their order, so no entities begin to overlap. Empty ones are dropped.
    func apply(to entities: [TextEntity]) -> [TextEntity] {
        entities.compactMap { entity in
            let start = moved(Int(entity.offset))
            let end = moved(Int(entity.offset) + Int(entity.length))
            guard start < end else { return nil }
            return TextEntity(entity.kind, UInt32(start), UInt32(end - start), value: entity.value)
        }
    }

    private func moved(_ offset: Int) -> Int {
        guard let (old, new) = replaced.last(where: { $0.old.lowerBound < offset }) else {
            return offset
        }
        if offset == old.lowerBound + 1 { return new.lowerBound }
        return new.upperBound + max(0, offset - old.upperBound)
    }
}
