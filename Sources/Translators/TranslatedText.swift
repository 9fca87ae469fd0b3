import Wire

/// A translation that has been cleaned and checked against its original.
package struct TranslatedText: Hashable, Sendable {
    /// The longest translation.
    package static let maxBytes = 32 << 10

    package var text: Text
    /// A primary language subtag, such as `de`; nil if the service detected none.
    package var sourceLanguage: String?
    /// The links, amounts, numbers and addresses that were lost, repeated or invented.
    package var changed: [Text]
    /// Why the text is probably no translation.
    package var warning: TranslationWarning?
}
