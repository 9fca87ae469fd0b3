import APIModels
import Routing
import Storage
import Wire

/// Reads sessions with everything that happened in them, as many as one answer holds, in steps on
/// the query thread.
package final class SessionExport: @unchecked Sendable {
    // One thread has it at a time: the loop hands it to the query thread and takes it back.

    /// Bounds of one step.
    enum Limits {
        /// Rows of histories read in one step; a history that is begun is read on.
        static let rows = 1000
    }

    /// A session's history.
    package struct Found {
        package var session: SessionID
        /// Telegram's numbers of the customer's messages.
        package var messages: [Int64] = []
        package var events: [API.ExportedSession.Event] = []
        package var decisions: [API.ExportedSession.Decision] = []
        /// Messages not known to be sent, with their events: how they are now the state knows.
        package var underWay: [(event: Int, message: OutboxID)] = []
        /// False when it is longer than an answer.
        package var isWhole = true
    }

    /// What was read, oldest first.
    package private(set) var found: [Found] = []
    /// The session behind which the next answer begins; nil: there is none.
    package private(set) var next: SessionID?
    private let start: SessionID
    private let limit: Int
    private var size: AnswerSize
    private var waiting: ArraySlice<SessionID>?
    /// Has nobody's name: of people an export has the ids.
    private let nobody = RoutingState()

    /// Reads so many sessions behind one.
    package init(after start: SessionID, limit: Int, size: AnswerSize = AnswerSize()) {
        self.start = start
        self.limit = limit
        self.size = size
    }

    /// Reads on; false when everything was read, or as much as an answer holds.
    package func step(_ reader: StateReader) throws(StorageError) -> Bool {
        guard waiting != nil else {
            let rows = try reader.scan(.session, after: (start.rawValue, 0), limit: limit)
            waiting = rows.map { SessionID($0.major) }[...]
            next = rows.count == limit ? waiting?.last : nil
            return !rows.isEmpty
        }
        var events = 0
        while events < Limits.rows, let session = waiting?.first {
            let (read, bytes) = try history(of: session, reader)
            size.add(bytes)
            if size.isFull, let last = found.last {
                // It begins the next answer, be it longer than one or not.
                next = last.session
                return false
            }
            found.append(read)
            events += read.events.count
            waiting?.removeFirst()
        }
        return waiting?.isEmpty == false
    }

    private func history(
        of session: SessionID, _ reader: StateReader
    ) throws(StorageError) -> (Found, AnswerSize) {
        var found = Found(session: session)
        var bytes = AnswerSize(most: size.most)
        var ordinal: Int64 = 0
        while true {
            let rows = try reader.history(of: session, in: ordinal ... .max, limit: Limits.rows)
            for row in rows {
                guard !bytes.isFull else {
                    found.isWhole = false
                    return (found, bytes)
                }
                bytes.add(row.value)
                ordinal = row.minor + 1
                if let item = try? HistoryItem(value: row.value) { take(item, into: &found) }
            }
            guard rows.count == Limits.rows else { return (found, bytes) }
        }
    }

    private func take(_ item: HistoryItem, into found: inout Found) {
        let event = found.events.count
        switch item.what {
        case .inbound(let message): found.messages.append(message.messageID)
        case .outbound(let message), .revised(let message, _, _):
            if case .sent = message.state { break }  // That lasts.
            found.underWay.append((event, message.outbox))
        default: break  // Nothing that Telegram numbers or delivers.
        }
        if let decision = item.decision {
            found.decisions.append(.init(decision, index: item.index, event: event))
        }
        // Candidates with their reasons are in the decision; in words they would take long.
        var bare = item
        bare.decision?.candidates = []
        found.events.append(.init(nobody.view(bare, ordinal: 0), item))
    }
}

extension API {
    /// A session with what the router decided about it.
    package struct ExportedSession: Encodable {
        /// What the router answered, with the list that it went through.
        package struct Decision: Encodable {
            var index: Int64
            /// The place among the session's events of what it was recorded with.
            var event: Int
            var cause: String
            var way: String
            @Null var chosen: String?
            /// Whether a person gave it although load or presence spoke against it.
            var override: Bool
            @Null var cursorBefore: String?
            @Null var cursorAfter: String?
            /// Members against whom nothing spoke, in list order.
            var candidates: [String]
            /// Members who could take the session on their phones; absent if there are none.
            var onPhone: [String]?
            /// Every member, in list order.
            var roster: [String]
            var rosterVersion: Int64

            init(_ decision: Routing.Decision, index: Int64, event: Int) {
                self.index = index
                self.event = event
                cause = decision.cause.word
                way = "\(decision.way)"
                chosen = decision.chosen.map { "\($0)" }
                override = decision.isOverride
                cursorBefore = decision.cursorBefore.map { "\($0)" }
                cursorAfter = decision.cursorAfter.map { "\($0)" }
                candidates = decision.candidates.filter { $0.reasons.isEmpty }.map { "\($0.agent)" }
                let phones = decision.candidates.filter(\.reasons.isFreeOnPhone)
                onPhone = phones.isEmpty ? nil : phones.map { "\($0.agent)" }
                roster = decision.candidates.map { "\($0.agent)" }
                rosterVersion = Int64(clamping: decision.rosterVersion)
            }
        }
        /// One thing that happened, in the history's words.
        package struct Event: Encodable {
            var index: Int64
            var kind: String
            var from: String
            /// Telegram's number of a message that a customer or staff wrote there.
            var message: Int64?
            /// The Telegram ID of its author, in a group or from a Business account.
            var author: String?
            /// Who acted.
            var agent: String?
            /// Who was given the session.
            var to: String?
            /// What an agent or the bot wrote; why a customer is out of reach.
            var text: String?
            package var delivery: String?
            var opening: String?
            /// Why the bot handed the session over.
            var cause: String?

            init(_ view: Item, _ item: HistoryItem) {
                index = item.index
                kind = view.kind
                from = view.from
                agent = view.agent?.id
                to = view.to?.id ?? item.decision?.chosen.map { "\($0)" }
                if case .inbound(let inbound) = item.content { message = inbound.messageID }
                author = item.author.map { "\($0.id)" }
                if case .staff(let written) = item.what { text = written.text.string }
                if case .outbound(let outbound) = item.what { text = outbound.text.string }
                if case .bot(let sent) = item.what { text = sent.text.string }
                if case .unreachable(let why) = item.what { text = why.word }
                if case .handover(let handover) = item.what { cause = handover.cause.word }
                delivery = view.delivery
                opening = view.opening
            }
        }
        package var id: String
        package var project: String
        package var user: String
        package var kind: String
        package var state: String
        /// Only for a session that began with the bot and never reached a person.
        package var botOnly: Bool?
        package var version: Int64
        @Null package var owner: String?
        /// False when there was more than one answer holds; its history has the rest.
        package var whole: Bool
        /// Telegram's message numbers, in the order in which they arrived.
        package var messages: [Int64]
        /// Everything that happened, in its order.
        package var events: [Event]
        package var decisions: [Decision]

        package init(_ session: Routing.Session, _ found: SessionExport.Found) {
            id = "\(session.id)"
            project = "\(session.project)"
            user = "\(session.user)"
            kind = session.chatKind.word
            state = session.state.word
            botOnly = session.isBotOnly ? true : nil
            version = Int64(clamping: session.version)
            owner = session.owner.map { "\($0)" }
            whole = found.isWhole
            messages = found.messages
            events = found.events
            decisions = found.decisions
        }
    }
}
