import HTTP
import Wire

/// The arguments of a Bot API call, from the query and from a form, JSON or multipart body.
///
/// As in Telegram's server, every value is a text, the first occurrence of a name counts, and the
/// query comes before the body.
package struct BotArguments: Sendable {
    /// The most arguments that are read from a query or a body.
    private static let maxValues = 1_000
    /// The largest value of a multipart field that is no file, and the largest other body.
    package static let maxTextBytes = 1 << 20
    /// The largest value that is parsed into a tree, which happens on the event loop.
    private static let maxJSONBytes = 128 << 10

    /// A multipart field shares the body's memory, because the upload quota counts the body once.
    private var values: [Text: ArraySlice<UInt8>] = [:]
    /// The names of the multipart fields that hold files.
    package private(set) var fileNames: Set<Text> = []
    /// The names that the program gave those files, in the order of the body.
    package private(set) var uploadNames: [Text] = []
    /// Whether a part of the body could not be read. The arguments before it are known.
    package private(set) var isMalformed = false
    /// A hash that is the same for the same arguments and files, however they were encoded.
    private(set) var digest: [UInt8] = []

    /// `query` is what follows the question mark of the URL.
    package init(query: [UInt8] = [], contentType: Text = "", body: [UInt8] = []) {
        read(form: query)
        var parts: [Multipart.Part] = []
        let type = body.isEmpty ? "" : contentType.string.lowercased()
        if type.contains("multipart/form-data") {
            parts = Multipart.parts(of: body, contentType: contentType.string)
            read(parts)
        } else if body.count > Self.maxTextBytes {
            isMalformed = true
        } else if type.contains("application/x-www-form-urlencoded") {
            read(form: body)
        } else if type.contains("application/json") {
            do { try read(json: body) } catch { isMalformed = true }
        }
        digest = CallDigest.digest(of: values, files: parts.filter { $0.fileName != nil })
    }

    /// The value of an argument; nil if it is missing.
    package subscript(name: Text) -> Text? { values[name].map { Text(Array($0)) } }

    /// The value as an integer; nil if it is missing or is no number. As at Telegram, a fraction
    /// is ignored, because some languages write 30 as `30.0`.
    package func int(_ name: Text) -> Int64? {
        guard let word = word(name) else { return nil }
        let whole = word.prefix { $0 != "." }
        return word.dropFirst(whole.count + 1).allSatisfy(\.isNumber) ? Int64(whole) : nil
    }

    /// Whether the value is `true`, `yes` or `1`, in any case.
    package func bool(_ name: Text) -> Bool { ["true", "yes", "1"].contains(word(name) ?? "") }

    /// The value as JSON; nil if it is missing, is none, or is too large.
    package func json(_ name: Text) -> JSONValue? {
        guard let value = values[name], value.count <= Self.maxJSONBytes else { return nil }
        // The caller decides what an invalid value means.
        return try? JSONValue.parse(Array(value))
    }

    private func word(_ name: Text) -> String? {
        guard let value = values[name], value.count <= 64 else { return nil }
        let words = value.split { $0 <= 0x20 }
        return words.count == 1 ? String(decoding: words[0], as: UTF8.self).lowercased() : nil
    }

    private mutating func add(_ name: Text, _ value: ArraySlice<UInt8>) {
        if values[name] == nil, values.count < Self.maxValues { values[name] = value }
    }

    private mutating func read(form: [UInt8]) {
        for (name, value) in URLEncoding.items(form) { add(name, value.utf8[...]) }
    }

    private mutating func read(_ parts: [Multipart.Part]) {
        for part in parts {
            if let name = part.fileName {
                uploadNames.append(name)
                fileNames.insert(part.name)
            } else if part.bytes.count <= Self.maxTextBytes {
                add(part.name, part.bytes)
            } else {
                isMalformed = true
            }
        }
    }

    private mutating func read(json body: [UInt8]) throws(WireError) {
        // Some libraries encode an empty set of arguments in these ways.
        if body.elementsEqual("[]".utf8) || body.elementsEqual("null".utf8) { return }
        var json = JSONScanner(body)
        try json.beginObject()
        while try json.nextKey() {
            let name = json.key
            if try json.takeNull() { continue }
            let isText = try json.peek() == .text
            add(name, isText ? try json.text().utf8[...] : body[try json.skipValue()])
        }
        try json.expectEnd()
    }
}
