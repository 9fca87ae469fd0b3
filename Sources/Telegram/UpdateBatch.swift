import Wire

/// A successful response to `getUpdates`, split into its updates without decoding them. One update
/// that cannot be decoded therefore does not hide the others.
public struct UpdateBatch: Sendable {
    /// The most updates that Telegram returns at once.
    public static let limit = 100

    private let body: [UInt8]
    private var ranges: [Range<Int>] = []

    /// Nil if the body has no complete `result` array. Updates beyond `limit` are left out, and
    /// Telegram returns them again.
    public init?(_ body: [UInt8]) {
        guard let start = try? Self.startOfUpdates(in: body) else { return nil }
        self.body = body
        var (depth, first, isInString, isEscaped) = (0, start, false, false)
        for index in start..<body.count {
            let byte = body[index]
            if isInString {
                isInString = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
                continue
            }
            switch byte {
            case UInt8(ascii: "\""): isInString = true
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                if depth == 0 { first = index }
                depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth == 0 { return }
                depth -= 1
                if depth == 0 { ranges.append(first..<index + 1) }
                if ranges.count == Self.limit { return }
            default: break
            }
        }
        return nil
    }

    /// The number of updates.
    public var count: Int { ranges.count }

    /// The JSON of one update.
    public func json(at index: Int) -> [UInt8] { Array(body[ranges[index]]) }

    /// The ID of an update that cannot be decoded. Telegram writes it as the first field.
    public func id(at index: Int) -> Int64? {
        var json = JSONScanner(Array(body[ranges[index]]))
        guard (try? json.beginObject()) != nil, (try? json.nextKey()) == true,
            json.keyIs("update_id")
        else { return nil }
        return try? json.int64()
    }

    private static func startOfUpdates(in body: [UInt8]) throws(WireError) -> Int? {
        var json = JSONScanner(body)
        try json.beginObject()
        while try json.nextKey() {
            if json.keyIs("result") {
                try json.beginArray()
                return json.offset
            }
            try json.skipValue()
        }
        return nil
    }
}
