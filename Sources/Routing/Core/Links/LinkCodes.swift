import Wire

/// Links by code. Also resolves a code that was altered when the link was shared.
struct LinkCodes: Equatable, Sendable {
    /// The longest altered code that is examined, in bytes.
    static let maxSharedBytes = 512

    private var exact: [Text: LinkID] = [:]
    /// The links whose codes differ only in case, by the code in lower case.
    private var caseless: [Text: [LinkID]] = [:]
    /// The links that an altered code can confuse, by `stem`.
    private var similar: [Text: [LinkID]] = [:]

    /// The link with exactly this code.
    subscript(code: Text) -> LinkID? {
        get { exact[code] }
        set {
            let old = exact[code]
            func update(_ ids: inout [LinkID]?) {
                var kept = (ids ?? []).filter { $0 != old }
                if let newValue { kept.append(newValue) }
                ids = kept.isEmpty ? nil : kept
            }
            update(&caseless[code.lowercased])
            update(&similar[Self.stem(code)])
            exact[code] = newValue
        }
    }

    /// The links whose codes equal this one except for case and final hyphens or underscores.
    func links(similarTo code: Text) -> [LinkID] { similar[Self.stem(code)] ?? [] }

    private static func stem(_ code: Text) -> Text {
        var stem = code.lowercased
        while let last = stem.utf8.last, "-_".utf8.contains(last) { stem.utf8.removeLast() }
        return stem
    }

    /// The link that a shared code refers to; nil if none or several could be meant.
    func resolve(_ shared: Text) -> LinkID? {
        if let id = exact[shared] { return id }
        guard shared.utf8.count <= Self.maxSharedBytes else { return nil }
        var code = Self.cleaned(shared)
        var found: LinkID?
        // A final hyphen or underscore is either part of the code or punctuation.
        while let last = code.utf8.last {
            if found == nil, let id = exact[code] { return id }
            if let ids = caseless[code.lowercased] {
                guard found == nil, ids.count == 1 else { return nil }
                found = ids[0]
            }
            guard last == UInt8(ascii: "-") || last == UInt8(ascii: "_") else { break }
            code.utf8.removeLast()
        }
        return found
    }

    /// The code without invisible characters and trailing punctuation, and with typographic dashes
    /// and full-width forms restored to ASCII.
    private static func cleaned(_ shared: Text) -> Text {
        var characters = shared.string.unicodeScalars.filter {
            !$0.properties.isDefaultIgnorableCodePoint
        }.drop(while: \.properties.isWhitespace)
        while let last = characters.last, isTrailer(last) { characters.removeLast() }
        let restored = characters.map { character -> Unicode.Scalar in
            if character.properties.isDash { return "-" }
            guard (0xff01...0xff5e).contains(character.value) else { return character }
            return Unicode.Scalar(UInt8(character.value - 0xfee0))
        }
        return Text(String(String.UnicodeScalarView(restored)))
    }

    /// Punctuation, symbols and spaces that no code contains.
    private static func isTrailer(_ character: Unicode.Scalar) -> Bool {
        character != "-" && character != "_" && !character.properties.isAlphabetic
            && character.properties.numericType == nil
    }

    static func == (a: LinkCodes, b: LinkCodes) -> Bool { a.exact == b.exact }
}

extension RoutingState {
    /// The link that the decoded path of a shared URL refers to. An exact match wins. Otherwise
    /// case, invisible characters and trailing punctuation are ignored if that leaves one link.
    public func link(sharedAs code: Text) -> Link? { codes.resolve(code).flatMap(link) }

    /// Whether giving this code to a link, or to a new one (nil), would take altered URLs away from
    /// another link: from any whose code differs only in case, or from one of another project whose
    /// code differs only in final hyphens or underscores. A link may always keep its code.
    public func hasLookAlike(of settings: LinkSettings, besides id: LinkID?) -> Bool {
        guard id.flatMap(link)?.settings.code != settings.code else { return false }
        return codes.links(similarTo: settings.code).compactMap(link).contains { other in
            guard other.id != id, other.settings.code != settings.code else { return false }
            return other.settings.code.lowercased == settings.code.lowercased
                || other.settings.project != settings.project
        }
    }
}
