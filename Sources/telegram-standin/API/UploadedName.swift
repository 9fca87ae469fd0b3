import HTTP
import Wire

/// The name that the real Bot API server gives an uploaded file. The server percent-decodes the
/// `filename` parameter and stores the upload under a name that is safe on any file system.
enum UploadedName {
    /// Code points kept before and after the last dot.
    private static let maxStem = 64
    private static let maxExtension = 16

    /// The name for a `filename` parameter whose quoting is already removed.
    static func of(_ parameter: Text) -> Text {
        let decoded = URLEncoding.decode(parameter.utf8)
        guard UTF8Form.isValid(decoded) else { return "file" }
        let leaf = decoded.suffix(
            from: decoded.lastIndex { $0 == 0x2f || $0 == 0x5c }.map { $0 + 1 } ?? 0)
        let dot = leaf.dropFirst().lastIndex(of: UInt8(ascii: ".")) ?? leaf.endIndex
        let parts = [
            cleaned(leaf[..<dot], limit: maxStem),
            cleaned(leaf[dot...].dropFirst(), limit: maxExtension),
        ]
        let name = parts.filter { !$0.isEmpty }.joined(separator: ".")
        return name.isEmpty ? "file" : Text(name)
    }

    private static func cleaned(_ part: ArraySlice<UInt8>, limit: Int) -> String {
        let isTrimmed = { (scalar: Unicode.Scalar) in scalar == " " || scalar == "." }
        let replaced = String(decoding: part, as: UTF8.self).unicodeScalars.compactMap(replacement)
        var kept = replaced.drop(while: isTrimmed).prefix(limit)
        while let last = kept.last, isTrimmed(last) { kept.removeLast() }
        return String(String.UnicodeScalarView(kept))
    }

    /// The character itself, a space, or nothing.
    private static func replacement(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
        if (0x20..<0x7f).contains(scalar.value) {
            return "<>:\"|?*&`'".unicodeScalars.contains(scalar) ? " " : scalar
        }
        return switch scalar.properties.generalCategory {
        case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter,
            .decimalNumber, .letterNumber, .otherNumber:
            scalar
        case .nonspacingMark, .spacingMark, .enclosingMark, .format: nil
        default: " "
        }
    }
}
