import Wire

/// The forms of `Command.send` at feature levels 2 and 3, besides `Command.reply`. They are frozen:
/// a new property of a message is a numbered field of `OutgoingMessage`.
struct LegacyReply: CommandFamily {
    enum Tag: UInt8, CaseIterable {
        case replyWithVerdict = 96
        case formattedReply = 120
        case replyWithFile = 140
        case answer = 150
        case answerInTopic = 220
    }

    /// Decides which of the message's fields are encoded.
    let tag: Tag
    let message: OutgoingMessage

    var traits: CommandTraits {
        CommandTraits(
            tag == .answerInTopic ? .third : message.file?.kind.level ?? .second,
            by: message.author,
            on: .reply(message.session))
    }

    var forJournal: Command { message.forJournal }

    var customerTraces: [CustomerTrace] { [.session(message.session)] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome { state.send(message) }

    func encode(into writer: inout ByteWriter) {
        put(tag, message.session, message.author, into: &writer)
        if let quote = message.quote { writer.put(quote) }
        writer.put(message.text)
        if tag == .replyWithVerdict, let verdict = message.verdict { return writer.put(verdict) }
        writer.put(message.entities)
        writer.put(message.verdict)
        if let topic = message.topic { writer.put(topic) }
        if let file = message.file { writer.put(file) }
    }
}

extension LegacyReply {
    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        var message = OutgoingMessage(try r.take(), by: try r.take(), text: "")
        if tag == .answer || tag == .answerInTopic { message.quote = try SentMessage(from: &r) }
        message.text = try r.take()
        if tag == .replyWithVerdict {
            message.verdict = try Verdict(from: &r)
        } else {
            message.entities = try r.take()
            message.verdict = try r.take()
        }
        if tag == .answerInTopic { message.topic = try Int64(from: &r) }
        if tag == .replyWithFile { message.file = try FileOffer(from: &r) }
        self.init(tag: tag, message: message)
    }
}
