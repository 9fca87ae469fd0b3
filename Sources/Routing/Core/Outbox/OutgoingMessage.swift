import Wire

/// An agent's message to a customer, as the agent submits it. A long text becomes several messages
/// in the outbox.
public struct OutgoingMessage: Hashable, Sendable {
    /// The customer's session.
    public var session: SessionID
    /// The agent who writes.
    public var author: AgentID
    /// The text, or the caption of `file`.
    public var text: Text
    /// The text's formatting.
    public var entities: [TextEntity]
    /// The moderation rule that the text matches, if any. The history records it.
    public var verdict: Verdict?
    /// The message that the first part replies to.
    public var quote: SentMessage?
    /// The topic that all parts go to; nil for the session's topic.
    public var topic: Int64?
    /// A file, or the first file of an album.
    public var file: FileOffer?
    /// The other files of an album.
    public var moreFiles: [FileOffer] = []
    /// The agent's own words, if `text` is their translation. The first part keeps them.
    public var original: OriginalText?

    /// A message without a verdict, quote, topic or file.
    public init(
        _ session: SessionID, by author: AgentID, text: Text, _ entities: [TextEntity] = []
    ) {
        self.session = session
        self.author = author
        self.text = text
        self.entities = entities
    }

    /// Why the message cannot be sent in any session; nil if it can.
    var objection: Text? {
        if let objection = file?.objection(to: text) ?? entities.objection(in: text) {
            return objection
        }
        if let objection = original?.objection { return objection }
        if let quote, quote.messageID <= 0 { return "a message that it answers" }
        return moreFiles.isEmpty ? nil : Album.objection(to: file, moreFiles)
    }

    /// A plain reply with as many parts, which leads to the same routing decisions. The journal
    /// does not record that a file was lost: its session is completed as if it had arrived.
    var forJournal: Command {
        guard verdict?.action != .block, objection == nil else { return .advance }
        guard moreFiles.isEmpty else {
            // Later commands can name any message of an album, so it keeps its shape.
            var album = OutgoingMessage(session, by: author, text: "x")
            let blank = FileOffer(
                kind: .document, name: "x", mimeType: "x", size: 1, holder: 0, incarnation: 0,
                key: 0)
            (album.file, album.moreFiles) = (blank, moreFiles.map { _ in blank })
            return .send(album)
        }
        return .reply(session, by: author, text: file == nil ? text.placeholder : "x")
    }
}

extension OutgoingMessage: Coded {
    private static let extras = ExtraFields<OutgoingMessage>([
        .init(1, \.entities, default: []), .init(2, \.verdict), .init(3, \.quote),
        .init(4, \.topic), .init(5, \.file), .init(6, \.moreFiles, default: []),
        .init(7, \.original),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(author)
        writer.put(text)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), by: try reader.take(), text: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

extension RoutingState {
    /// Queues an agent's message. The outcome has the outbox ID of its first part.
    mutating func send(_ message: OutgoingMessage) -> Outcome {
        if let objection = message.objection { return .refused(.invalid(objection)) }
        return marked(by: message.author, message.verdict, in: message.session) { state in
            if let file = message.file,
                state.outgoing.held(by: file.holder).count + message.moreFiles.count
                    >= FileOffer.perHolder
            {
                return .refused(.invalid("too many files of this node wait"))
            }
            let outcome = state.reply(
                message.session, by: message.author, message.text, message.entities,
                files: message.file.map { [$0] + message.moreFiles } ?? [])
            guard case .done(let first) = outcome else { return outcome }
            if message.quote != nil || message.original != nil {
                state.completeFirstPart(OutboxID(first), from: message)
            }
            if let topic = message.topic { state.move(partsFrom: first, to: topic) }
            return outcome
        }
    }

    private mutating func completeFirstPart(_ id: OutboxID, from whole: OutgoingMessage) {
        guard var message = outgoing[id] else { return }
        (message.replyTo, message.original) = (whole.quote, whole.original)
        keep(message)
        write(message.historyItem, message.session, ordinal: message.ordinal)
    }

    private mutating func move(partsFrom first: Int64, to topic: Int64) {
        for id in first..<first + OutboxMessage.partsPerReply {
            guard var part = outgoing[OutboxID(id)] else { return }
            part.topic = topic
            keep(part)
        }
    }
}
