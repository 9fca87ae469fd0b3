import Routing
import Wire

/// What customers, the team and bot programs did in conversations after a restore's target.
package struct LaterConversations {
    /// One history item, with what its row does not say.
    package struct Event {
        /// The item in its last known form.
        package let item: HistoryItem
        /// More about it.
        package let detail: Detail
    }

    /// What an item's row does not say.
    package indirect enum Detail {
        case none
        /// The update that brought a customer's message.
        case arrival(updateID: Int64, Start?, Verdict?)
        /// A message of the bot program while no person had the chat.
        case botAnswer
        /// An outcome with its transaction ID.
        case outcome(CustomerOutcome)
    }

    /// Where a customer's latest session stands.
    enum Standing { case waiting, answered, withBot, completed, unreachable }

    /// A customer, as their latest session describes them.
    package struct Customer {
        /// The project and the customer's ID.
        package let chat: Chat
        /// Their names and language.
        package internal(set) var name: Text = "", username: Text = "", language: Text = ""
        /// Where they are, if that is a Business chat or a group.
        package internal(set) var address: ChatAddress?
        /// Oldest first.
        package internal(set) var events: [Event] = []
        var standing = Standing.completed
    }

    private struct Key: Hashable {
        let index: Int64
        let session: SessionID
        let ordinal: Int64
    }

    /// A Business chat or a topic. Its customer can have another number in each history.
    private struct Place: Hashable {
        let chat: ConnectedChatID
        let person: TelegramID?
        let topic: Int64
    }

    private let targetIndex: Int64
    /// Without their events.
    private var customers: [Chat: Customer] = [:]
    /// The rows stay encoded, which takes far less memory.
    private var rows: [Chat: [Key: (value: [UInt8], detail: Detail)]] = [:]
    private var erasedSessions: Set<SessionID> = []
    /// The number under which each place is listed, and that number for each other one.
    private var listedAs: [Place: Chat] = [:]
    private var aliases: [Chat: Chat] = [:]
    /// The sessions that may hold a request which an earlier restore has carried over.
    private var carried: [SessionID: Chat] = [:]
    /// The last erasures of those sessions.
    private var erasedAt: [Chat: Int64] = [:]

    init(after index: Int64) { targetIndex = index }

    /// Takes the rows that a command has changed, with its update if it has one.
    mutating func note(_ changes: [RowChange], of update: InboundUpdate?, in state: RoutingState) {
        for row in changes where row.table == .history {
            guard let session = state.session(SessionID(row.major)), !session.isErased,
                let value = row.value, let item = try? HistoryItem(value: value),
                item.index > targetIndex,
                // Archiving completes every session, whether or not it was answered.
                state.lifecycle(of: .project(session.project)) == .active,
                let detail = Self.detail(of: item, in: session, update)
            else { continue }
            let chat = listed(session, in: state)
            let key = Key(index: item.index, session: session.id, ordinal: row.minor)
            // An item that no entry has added is an earlier restore's copy of a known one.
            guard item.index == state.lastAppliedIndex || rows[chat]?[key] != nil else { continue }
            rows[chat, default: [:]][key] = (value, rows[chat]?[key]?.detail ?? detail)
            if customers[chat] == nil { describe(session, in: state) }
        }
        for row in changes where row.table == .session {
            guard let session = state.session(SessionID(row.major)) else { continue }
            if session.isErased {
                noteErased(session.id, by: -session.user.rawValue)
            } else if customers[listed(session, in: state)] != nil,
                state.latestSession(project: session.project, user: session.user) == session.id
            {
                describe(session, in: state)
            }
        }
    }

    /// Takes a state from beyond a gap. `continues` is false if it begins another history.
    mutating func noteBackup(_ state: RoutingState, continues: Bool) {
        for id in rows.values.joined().map(\.key.session) + carried.keys
        where state.isErased(id) == true {
            noteErased(id, by: state.session(id).map { -$0.user.rawValue })
        }
        for (chat, customer) in customers {
            let number = customer.address.flatMap {
                state.customer(at: $0.chat, person: $0.person, topic: $0.topic)
            }
            if let number { aliases[Chat(project: chat.project, user: number)] = chat }
            guard let id = state.latestSession(project: chat.project, user: number ?? chat.user)
            else { continue }
            if !continues {
                carried[id] = chat
            } else if let session = state.session(id) {
                describe(session, in: state)
            } else {
                customers[chat]?.standing = .completed
            }
        }
    }

    private mutating func noteErased(_ id: SessionID, by erasure: Int64?) {
        erasedSessions.insert(id)
        guard let chat = carried[id] else { return }
        erasedAt[chat] = max(erasedAt[chat] ?? 0, erasure ?? id.rawValue)
    }

    /// The chat under which a session's customer is listed.
    private mutating func listed(_ session: Session, in state: RoutingState) -> Chat {
        let own = Chat(project: session.project, user: session.user)
        guard let address = state.address(of: own) else { return own }
        let place = Place(chat: address.chat, person: address.person, topic: address.topic)
        let first = listedAs[place] ?? own
        (listedAs[place], aliases[own]) = (first, first)
        return first
    }

    /// Nil for an item that is of no interest, such as a broadcast.
    private static func detail(of item: HistoryItem, in session: Session, _ update: InboundUpdate?)
        -> Detail?
    {
        switch item.what {
        case .inbound, .edited:
            guard let update else { return Detail.none }
            var start: Start?
            if case .message(let message) = update.content { start = message.start }
            return .arrival(updateID: update.updateID, start, update.verdict)
        case .outbound(let message):
            return message.agent == .automatic && message.noticeSender == nil ? nil : Detail.none
        case .bot(let message):
            guard message.action == .sent else { return nil }
            return session.state == .bot ? .botAnswer : Detail.none
        case .outcome(let recorded):
            return .outcome(session.outcome(recorded.outcome.id) ?? recorded.outcome)
        case .callback(let data): return data == BotButton.agent ? Detail.none : nil
        case .revised, .messagesDeleted, .staff, .remarked, .barred, .handover, .completed,
            .autoCompleted, .botEnded,
            .returnedToBot:
            return Detail.none
        default: return nil
        }
    }

    private mutating func describe(_ session: Session, in state: RoutingState) {
        guard state.lifecycle(of: .project(session.project)) == .active else { return }
        var customer = Customer(chat: listed(session, in: state))
        (customer.name, customer.username) = (session.name, session.username)
        customer.language = session.language
        customer.address = state.address(of: Chat(project: session.project, user: session.user))
        customer.standing =
            switch session.state {
            case _ where session.isOutOfReach || state.isBarred(session.user, of: session.project):
                .unreachable
            case .unassigned, .assigned: session.isAnswered ? .answered : .waiting
            case .bot: .withBot
            case .completed: .completed
            }
        customers[customer.chat] = customer
    }

    /// The customers by project and ID, each decoded when it is read. Whatever one of these
    /// erasures covers is left out, even if the erasure had not finished.
    func customers(without erasures: [Chat: LaterErasures.Last]) -> some Sequence<Customer> {
        let chats = customers.keys.sorted { ($0.project, $0.user) < ($1.project, $1.user) }
        let erasedAt = erasures.reduce(into: erasedAt) { all, each in
            let chat = aliases[each.key] ?? each.key
            all[chat] = max(all[chat] ?? 0, each.value.id.rawValue)
        }
        return chats.lazy.compactMap { chat -> Customer? in
            guard var customer = customers[chat] else { return nil }
            let person = Chat(project: chat.project, user: customer.address?.person ?? chat.user)
            let last = max(erasedAt[chat] ?? 0, erasedAt[person] ?? 0)
            let others = customer.address == nil ? [:] : erasures
            let kept = rows[chat, default: [:]].filter {
                $0.key.index > last && !erasedSessions.contains($0.key.session)
            }.sorted { ($0.key.index, $0.key.ordinal) < ($1.key.index, $1.key.ordinal) }
            customer.events = kept.compactMap { _, row in
                guard var item = try? HistoryItem(value: row.value) else { return nil }
                for (other, erasure) in others where other.project == chat.project {
                    item = erasure.redaction.redacted(item) ?? item
                }
                return Event(item: item, detail: row.detail)
            }
            return customer.events.isEmpty ? nil : customer
        }
    }
}
