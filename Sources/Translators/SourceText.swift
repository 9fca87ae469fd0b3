import RoutingModel
import Wire

/// A text to translate.
package struct SourceText: Sendable {
    package let text: Text
    /// The words and phrases that must not be translated, besides links, numbers and code spans.
    package let kept: [Text]

    package init(_ text: Text, keeping kept: [Text] = []) { (self.text, self.kept) = (text, kept) }

    /// A formatted text, whose code is kept.
    package init(_ text: Text, entities: [TextEntity]) {
        let code = entities.filter { $0.kind == .code || $0.kind == .pre }
        let units = code.isEmpty ? [] : Array(text.string.utf16)
        self.init(
            text,
            keeping: code.map {
                let span = units.dropFirst(Int($0.offset)).prefix(Int($0.length))
                return Text(String(decoding: span, as: UTF16.self))
            })
    }
}
