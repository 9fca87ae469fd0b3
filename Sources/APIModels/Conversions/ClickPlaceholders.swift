import HTTP
import Routing
import Wire

extension ClickTracking {
    /// The marks around a placeholder's name, longest first.
    private static let marks = [("{{", "}}"), ("${", "}"), ("__", "__"), ("{", "}"), ("[", "]")]
        .map { (open: Array($0.0.utf8), close: Array($0.1.utf8)) }
    /// More than this between the marks is an ID, such as a GUID in braces.
    private static let maxName = (bytes: 48, digits: 3)

    /// Whether a whole value is a macro that an ad network failed to replace, such as `{subid}`.
    package static func isPlaceholder(_ value: [UInt8]) -> Bool {
        guard let first = value.first, !first.isAlphanumeric else { return false }
        // A redirect can encode the marks a second time.
        let text = URLEncoding.decode(value)
        return marks.contains { open, close in
            guard text.starts(with: open), text.suffix(close.count).elementsEqual(close) else {
                return false
            }
            let name = text.dropFirst(open.count).dropLast(close.count)
            let digits = name.count(where: \.isDigit)
            return name.count <= maxName.bytes && digits <= maxName.digits && digits < name.count
                && name.allSatisfy { $0.isURLSafe || ".: +".utf8.contains($0) }
        }
    }
}

extension Click {
    /// The click as it is reported. Releases before 0.5.0 stored placeholders as click IDs.
    package var withoutPlaceholders: Click {
        guard let tracking else { return self }
        var click = self
        for kind in ClickTracking.Kind.allCases
        where ClickTracking.isPlaceholder(tracking[kind].utf8) {
            click.tracking?[kind] = ""
        }
        return click
    }
}
