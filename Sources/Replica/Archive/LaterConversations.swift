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

    private let targetIndex: Int64
    /// Without their events.
    private var customers: [Chat: Customer] = [:]
    /// The rows stay encoded, which takes far less memory.
    private var rows: [Chat: [Key: (value: [UInt8], detail: Detail)]] = [:]
    private var erasedSessions: Set<SessionID> = []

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
            let chat = Chat(project: session.project, user: session.user)
            let key = Key(index: item.index, session: session.id, ordinal: row.minor)
            rows[chat, default: [:]][key] = (value, rows[chat]?[key]?.detail ?? detail)
            if customers[chat] == nil { describe(session, in: state) }
        }
        for row in changes where row.table == .session {
            guard let session = state.session(SessionID(row.major)) else { continue }
            if session.isErased {
                erasedSessions.insert(session.id)
            } else if customers[Chat(project: session.project, user: session.user)] != nil,
                state.latestSession(project: session.project, user: session.user) == session.id
            {
                describe(session, in: state)
            }
        }
    }

    /// Takes a state from beyond a gap. `continues` is false if it begins another history.
    mutating func noteBackup(_ state: RoutingState, continues: Bool) {
        for (chat, items) in rows {
            for key in items.keys where state.isErased(key.session) == true {
                erasedSessions.insert(key.session)
            }
            guard continues, let id = state.latestSession(project: chat.project, user: chat.user)
            else { continue }
            if let session = state.session(id) {
                describe(session, in: state)
            } else {
                customers[chat]?.standing = .completed
            }
        }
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
        case .staff, .remarked, .barred, .handover, .completed, .autoCompleted, .botEnded,
            .returnedToBot:
            return Detail.none
        default: return nil
        }
    }

    private mutating func describe(_ session: Session, in state: RoutingState) {
        guard state.lifecycle(of: .project(session.project)) == .active else { return }
        var customer = Customer(chat: Chat(project: session.project, user: session.user))
        (customer.name, customer.username) = (session.name, session.username)
        (customer.language, customer.address) = (session.language, state.address(of: customer.chat))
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
        return chats.lazy.compactMap { chat -> Customer? in
            guard var customer = customers[chat] else { return nil }
            let person = Chat(project: chat.project, user: customer.address?.person ?? chat.user)
            let erasedAt = [chat, person].compactMap { erasures[$0]?.id.rawValue }.max() ?? 0
            let others = customer.address == nil ? [:] : erasures
            let kept = rows[chat, default: [:]].filter {
                $0.key.index > erasedAt && !erasedSessions.contains($0.key.session)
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
