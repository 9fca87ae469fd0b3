import Wire

/// Who pressed a button in a private chat. The box keeps the updates without one small.
public indirect enum Presser: Hashable, Sendable {
    /// A customer as Telegram describes them in the press. Each text may be empty.
    case customer(name: Text, username: Text, language: Text)

    /// Without the names, which no routing decision reads.
    package var forJournal: Presser {
        switch self {
        case .customer(_, _, let language): .customer(name: "", username: "", language: language)
        }
    }

    /// Gives a session the customer's names and language.
    package func describe(_ session: inout Session) {
        switch self {
        case .customer(let name, let username, let language):
            // The journal has no names, so a language also counts.
            if !name.isEmpty || !language.isEmpty { session.isImported = false }
            if !name.isEmpty { (session.name, session.username) = (name, username) }
            guard !language.isEmpty, language != session.language else { return }
            if !session.isHolder { session.fixLanguage() }
            session.language = language
        }
    }
}

extension Presser: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .customer(let name, let username, let language):
            for text in [name, username, language] { writer.text(text) }
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self = .customer(
            name: try reader.text(), username: try reader.text(), language: try reader.text())
    }
}
