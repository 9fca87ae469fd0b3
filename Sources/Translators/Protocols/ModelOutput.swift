import Base
import Wire

/// A language model's output, in which reasoning, code fences or remarks can surround the result.
struct ModelOutput {
    /// The most objects that are read, since each one can extend to the end of the output.
    private static let maxObjects = 16

    /// The first result after the reasoning. A model that does not stop invents further ones.
    private(set) var result: RawTranslation?
    /// Whether the output is blank or ends within its reasoning.
    private(set) var isOnlyReasoning: Bool

    /// Reads a message's `content`.
    init(_ content: JSONValue?) {
        // Some services return a list of parts, with the reasoning in parts of another type.
        let parts = content?.elements?.filter { $0["type"] == "text" }
        let bytes = parts?.flatMap { $0["text"]?.text?.utf8 ?? [] } ?? content?.text?.utf8 ?? []
        isOnlyReasoning = bytes.allSatisfy { $0 <= 0x20 }
        var (rest, objects) = (bytes[...], 0)
        while let byte = rest.first {
            if byte == UInt8(ascii: "<") {
                if result == nil, rest.starts(with: "<think>".utf8) { isOnlyReasoning = true }
                if rest.starts(with: "</think>".utf8) { (result, isOnlyReasoning) = (nil, false) }
            } else if byte == UInt8(ascii: "{"), !isOnlyReasoning, objects < Self.maxObjects {
                objects += 1
                if let (found, end) = Self.result(startingAt: rest) {
                    if result == nil || result?.text == ChatCompletions.exampleTranslation {
                        result = found
                    }
                    rest = rest[end...]
                    continue
                }
            }
            rest = rest.dropFirst()
        }
    }

    /// The result object at the start of `bytes`, and the index after it.
    private static func result(startingAt bytes: ArraySlice<UInt8>) -> (RawTranslation, end: Int)? {
        var (json, depth, isInString, isEscaped) = ([UInt8](), 0, false, false)
        for index in bytes.indices {
            let byte = bytes[index]
            // Models forget to escape line breaks.
            if isInString, byte == 0x0a { json += #"\n"#.utf8 } else { json.append(byte) }
            if byte == UInt8(ascii: "\""), !isEscaped { isInString.toggle() }
            isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
            guard !isInString else { continue }
            if byte == UInt8(ascii: "{") { depth += 1 }
            if byte == UInt8(ascii: "}") { depth -= 1 }
            guard depth == 0 else { continue }
            // Braces that enclose no JSON belong to a remark.
            guard let object = try? JSONValue.parse(json), let text = object["translation"]?.string
            else { return nil }
            let language = object["language"]?.string
            let code = LanguageTag.code(named: language ?? "") ?? language
            return (RawTranslation(text: text, language: code), index + 1)
        }
        return nil
    }
}
