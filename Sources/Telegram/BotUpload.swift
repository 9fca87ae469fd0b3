import Wire

/// A call of the Bot API that brings one file or an album along, as `multipart/form-data`
/// (RFC 7578). It shows twice when it is made twice.
public struct BotUpload: Hashable, Sendable {
    /// As what a file is sent; also the name of its field.
    public enum Kind: String, Hashable, Sendable {
        /// A picture: JPEG, PNG or the like, which Telegram makes smaller.
        case photo
        /// Anything, as it is.
        case document
        /// Ogg with Opus, MP3 or M4A.
        case voice
        /// MP4.
        case video
    }
    /// One file with its caption.
    public struct Item: Hashable, Sendable {
        /// As what it is sent.
        public var kind: Kind
        /// Its name; quotes and control characters in it do no harm.
        public var fileName: Text
        /// Its media type, `type/subtype`; anything else is sent as bytes of an unknown type.
        public var mimeType: Text
        /// At most 1,024 code points; may be empty.
        public var caption: Text
        /// How the caption is to look.
        public var entities: [MessageEntity]
        /// The duration of a voice message or video; 0 if unknown.
        public var seconds: Int64 = 0
        /// A video's width in pixels; 0 if unknown.
        public var width: Int64 = 0
        /// A video's height in pixels; 0 if unknown.
        public var height: Int64 = 0

        /// A file of these parts.
        public init(
            kind: Kind, fileName: Text, mimeType: Text, caption: Text = "",
            entities: [MessageEntity] = []
        ) {
            self.kind = kind
            self.fileName = fileName
            self.mimeType = mimeType
            self.caption = caption
            self.entities = entities
        }
    }
    /// To whom.
    public var chat: Recipient
    /// One file, or the 2 to 10 files of an album.
    public var items: [Item]
    /// The topic of the chat; 0 outside topics.
    public var topic: Int64
    /// The ID of the quoted message.
    public var replyTo: Int64?
    /// The `reply_markup` of a single file; an album cannot have one.
    public var markup: JSONValue?

    /// A call of these parts.
    public init(chat: Recipient, _ items: [Item], topic: Int64 = 0, replyTo: Int64? = nil) {
        precondition(!items.isEmpty, "an upload has a file")
        self.chat = chat
        self.items = items
        self.topic = topic
        self.replyTo = replyTo
    }

    /// The method's name, the last component of the path.
    public var name: StaticString {
        guard items.count == 1 else { return "sendMediaGroup" }
        return switch items[0].kind {
        case .photo: "sendPhoto"
        case .document: "sendDocument"
        case .voice: "sendVoice"
        case .video: "sendVideo"
        }
    }

    /// The request's target. Holds the token: never log it as it is.
    public func target(token: Text) -> [UInt8] { BotMethod.target(name, token: token) }

    /// A boundary of 128 bits, to be drawn at random for each call: then no file has it in it, by
    /// chance or on purpose.
    public static func boundary(_ high: UInt64, _ low: UInt64) -> Text {
        func digits(_ number: UInt64) -> String {
            let digits = String(number, radix: 16)
            return String(repeating: "0", count: 16 - digits.utf8.count) + digits
        }
        return Text("roundhouse-" + digits(high) + digits(low))
    }

    /// The value of `Content-Type` for a body with this boundary.
    public static func contentType(boundary: Text) -> String {
        "multipart/form-data; boundary=\(boundary)"
    }

    /// The request's body: the arguments, then the content of each item.
    public func body(_ files: [ArraySlice<UInt8>], boundary: Text) -> [UInt8] {
        var form = Form(boundary: boundary, capacity: files.reduce(16 << 10) { $0 + $1.count })
        if let connection = chat.connection {
            form.field("business_connection_id", connection.utf8)
        }
        form.field("chat_id", Array("\(chat.chat)".utf8))
        if topic != 0 { form.field("message_thread_id", Array("\(topic)".utf8)) }
        if let replyTo {
            let quote: JSONValue = [
                "message_id": .int(replyTo), "allow_sending_without_reply": true,
            ]
            form.field("reply_parameters", quote.serialized())
        }
        if items.count == 1 {
            for (name, value) in items[0].arguments { form.field(name, value) }
            if let markup { form.field("reply_markup", markup.serialized()) }
        } else {
            form.field("media", media)
        }
        for (place, (item, bytes)) in zip(items, files).enumerated() {
            let field = items.count == 1 ? item.kind.rawValue : "file\(place)"
            form.file(field, named: item.fileName, type: item.mimeType, bytes)
        }
        return form.finished()
    }

    /// The album as a JSON array of `InputMedia`.
    private var media: [UInt8] {
        let objects = items.enumerated().map { place, item in
            var object = Array(
                #"{"type":"\#(item.kind.rawValue)","media":"attach://file\#(place)""#.utf8)
            for (name, value) in item.arguments {
                object += Array(",\"\(name)\":".utf8)
                object += name == "caption" ? JSONValue.text(Text(value)).serialized() : value
            }
            return object + Array("}".utf8)
        }
        return Array("[".utf8) + objects.joined(separator: Array(",".utf8)) + Array("]".utf8)
    }
}

extension BotUpload.Item {
    /// The arguments that describe the file. Every value but the caption is JSON.
    fileprivate var arguments: [(name: String, value: [UInt8])] {
        var all: [(name: String, value: [UInt8])] = []
        if !caption.utf8.isEmpty { all.append(("caption", caption.utf8)) }
        if !entities.isEmpty {
            var json = JSONWriter()
            json.beginArray()
            for entity in entities { entity.write(into: &json) }
            json.endArray()
            all.append(("caption_entities", json.bytes))
        }
        let numbers: [(String, Int64)]
        switch kind {
        case .photo: numbers = []
        case .document:
            numbers = []
            // Otherwise a video or an animation is shown as such, and loses its name.
            all.append(("disable_content_type_detection", Array("true".utf8)))
        case .voice: numbers = [("duration", seconds)]
        case .video:
            numbers = [("duration", seconds), ("width", width), ("height", height)]
            all.append(("supports_streaming", Array("true".utf8)))
        }
        return all + numbers.filter { $0.1 > 0 }.map { ($0.0, Array("\($0.1)".utf8)) }
    }
}

extension WebhookSettings {
    /// The body of a `setWebhook` call that uploads a PEM certificate, which must be a file.
    public func form(certificate: [UInt8], boundary: Text) -> [UInt8] {
        var form = Form(boundary: boundary, capacity: certificate.count + 2048)
        form.field("url", url.utf8)
        if !ipAddress.isEmpty { form.field("ip_address", ipAddress.utf8) }
        form.field("max_connections", Array("\(maxConnections)".utf8))
        if let allowedUpdates {
            var json = JSONWriter()
            json.beginArray()
            for kind in allowedUpdates { json.text(kind) }
            json.endArray()
            form.field("allowed_updates", json.bytes)
        }
        if dropsPending { form.field("drop_pending_updates", Array("true".utf8)) }
        form.field("secret_token", secret.utf8)
        form.file(
            "certificate", named: "webhook.pem", type: "application/x-pem-file", certificate[...])
        return form.finished()
    }
}

/// Writes the parts of a form.
private struct Form {
    private var bytes: [UInt8] = []
    private let delimiter: [UInt8]

    init(boundary: Text, capacity: Int) {
        delimiter = Array("--".utf8) + boundary.utf8
        bytes.reserveCapacity(capacity)
    }

    mutating func field(_ name: String, _ value: [UInt8]) {
        begin(name)
        bytes += Array("\r\n\r\n".utf8)
        end(value[...])
    }

    mutating func file(_ name: String, named fileName: Text, type: Text, _ value: ArraySlice<UInt8>)
    {
        begin(name)
        bytes += Array("; filename=\"".utf8)
        for byte in fileName.utf8 where byte >= 0x20 && byte != 0x7f {
            if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") {
                bytes.append(UInt8(ascii: "\\"))
            }
            bytes.append(byte)
            // The Bot API server percent-decodes the name, and drops one that is not UTF-8 then.
            if byte == UInt8(ascii: "%") { bytes += Array("25".utf8) }
        }
        bytes += Array("\"\r\nContent-Type: ".utf8)
        bytes += type.isMediaType ? type.utf8 : Array("application/octet-stream".utf8)
        bytes += Array("\r\n\r\n".utf8)
        end(value)
    }

    private mutating func begin(_ name: String) {
        bytes += delimiter
        bytes += Array("\r\nContent-Disposition: form-data; name=\"\(name)\"".utf8)
    }

    private mutating func end(_ value: ArraySlice<UInt8>) {
        bytes += value
        bytes += Array("\r\n".utf8)
    }

    consuming func finished() -> [UInt8] {
        bytes += delimiter
        bytes += Array("--\r\n".utf8)
        return bytes
    }
}

extension Text {
    /// Whether it has the form `type/subtype`, without parameters, of 127 bytes at most.
    public var isMediaType: Bool {
        let parts = utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        guard parts.count == 2, utf8.count <= 127 else { return false }
        return parts.allSatisfy { part in
            !part.isEmpty && part.allSatisfy(Self.isOfMediaType)
        }
    }

    private static func isOfMediaType(_ byte: UInt8) -> Bool {
        byte.isURLSafe || byte == UInt8(ascii: "+") || byte == UInt8(ascii: ".")
    }
}
