import Wire

/// A JSON document that a person saved, with the line of each value for error messages.
package struct JSONFile {
    package let path: String
    package let value: JSONValue
    /// Line numbers by JSON path, such as `$.members[0].node`.
    private var lines: [String: Int] = [:]

    package init(_ file: TextFile) throws(TextFile.Failure) {
        path = file.path
        let bytes = JSONFile.withPlainSpaces(file.text)
        var (counted, line) = (0, 1)
        func lineAt(_ offset: Int) -> Int {
            let end = max(counted, min(offset, bytes.count))
            line += bytes[counted..<end].count { $0 == UInt8(ascii: "\n") }
            counted = end
            return line
        }
        var found: [String: Int] = [:]
        var repeated: (path: String, line: Int)?
        var scanner = JSONScanner(bytes)
        func visit(_ path: String) throws(WireError) {
            let kind = try scanner.peek()
            found[path] = lineAt(scanner.offset)
            if kind == .object {
                var names: Set<Text> = []
                try scanner.beginObject()
                while try scanner.nextKey() {
                    let child = "\(path).\(scanner.key)"
                    if !names.insert(scanner.key).inserted, repeated == nil {
                        repeated = (child, lineAt(scanner.offset))
                    }
                    try visit(child)
                }
            } else if kind == .array {
                var index = 0
                try scanner.beginArray()
                while try scanner.nextElement() {
                    try visit("\(path)[\(index)]")
                    index += 1
                }
            } else {
                _ = try scanner.skipValue()
            }
        }
        do throws(WireError) {
            value = try JSONValue.parse(bytes)
            try visit("$")
        } catch {
            let offset = min(error.offset, bytes.count)
            throw TextFile.Failure(
                path: file.path, line: lineAt(offset),
                detail: "is not valid JSON; \(JSONFile.fix(for: bytes, at: offset))")
        }
        if let repeated {
            throw TextFile.Failure(
                path: file.path, line: repeated.line,
                detail: "\(repeated.path): is set twice; remove one of the two")
        }
        lines = found
    }

    /// `FILE: line N` for a JSON path. A missing value has the line of the object that lacks it.
    package func place(of jsonPath: String) -> String {
        var known = Substring(jsonPath)
        while lines[String(known)] == nil, let end = known.lastIndex(where: { ".[".contains($0) }) {
            known = known[..<end]
        }
        return "\(path): line \(lines[String(known)] ?? 1)"
    }

    /// Whether the document has a value at a JSON path.
    package func contains(_ jsonPath: String) -> Bool { lines[jsonPath] != nil }

    /// Replaces no-break spaces and similar characters outside strings. Web pages indent with them.
    private static func withPlainSpaces(_ text: String) -> [UInt8] {
        var result = String.UnicodeScalarView()
        var (isInString, isEscaped) = (false, false)
        for scalar in text.unicodeScalars {
            result.append(!isInString && scalar != "\n" && scalar.isPadding ? " " : scalar)
            if scalar == "\"", !isEscaped { isInString.toggle() }
            isEscaped = isInString && scalar == "\\" && !isEscaped
        }
        return Array(String(result).utf8)
    }

    /// Advice for a syntax error. It quotes nothing from the file, which may hold secrets.
    private static func fix(for bytes: [UInt8], at offset: Int) -> String {
        let before = String(decoding: bytes[..<offset], as: UTF8.self).unpadded
        let after = String(decoding: bytes[offset...], as: UTF8.self).unpadded
        guard let next = after.first else {
            return before.isEmpty ? "the file is empty" : "add the missing closing quote or bracket"
        }
        if next == "`" { return "remove the Markdown code fence" }
        if "/#".contains(next) { return "remove the comment" }
        if "'‘’“”„«".contains(next) { return "use straight double quotes (\")" }
        if "}]".contains(next), before.hasSuffix(",") { return "remove the comma before \(next)" }
        if next == "\\" || before.hasSuffix("\\") { return "write a backslash as \\\\" }
        let start = bytes[..<offset].lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
        let column = String(decoding: bytes[start..<offset], as: UTF8.self).count + 1
        return "check for a missing comma, colon or double quote at or before column \(column)"
    }
}
