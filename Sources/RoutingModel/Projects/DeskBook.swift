import Wire

/// What the desk of a project says and files by, beside the rules of routing: managers keep it,
/// agents use it, and the project's automatic messages come from it.
public struct DeskBook: Hashable, Sendable {
    /// What sessions can be tagged with, in the order of display.
    public var tags: [Text] = []
    /// Texts that agents send often, in the order of display.
    public var canned: [CannedReply] = []
    /// Sent when a session opens; empty: nothing. Takes the placeholders of `automatic`.
    public var welcome: Text = ""
    /// What becomes of the customer's data; follows the welcome.
    public var privacyNotice: Text = ""
    /// Sent when a customer's message makes them wait; empty: nothing.
    public var nobodyAvailable: Text = ""
    /// Sent instead of it outside the project's hours; empty: that one is sent then, too.
    public var outOfHours: Text = ""
    /// The versions of each `AutomaticMessage`; empty if none has any. Set by the subscript.
    var translations: [[Localized.Version]] = []
    /// The `entities` of each `AutomaticMessage`; empty if none has any. Set by the subscript.
    var formatting: [[[TextEntity]]] = []

    /// What the project says by itself.
    private var automatic: [Text] { [welcome, privacyNotice, nobodyAvailable, outOfHours] }

    /// Nothing written yet.
    public init() {}

    /// Bounds of what a book holds, lengths in bytes.
    public enum Limits {
        /// Tags of a project.
        public static let tags = 64
        /// Tags of one session.
        public static let tagsPerSession = 16
        /// A tag, and the name of a canned reply.
        public static let name = 64
        /// Canned replies.
        public static let canned = 100
        /// Each text.
        public static let text = 4096
        /// Files of one canned reply.
        public static let files = Album.sizes.upperBound
    }

    /// The book of a row. One that was written before there was a text for outside the hours ends
    /// earlier.
    package init(row: [UInt8]) throws(WireError) {
        var reader = ByteReader(row)
        try self.init(old: &reader)
        if !reader.isAtEnd { outOfHours = try reader.text() }
        if !reader.isAtEnd { try Self.extras.decode(into: &self, from: &reader) }
        try reader.expectEnd()
    }

    /// The book's row.
    package var row: [UInt8] {
        var writer = ByteWriter()
        writer.put(self)
        if hasExtras { Self.extras.encode(self, into: &writer) }
        return writer.bytes
    }

    /// The fields of levels 4 and 5, which follow the older encoding.
    package static let extras = ExtraFields<DeskBook>([
        .init(1, \.cannedFiles, default: []), .init(2, \.translations, default: []),
        .init(3, \.formatting, default: []),
    ])

    package var hasExtras: Bool { !Self.extras.areDefault(in: self) }

    /// The lowest level that can store the book.
    package var level: FeatureLevel { !formatting.isEmpty ? .fifth : hasExtras ? .fourth : .second }

    /// The files of each canned reply; empty if none has any.
    private var cannedFiles: [[StoredFileID]] {
        get { canned.allSatisfy(\.files.isEmpty) ? [] : canned.map(\.files) }
        set {
            for place in canned.indices {
                canned[place].files = newValue.count == canned.count ? newValue[place] : []
            }
        }
    }

    /// What can't be as it is.
    package var refusal: Text? {
        let names = canned.map(\.name)
        if tags.count > Limits.tags || !DeskBook.areNames(tags) { return "tags" }
        if canned.count > Limits.canned || !DeskBook.areNames(names) { return "cannedReplies" }
        for reply in canned {
            if reply.text.messageParts.isEmpty, reply.files.isEmpty { return "cannedReplies" }
            if reply.files.count > Limits.files { return "cannedReplies.files" }
        }
        for text in canned.map(\.text) + automatic
        where text.utf8.count > Limits.text {
            return "a text of more than 4096 bytes"
        }
        return hasValidTranslations ? nil : "translations"
    }

    /// Whether there is no empty, no too long and no second one of the same.
    private static func areNames(_ texts: [Text]) -> Bool {
        texts.allSatisfy { !$0.messageParts.isEmpty && $0.utf8.count <= Limits.name }
            && Set(texts).count == texts.count
    }
}

/// A text that agents send often.
public struct CannedReply: Hashable, Sendable {
    /// By what agents find it.
    public var name: Text
    /// The text, with the placeholders `{customer}`, `{agent}` and `{project}`.
    public var text: Text
    /// The stored files that go with the text. They are encoded in `DeskBook.extras`.
    public var files: [StoredFileID]
    /// A reply of these parts.
    public init(name: Text, text: Text, files: [StoredFileID] = []) {
        self.files = files
        self.name = name
        self.text = text
    }
}

extension CannedReply: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(name)
        writer.text(text)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.text(), text: try reader.text())
    }
}

extension DeskBook: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(tags)
        writer.put(canned)
        writer.text(welcome)
        writer.text(privacyNotice)
        writer.text(nobodyAvailable)
        writer.text(outOfHours)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        try self.init(old: &reader)
        outOfHours = try reader.text()
    }

    /// All but the text for outside the hours.
    private init(old reader: inout ByteReader) throws(WireError) {
        self.init()
        tags = try reader.take()
        canned = try reader.take()
        welcome = try reader.text()
        privacyNotice = try reader.text()
        nobodyAvailable = try reader.text()
    }
}
