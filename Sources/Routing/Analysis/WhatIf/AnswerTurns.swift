/// Finds those turns in a recording. A rehearsal has no outbox, so it cannot find them itself.
struct AnswerTurns: Sendable {
    /// By log index.
    private(set) var turns: [Int64: [AnswerTurn]] = [:]
    private var lost: Set<SessionID> = []

    /// Looks at a session that an entry changed.
    mutating func note(_ session: Session, after entry: JournalEntry) {
        if !session.isAnswered, session.answer != nil {
            guard lost.insert(session.id).inserted else { return }
        } else {
            lost.remove(session.id)
            guard session.isAnswered, session.restsFrom == entry.time,
                entry.command.mayRestoreAnswer
            else { return }
        }
        turns[entry.index, default: []].append(
            AnswerTurn(chat: session.chat, isAnswered: session.isAnswered))
    }
}

extension Command {
    fileprivate var mayRestoreAnswer: Bool {
        if case .resend = self { return true }
        if case .finishSending = self { return true }
        return false
    }
}
