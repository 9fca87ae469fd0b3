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
        /// A code span, or a phrase that the caller wants kept.
        case verbatim
    }

    let kind: Kind
    /// A slice of the whole text, with its indices.
    let points: ArraySlice<CodePoint>
    /// What must be equal in the original and the translation. For a number that is its digits,
    /// because a translation may attach a currency or a suffix.
    let identity: String

    init(_ kind: Kind, _ points: ArraySlice<CodePoint>) {
        (self.kind, self.points) = (kind, points)
        identity =
            kind == .address || kind == .verbatim
            ? String(points: points)
            : String(decoding: points.compactMap { $0.digit.map { $0 + 0x30 } }, as: UTF8.self)
    }

    var text: String { String(points: points) }
}
