/// A part of a text that a translation must not change.
struct Literal {
    enum Kind {
        /// A link, e-mail address, @name, /command, #tag or wallet address.
        case address
        /// An amount, an order number, a date or any other number that is not `small`.
        case number
        /// A number of one or two digits. The service sees it, because grammar depends on it.
        case small
        /// A number in square brackets.
        case placeholder
    }

    let kind: Kind
    /// In Unicode scalars.
    let range: Range<Int>
    let text: String

    /// What must be equal in the original and the translation. For a number that is its digits,
    /// because a translation may attach a currency or a suffix.
    var identity: String {
        guard kind != .address else { return text }
        return String(
            decoding: text.unicodeScalars.compactMap { $0.digit?.advanced(by: 0x30) }, as: UTF8.self
        )
    }
}
