import Wire

/// The part of a broadcast that a member edits.
public struct BroadcastContent: Hashable, Sendable {
    /// Shown only to the team.
    public var name: Text
    /// The customers who get it, or `noSegment`.
    public var segment: SegmentID
    /// Selects them in place of a segment (level 5). Without conditions, it selects everybody.
    public var filter: CustomerFilter?
    /// The text or caption, with the placeholders of automatic messages.
    public var text: Localized
    /// A stored file.
    public var file: StoredFileID?
    /// Whether the file is sent as a document instead of a picture.
    public var isDocument = false
    /// A button with neither a step nor a URL answers with its label.
    public var buttons: [Menu.Button] = []
    /// Empty for the built-in label.
    public var unsubscribeLabel: Localized = ""
    /// Nil to send as soon as it is started.
    public var startAt: LogTime?

    /// The segment of a broadcast that has a filter.
    public static let noSegment = SegmentID(0)

    /// A text without a file or buttons.
    public init(name: Text, segment: SegmentID, text: Localized) {
        (self.name, self.segment, self.text) = (name, segment, text)
    }

    /// The first value that is malformed or beyond its limit.
    public var violation: Menu.Violation? {
        do {
            try Menu.require(
                Broadcast.Limits.nameBytes.contains(name.utf8.count), "name",
                "must be 1 to \(Broadcast.Limits.nameBytes.upperBound) bytes long", .length)
            try Menu.require(
                text, atMost: file == nil ? Menu.Limits.text : Menu.Limits.caption, "text")
            if file == nil { try Self.requireVisible(text, "text") }
            try Menu.require(filter?.isWithinLimits != false, "filter", "is too large", .count)
            try Menu.require(buttons.count, atMost: Broadcast.Limits.buttons, "buttons")
            for (number, button) in buttons.enumerated() {
                try Menu.check(button, "buttons[\(number)]")
                try Self.requireVisible(button.label, "buttons[\(number)].label")
            }
            try Menu.require(unsubscribeLabel, atMost: Menu.Limits.label, "unsubscribeLabel")
            try Menu.require(
                encodedAlone().count <= Broadcast.Limits.bytes, "text",
                "must have at most \(Broadcast.Limits.bytes >> 10) KiB in all languages", .length)
            return nil
        } catch {
            return error
        }
    }

    private static func requireVisible(_ text: Localized, _ field: String) throws(Menu.Violation) {
        try Menu.require(
            text.texts.allSatisfy { !$0.messageParts.isEmpty }, field,
            "must have a default text, and no version may be blank", .length)
    }

    /// The buttons for a customer's language, one in each row. The last one unsubscribes.
    func keyboard(of id: BroadcastID, in language: Text) -> Keyboard {
        let own = buttons.enumerated().map { number, button in
            let press = ButtonPress(.broadcast, [id.rawValue, Int64(number)])
            return BotMessage.Button(
                text: button.label.text(for: language), data: button.url.isEmpty ? press.data : "",
                url: button.url)
        }
        let press = SubscriptionPress(id, unsubscribes: true, language: language)
        let label = unsubscribeLabel.text(for: language)
        let last = BotMessage.Button(
            text: label.messageParts.isEmpty ? press.texts.unsubscribe : label, data: press.data)
        return .inline((own + [last]).map { [$0] })
    }

    /// Keeps only what the buttons do, so that a replay routes a press in the same way.
    var forJournal: BroadcastContent {
        var content = BroadcastContent(name: "x", segment: segment, text: "x")
        content.buttons = buttons.map {
            Menu.Button("x", step: $0.step.masked, url: $0.url.isEmpty ? "" : "tg://x")
        }
        content.startAt = startAt
        return content
    }
}

extension BroadcastContent: Coded {
    private static let fields = ExtraFields<Self>([
        .init(1, \.file), .init(2, \.isDocument, default: false), .init(3, \.buttons, default: []),
        .init(4, \.unsubscribeLabel, default: ""), .init(5, \.startAt), .init(6, \.filter),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(name)
        writer.put(segment)
        writer.put(text)
        Self.fields.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.take(), segment: try reader.take(), text: try reader.take())
        try Self.fields.decode(into: &self, from: &reader)
    }
}

extension BroadcastContent {
    /// Everything that a customer can read or open, with its field in the API.
    package var outboundTexts: [(field: String, text: Text)] {
        text.outboundTexts("text") + unsubscribeLabel.outboundTexts("unsubscribeLabel")
            + Menu.outboundTexts(of: buttons, "buttons")
    }
}
