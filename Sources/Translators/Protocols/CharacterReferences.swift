/// Decodes the entities of XML and HTML, such as `&amp;`, `&auml;`, `&#228;` and `&#xE4;`.
/// Foundation has no call for HTML's on Linux.
enum CharacterReferences {
    /// Decodes each reference once, so `&amp;lt;` becomes `&lt;`. Anything else stays as it is.
    static func decode(_ text: String) -> String {
        // Bytes, because a combining mark would form one character with the semicolon before it.
        let (ampersand, semicolon) = (UInt8(ascii: "&"), UInt8(ascii: ";"))
        let parts = Array(text.utf8).split(separator: ampersand, omittingEmptySubsequences: false)
        var result = Array(parts[0])
        for part in parts.dropFirst() {
            if let end = part.firstIndex(of: semicolon),
                let meaning = characters(of: String(decoding: part[..<end], as: UTF8.self))
            {
                result.append(contentsOf: meaning.utf8)
                result.append(contentsOf: part[(end + 1)...])
            } else {
                result.append(ampersand)
                result.append(contentsOf: part)
            }
        }
        return String(decoding: result, as: UTF8.self)
    }

    private static func characters(of name: String) -> String? {
        guard name.first == "#" else { return byName[name] }
        let number = name.dropFirst()
        let isHex = number.first == "x" || number.first == "X"
        return isHex ? character(number.dropFirst(), radix: 16) : character(number, radix: 10)
    }

    private static func character(_ digits: Substring, radix: Int) -> String? {
        guard let value = UInt32(digits, radix: radix), value > 0,
            let scalar = Unicode.Scalar(value)
        else { return nil }
        return String(Character(scalar))
    }

    private static let byName: [String: String] = {
        var table: [String: String] = [:]
        for entry in names.split(whereSeparator: { $0 == " " || $0 == "\n" }) {
            let fields: [Substring] = entry.split(whereSeparator: { $0 == "=" || $0 == "+" })
            let points: [String] = fields.dropFirst().compactMap { character($0, radix: 16) }
            table[String(fields[0])] = points.joined()
        }
        return table
    }()
}
