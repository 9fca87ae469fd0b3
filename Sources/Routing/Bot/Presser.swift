import Wire

/// Who pressed a button in a private chat. The box keeps the updates without one small.
public indirect enum Presser: Hashable, Sendable {
    /// A customer as Telegram describes them in the press. Each text may be empty.
    case customer(name: Text, username: Text, language: Text)

    /// Without the names, which no routing decision reads.
    var forJournal: Presser {
        switch self {
        case .customer(_, _, let language): .customer(name: "", username: "", language: language)
        }
    }

    /// Gives a session the customer's names and language.
    func describe(_ session: inout Session) {
        switch self {
        case .customer(let name, let username, let language):
            if !name.isEmpty { (session.name, session.username) = (name, username) }
            guard !language.isEmpty, language != session.language else { return }
            if !session.isHolder { session.fixLanguage() }
            session.language = language
        }
    }
}

extension Presser: Coded {
    func encode(into writer: inout ByteWriter) {
        switch self {
        case .customer(let name, let username, let language):
            for text in [name, username, language] { writer.text(text) }
        }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self = .customer(
            name: try reader.text(), username: try reader.text(), language: try reader.text())
    }
}

extension RoutingState {
    /// Makes a customer known by their press, so that the program can ask for a person for them.
    /// A press that asks for a person itself creates no holder, because the handover opens the
    /// entry's one session.
    mutating func introduce(
        _ presser: Presser, pressing data: Text, asks: HandoverCause?, in chat: Chat, _ slot: Int
    ) {
        if let known = latest[chat].flatMap({ sessions[$0] }) {
            var session = known
            // A waiting session keeps its language, by which the queue has indexed it.
            guard session.state != .unassigned else { return }
            presser.describe(&session)
            // The press proves that the customer has not blocked the bot.
            if session.state == .completed { session.unreachable = nil }
            if session != known { store(session) }
        } else if asks == nil, !BotButton.isReserved(data) {
            var holder = newHolder(chat, after: nil, in: slot)
            presser.describe(&holder)
            record(.callback(data: data), in: &holder)
            store(holder)
        }
    }
}
