import Routing

/// The messages that were kept from bot programs after a restore's target. Telegram still has
/// them, and copies them into replies.
struct LaterHandovers {
    private typealias Known = (session: SessionID, messages: UnsharedMessages, editsThrough: Int64?)

    /// The last known ranges of each chat, for the target's history and each later one.
    private var histories: [[Chat: Known]] = [[:]]
    /// Those of their sessions that a later backup shows as erased.
    private var erasedSessions: Set<SessionID> = []

    /// Takes a session that has changed.
    mutating func note(_ id: SessionID, in state: RoutingState, target: RoutingState) {
        guard let session = state.session(id), !session.isErased,
            state.hasProgram(session.project) || target.hasProgram(session.project),
            state.latestSession(project: session.project, user: session.user) == id,
            session.chatKind == .bot, !session.unsharedMessages.isEmpty
        else { return }
        let chat = Chat(project: session.project, user: session.user)
        let editsThrough = session.withholdsAllEdits ? nil : session.withheldThrough
        histories[histories.count - 1][chat] = (id, session.unsharedMessages, editsThrough)
    }

    /// Takes a state from beyond a gap, whose finished erasures no longer name their customers.
    mutating func noteBackup(_ state: RoutingState) {
        for (_, known) in histories.joined() where state.isErased(known.session) == true {
            erasedSessions.insert(known.session)
        }
    }

    /// Drops the ranges from before each customer's last erasure, because storing them would bring
    /// the customer's ID back.
    mutating func forget(_ erasures: [Chat: ErasureID]) {
        histories = histories.map { chats in
            chats.filter { chat, known in
                !erasedSessions.contains(known.session)
                    && known.session.rawValue > (erasures[chat]?.rawValue ?? 0)
            }
        }
    }

    mutating func noteNewHistory() { histories.append([:]) }

    /// Hides the same messages in the new history.
    func carry(into history: inout Continuation, reading read: LaterErasures.Reader) {
        let all = histories.joined().sorted {
            ($0.key.project, $0.key.user) < ($1.key.project, $1.key.user)
        }
        for (chat, known) in all {
            if let id = history.state.latestSession(project: chat.project, user: chat.user) {
                // An unreadable session stays evicted, which hides all of the chat's messages.
                if history.state.isEvicted(id), let rows = try? read(id) {
                    history.issue(.eviction(.restore(rows, readAt: history.index)))
                }
            } else {
                // A new session needs a log index of its own.
                history.issue(.advance)
            }
            history.state.hideAgain(known.messages, editsThrough: known.editsThrough, in: chat)
        }
        if !all.isEmpty { history.issue(.advance) }
    }
}
