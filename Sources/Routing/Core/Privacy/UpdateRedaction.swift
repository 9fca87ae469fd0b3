import Wire

/// Removes one person from other people's updates in a bot program's backlog (level 5).
///
/// The update keeps its place and the fields that the Bot API requires, so that the program can
/// still decode it and serve its sender. Texts keep their length, and with it their entities.
struct UpdateRedaction {
    /// The deepest update that a node accepts from Telegram.
    private static let depthLimit = 256
    /// A shorter number in a text is taken for an ID only in a link such as `tg://user?id=`.
    private static let minDigits = 5
    /// The `maxNames` of a search that adds the names in histories to those that an erasure kept.
    static let maxCombinedNames = 16
    private static let quoteKey: [UInt8] = Array(#""quote""#.utf8)
    private static let name: JSONValue = "Deleted Account"
    /// The members that remain of a message that the person wrote.
    private static let envelope: Set<Text> = [
        "message_id", "message_thread_id", "is_topic_message", "business_connection_id", "date",
        "edit_date", "chat", "from", "origin", "forward_origin", "forward_from", "forward_date",
    ]
    /// The members that remain of a user, a private chat or a contact, besides a placeholder.
    private static let anonymous: Set<Text> = ["is_bot", "type", "request_id"]

    private let user: Int64
    private let digits: [UInt8]
    /// The most names, and the most usernames, that are searched for.
    var maxNames = 8
    /// In lower case.
    private(set) var usernames: [[UInt8]] = []
    /// The names under which a forward can hide its sender's account.
    private(set) var fullNames: [Text] = []
    /// Whether to remove quotes that could be anybody's. Telegram omits `reply_to_message` from a
    /// nested message, but keeps its `quote`.
    var removesUnattributedQuotes = false

    /// The person's names are those of their latest session, and those in any of the updates.
    init(of user: TelegramID, _ session: Session?, seenIn updates: [[UInt8]] = []) {
        self.user = user.rawValue
        digits = Array("\(user.rawValue)".utf8)
        learn(name: session?.name ?? "", username: session?.username ?? "")
        for fields in updates where !Self.places(of: digits, in: fields).isEmpty {
            if let update = Self.parse(fields) { learnNames(in: update) }
        }
    }

    private mutating func learnNames(in value: JSONValue) {
        if isPerson(value) {
            let parts = ["first_name", "last_name"].compactMap { value[$0]?.text?.string }
            let username = value["username"]?.text ?? ""
            return learn(name: Text(parts.joined(separator: " ")), username: username)
        }
        for part in value.elements ?? value.members?.map(\.value) ?? [] { learnNames(in: part) }
    }

    /// Adds a name and a username to search for.
    mutating func learn(name: Text, username: Text) {
        if !name.isEmpty, fullNames.count < maxNames { fullNames.note(name) }
        if !username.isEmpty, usernames.count < maxNames {
            usernames.note(username.utf8.map(Self.lowercased))
        }
    }

    mutating func learn(names: [Text], usernames: [Text]) {
        for name in names { learn(name: name, username: "") }
        for username in usernames { learn(name: "", username: username) }
    }

    /// An update's `fields` without the person; nil if they do not name the person.
    func redacted(_ fields: [UInt8]) -> [UInt8]? {
        guard mayName(fields), let update = Self.parse(fields) else { return nil }
        let result = redacted(update, key: "")
        return result == update ? nil : Array(result.serialized().dropFirst().dropLast())
    }

    /// Whether the person sent the message in an update's `fields`.
    func isSender(of fields: [UInt8]) -> Bool {
        guard mayName(fields), let members = Self.parse(fields)?.members else { return false }
        return members.contains { isPerson($0.value["from"]) || isPerson($0.value["user"]) }
    }

    /// The forum topic of the message in an update's `fields`; 0 outside topics.
    static func topic(in fields: [UInt8]) -> Int64 {
        let message = parse(fields)?.members?.first { $0.value["is_topic_message"] == .bool(true) }
        return message?.value["message_thread_id"]?.int ?? 0
    }

    /// An update's `fields` as an object.
    static func parse(_ fields: [UInt8]) -> JSONValue? {
        let json = [UInt8(ascii: "{")] + fields + [UInt8(ascii: "}")]
        // The ingress queues only valid JSON.
        return try? JSONValue.parse(json, depthLimit: depthLimit)
    }

    /// Spares most updates the parsing.
    private func mayName(_ fields: [UInt8]) -> Bool {
        ([digits, Array("sender_user_name".utf8), Self.quoteKey] + usernames).contains {
            !Self.places(of: $0, in: fields).isEmpty
        }
    }

    private func redacted(_ value: JSONValue, key: Text) -> JSONValue {
        switch value {
        case .null, .bool, .number: return value
        case .int(let number):
            let isID = ["user_id", "user_ids", "chat_id"].contains { Self.has(key, suffix: $0) }
            return isID && number == user ? .int(0) : value
        case .text(let text):
            if key == "sender_user_name" || key == "forward_sender_name" {
                return fullNames.contains(text) ? Self.name : value
            }
            // The program passes these back to Telegram.
            let isOpaque = key == "id" || key == "chat_instance" || Self.has(key, suffix: "_id")
            return isOpaque ? value : .text(masked(text))
        case .array(let elements): return .array(elements.map { redacted($0, key: key) })
        case .object(let members):
            if isPerson(value) { return .object(members.compactMap(Self.placeholder)) }
            return .object(
                withoutWords(value, members).map {
                    .init($0.name, redacted($0.value, key: $0.name))
                })
        }
    }

    /// Whether an object is the person as a user, a private chat, a contact or a shared user.
    private func isPerson(_ value: JSONValue?) -> Bool {
        guard let value else { return false }
        // A task of a checklist also has a numeric ID.
        return value["user_id"]?.int == user
            || (value["id"]?.int == user && value["text"]?.text == nil)
    }

    private static func placeholder(for member: JSONValue.Member) -> JSONValue.Member? {
        if member.name == "id" || member.name == "user_id" { return .init(member.name, .int(0)) }
        if member.name == "first_name" { return .init(member.name, name) }
        if member.name == "phone_number" { return .init(member.name, .text("")) }
        return anonymous.contains(member.name) ? member : nil
    }

    /// Whether an object is a message that the person wrote, or a forward of one.
    private func isWritten(_ value: JSONValue?) -> Bool {
        guard let value, value["message_id"]?.int != nil || value["origin"]?.members != nil else {
            return false
        }
        let origin = value["forward_origin"] ?? value["origin"]
        if origin?["sender_user_name"]?.text.map(fullNames.contains) == true { return true }
        return [value["from"], value["forward_from"], origin?["sender_user"]].contains(
            where: isPerson)
    }

    /// The members of an object, without what the person wrote or what it quotes from them.
    private func withoutWords(_ value: JSONValue, _ members: [JSONValue.Member])
        -> [JSONValue.Member]
    {
        if isWritten(value) {
            let rest = members.filter { Self.envelope.contains($0.name) }
            return value["origin"]?.members == nil ? rest + [.init("text", "[erased]")] : rest
        }
        var members = members
        let sources = members.filter {
            $0.name == "reply_to_message" || $0.name == "external_reply"
        }
        if sources.isEmpty
            ? removesUnattributedQuotes : sources.contains(where: { isWritten($0.value) })
        {
            members.removeAll { $0.name == "quote" }
        }
        for place in members.indices {
            let name = members[place].name
            guard let text = members[place].value.text,
                let entities = value[name == "text" ? "entities" : "\(name)_entities"]?.elements
                    ?? value["\(name)_entities"]?.elements
            else { continue }
            members[place].value = .text(withoutMentions(text, entities))
        }
        return members
    }

    /// Masks the parts of a text that link to the person, which usually spell their name.
    private func withoutMentions(_ text: Text, _ entities: [JSONValue]) -> Text {
        let link = JSONValue.text(Text("tg://user?id=\(user)"))
        let mentions = entities.filter { isPerson($0["user"]) || $0["url"] == link }
        guard !mentions.isEmpty else { return text }
        var units = Array(text.string.utf16)
        for mention in mentions {
            let start = min(max(Int(mention["offset"]?.int ?? 0), 0), units.count)
            let length = min(max(Int(mention["length"]?.int ?? 0), 0), units.count - start)
            for place in start..<start + length { units[place] = UInt16(UInt8(ascii: "*")) }
        }
        return Text(String(decoding: units, as: UTF16.self))
    }

    /// Masks the person's ID and username in a text, a URL or a button's data.
    func masked(_ text: Text) -> Text {
        var bytes = text.utf8
        func byte(_ place: Int) -> UInt8 { bytes.indices.contains(place) ? bytes[place] : 0 }
        for start in Self.places(of: digits, in: bytes) {
            let end = start + digits.count
            guard !byte(start - 1).isDigit, !byte(end).isDigit,
                digits.count >= Self.minDigits || byte(start - 1) == UInt8(ascii: "=")
            else { continue }
            for place in start..<end { bytes[place] = UInt8(ascii: "0") }
        }
        let found = usernames.flatMap { name in
            Self.places(of: name, in: bytes).map { ($0, $0 + name.count) }
        }
        for (start, end) in found {
            let isMention = byte(start - 1) == UInt8(ascii: "@") && !Self.isWord(byte(start - 2))
            let isLink = Self.has(Text(Array(bytes[max(0, start - 4)..<start])), suffix: ".me/")
            guard isMention || isLink, !Self.isWord(byte(end)) else { continue }
            for place in start..<end { bytes[place] = UInt8(ascii: "*") }
        }
        return Text(bytes)
    }

    /// Where a word in lower case begins, in either case.
    private static func places(of word: [UInt8], in bytes: [UInt8]) -> [Int] {
        guard let first = word.first, word.count <= bytes.count else { return [] }
        return (0...bytes.count - word.count).filter { start in
            lowercased(bytes[start]) == first
                && word.indices.allSatisfy { lowercased(bytes[start + $0]) == word[$0] }
        }
    }

    private static func has(_ text: Text, suffix: String) -> Bool {
        text.utf8.suffix(suffix.utf8.count).elementsEqual(suffix.utf8)
    }

    private static func lowercased(_ byte: UInt8) -> UInt8 {
        byte &- UInt8(ascii: "A") < 26 ? byte | 0x20 : byte
    }

    private static func isWord(_ byte: UInt8) -> Bool {
        byte.isDigit || lowercased(byte) &- UInt8(ascii: "a") < 26 || byte == UInt8(ascii: "_")
    }
}
