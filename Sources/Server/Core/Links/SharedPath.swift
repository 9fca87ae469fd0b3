import Base
import HTTP
import Wire

/// A path that no route has, read as a link that somebody typed or forwarded.
struct SharedPath {
    private static let maxFoldedBytes = 512

    /// The magic link's code, possibly followed by punctuation.
    let code: Text
    /// The query, if its "?" was encoded, full-width or replaced by "&".
    let query: [UInt8]?

    /// `segments` are decoded once.
    init(_ segments: [Text]) {
        // Punctuation after a trailing slash arrives as a second segment.
        let path = Array(segments.map(\.utf8).joined(separator: "/".utf8))
        // Some apps encode an encoded URL again, and no code contains a percent sign.
        let decoded = Text(URLEncoding.decode(path))
        guard path.count <= Self.maxFoldedBytes else {
            (code, query) = (decoded, nil)
            return
        }
        let text = decoded.string.unicodeScalars
        let end = text.firstIndex(where: "?&？".unicodeScalars.contains) ?? text.endIndex
        let parameters = String(text[end...].dropFirst()).utf8.flatMap {
            "=&+".utf8.contains($0) ? [$0] : URLEncoding.encode([$0])
        }
        let hasQuery = String(text[end...]).plain.utf8.contains(UInt8(ascii: "="))
        code = Text(String(hasQuery ? text[..<end] : text[...]).plain)
        query = hasQuery ? parameters : nil
    }

    /// The console's address for an invitation or welcome link whose "#" was encoded.
    var passwordPage: String? {
        let parts = code.utf8.split(separator: UInt8(ascii: "/")).map { Text(Array($0)) }
        guard parts.count >= 3, parts[0] == "#", ["invite", "welcome"].contains(parts[1]) else {
            return nil
        }
        return "/#/\(parts[1].string)/\(Text(URLEncoding.encode(parts[2].utf8)).string)"
    }
}
