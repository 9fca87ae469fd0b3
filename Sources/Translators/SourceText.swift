import RoutingModel
import Wire

/// A text to translate.
package struct SourceText: Sendable {
    package let text: Text
    /// The words and phrases that must not be translated, besides links, numbers and code spans.
    package let kept: [Text]

    package init(_ text: Text, keeping kept: [Text] = []) { (self.text, self.kept) = (text, kept) }

    /// A formatted text, whose code is kept. If it has no other words, it may be prose in
    /// monospace, so only single ASCII words are kept.
    package init(_ text: Text, entities: [TextEntity]) {
        let code = entities.filter { $0.kind == .code || $0.kind == .pre }
        let units = code.isEmpty ? [] : Array(text.string.utf16)
        var phrases = code.map { entity -> Text in
            let span = units.dropFirst(Int(entity.offset)).prefix(Int(entity.length))
            return Text(String(decoding: span, as: UTF16.self))
        }
        if !phrases.isEmpty, !MaskedText(text, keeping: phrases).hasWords {
            phrases.removeAll { phrase in phrase.utf8.contains { $0 <= 0x20 || $0 >= 0x80 } }
        }
        self.init(text, keeping: phrases)
    }
}
