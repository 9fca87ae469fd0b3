import Wire

/// An update of any kind with all of its fields, for passing on to a bot program.
public struct RawUpdate: Hashable, Sendable {
    /// The name of its first field besides `update_id`, such as `message`.
    public private(set) var kind: Text = ""
    /// The chat in which it happened.
    public private(set) var chat: Int64?
    /// The person who caused it, or whose private chat it concerns.
    public private(set) var user: Int64?
    /// Whether it is a step of a payment.
    public private(set) var isPayment = false
    /// Whether it concerns a message that was sent through inline mode, which can be in any chat.
    public private(set) var isInline = false
    /// Whether it happened in a Business chat, which has the ID of the person's chat with the bot.
    public private(set) var isInBusinessChat = false
    /// The members of the JSON object except `update_id`, without the braces.
    public private(set) var fields: [UInt8] = []
    /// Where the values of the content's `text` and `entities` are in `fields`.
    private var text: Range<Int>?
    private var entities: Range<Int>?

    private static let paymentKinds: [Text] = [
        "pre_checkout_query", "shipping_query", "purchased_paid_media",
    ]

    /// Nil if the body is no JSON object, or has nothing but an `update_id`.
    public init?(_ body: [UInt8]) {
        do throws(WireError) {
            try copyFields(of: body)
            var json = JSONScanner(fields, depthLimit: Update.depthLimit)
            try readContent(&json)
        } catch {
            // `Update.decode` reports what is wrong with such a body.
            return nil
        }
        isPayment = isPayment || Self.paymentKinds.contains(kind)
        // The scanner needed the braces.
        fields = Array(fields.dropFirst().dropLast())
        if fields.isEmpty { return nil }
    }

    /// `fields` with another payload for the message's `/start` command; empty for none.
    public func fields(startingWith payload: Text) -> [UInt8] {
        guard let text, let old = try? JSONValue.parse(Array(fields[text])).text else {
            return fields
        }
        let command = Array(old.utf8.prefix { $0 > 0x20 })
        let new = payload.isEmpty ? command : command + [UInt8(ascii: " ")] + payload.utf8
        var replacements = [(text, JSONValue.text(Text(new)))]
        // Any other entity would describe the old payload.
        let length = JSONValue.int(Int64(Text(command).string.utf16.count))
        if let entities {
            replacements.append(
                (entities, [["offset": 0, "length": length, "type": "bot_command"]]))
        }
        var result = fields
        for (range, value) in replacements.sorted(by: { $0.0.lowerBound > $1.0.lowerBound }) {
            result.replaceSubrange(range, with: value.serialized())
        }
        return result
    }

    private mutating func copyFields(of body: [UInt8]) throws(WireError) {
        var json = JSONScanner(body, depthLimit: Update.depthLimit)
        var writer = JSONWriter(capacity: body.count)
        try json.beginObject()
        writer.beginObject()
        while try json.nextKey() {
            let (name, isID) = (json.key, json.keyIs("update_id"))
            let value = try json.skipValue()
            guard !isID else { continue }
            writer.key(text: name)
            writer.raw(Array(body[value]))
        }
        writer.endObject()
        fields = writer.bytes
    }

    /// Reads the first field that holds an object.
    private mutating func readContent(_ json: inout JSONScanner) throws(WireError) {
        try json.beginObject()
        while try json.nextKey() {
            let name = json.boundedKey()
            if kind.isEmpty { kind = name }
            guard try json.beginObjectOrSkip() else { continue }
            kind = name
            return try readMembers(&json, isNested: false)
        }
    }

    /// The nested object is the message under a pressed button, of which only the chat counts.
    private mutating func readMembers(_ json: inout JSONScanner, isNested: Bool) throws(WireError) {
        while try json.nextKey() {
            if json.keyIs("chat") {
                chat = try Self.id(&json)
            } else if json.keyIs("business_connection_id") {
                isInBusinessChat = true
                try json.skipValue()
            } else if isNested {
                try json.skipValue()
            } else if json.keyIs("from") || json.keyIs("user") {
                user = try Self.id(&json) ?? user
            } else if json.keyIs("message") {
                if try json.beginObjectOrSkip() { try readMembers(&json, isNested: true) }
            } else if json.keyIs("boost") || json.keyIs("source") {
                if try json.beginObjectOrSkip() { try readMembers(&json, isNested: false) }
            } else if json.keyIs("text") {
                text = Self.withoutBrace(try json.skipValue())
            } else if json.keyIs("entities") {
                entities = Self.withoutBrace(try json.skipValue())
            } else {
                if json.keyIs("successful_payment") || json.keyIs("refunded_payment") {
                    isPayment = true
                }
                if json.keyIs("inline_message_id") { isInline = true }
                try json.skipValue()
            }
        }
        // A private chat has its person's ID, and every other chat a negative one.
        if let chat, chat > 0 { user = chat }
    }

    private static func withoutBrace(_ range: Range<Int>) -> Range<Int> {
        range.lowerBound - 1..<range.upperBound - 1
    }

    private static func id(_ json: inout JSONScanner) throws(WireError) -> Int64? {
        guard try json.beginObjectOrSkip() else { return nil }
        var id: Int64?
        while try json.nextKey() {
            if json.keyIs("id") { id = try json.lenientInt64() } else { try json.skipValue() }
        }
        return id
    }
}
