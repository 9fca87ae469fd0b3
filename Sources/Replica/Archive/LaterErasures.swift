import Routing

/// The erasures that began after a restore's target.
package struct LaterErasures {
    /// Reads the rows of a session that is evicted at the target.
    package typealias Reader = (SessionID) throws -> [EvictedSession]

    /// An erasure that the new history refused.
    package struct Failure: Error, CustomStringConvertible {
        /// What failed, for the operator.
        package let description: String
    }

    /// A customer's last erasure.
    struct Last {
        let id: ErasureID
        /// Removes them from histories that they share with others.
        let redaction: HistoryRedaction
    }

    private enum Customer: Hashable {
        case user(TelegramID)
        case ofSession(SessionID, isWholePerson: Bool)
    }

    private struct Request {
        let project: ProjectID
        let by: AgentID?
        let customer: Customer
    }

    private let target: RoutingState
    private var requests: [ErasureID: Request] = [:]
    /// The erasures that an earlier restore issued.
    private var repetitions: Set<ErasureID> = []
    /// People's names after the target. Messages from before it can already mention them.
    private var names: [Chat: HistoryRedaction] = [:]
    /// Erasures in a gap that have left no trace of who the customer was.
    package private(set) var unidentified: [Erasure] = []
    /// Every erasure up to this time has been read. A later history's repetition of one has the
    /// time of that restore's target, and is no news.
    package var knownThrough: LogTime?

    init(after target: RoutingState) { self.target = target }

    /// How many customers they erase. One can have an erasure in each history.
    package func count(reading read: Reader) -> Int {
        // `carry` reports an unreadable session.
        let chats = requests.values.compactMap { try? customer(of: $0, read) }
        return Set(chats).count + requests.count - chats.count
    }

    /// Takes an erasure that was not refused.
    mutating func note(_ chat: Chat, by: AgentID?, at index: Int64) {
        requests[ErasureID(index)] = Request(
            project: chat.project, by: by, customer: .user(chat.user))
    }

    /// Takes the rows that a command has changed.
    mutating func noteNames(in rows: [RowChange], of state: RoutingState) {
        for row in rows {
            if row.table == .erasure, let erasure = state.erasure(ErasureID(row.major)),
                let user = erasure.user
            {
                changeNames(of: user, in: erasure.project) { $0.learnNames(from: erasure) }
            } else if row.table == .history, let session = state.session(SessionID(row.major)),
                session.chatKind != .bot, let value = row.value,
                let item = try? HistoryItem(value: value), let author = item.author
            {
                let user = TelegramID(author.id)
                changeNames(of: user, in: session.project) { $0.learnNames(from: item) }
            }
        }
    }

    private mutating func changeNames(
        of user: TelegramID, in project: ProjectID, _ change: (inout HistoryRedaction) -> Void
    ) {
        let chat = Chat(project: project, user: user)
        change(&names[chat, default: HistoryRedaction(of: user, before: .max)])
    }

    /// Takes a session of a state from beyond a gap. A finished erasure no longer names its
    /// customer, but the same session at the target does.
    package mutating func note(_ session: Session, in state: RoutingState) {
        guard session.isErased, target.isErased(session.id) == false else { return }
        let own = ErasureID(-session.user.rawValue)
        let erasure = state.erasure(own)
        let id = erasure?.parent ?? own
        guard requests[id] == nil, target.erasure(id) == nil else { return }
        requests[id] = Request(
            project: session.project, by: erasure?.by,
            customer: .ofSession(session.id, isWholePerson: id != own))
    }

    /// Takes a state from beyond a gap, after its sessions.
    mutating func noteList(in state: RoutingState) {
        for erasure in state.erasureList {
            if let knownThrough, erasure.askedAt <= knownThrough { repetitions.insert(erasure.id) }
        }
        for erasure in state.erasureList
        where erasure.parent == nil && requests[erasure.id] == nil
            && target.erasure(erasure.id) == nil && !repeatsTargets(erasure, in: state)
        {
            if let user = erasure.user {
                requests[erasure.id] = Request(
                    project: erasure.project, by: erasure.by, customer: .user(user))
            } else if !unidentified.contains(erasure), !repetitions.contains(erasure.id) {
                unidentified.append(erasure)
            }
        }
    }

    /// Whether an earlier restore repeated an erasure that the target already has. Issuing it once
    /// more would erase what the customer has written since.
    private func repeatsTargets(_ erasure: Erasure, in state: RoutingState) -> Bool {
        let parts = state.erasureList.filter { $0.id == erasure.id || $0.parent == erasure.id }
        let sessions = parts.compactMap {
            state.latestSession(project: $0.project, user: $0.pseudonym)
        }
        return repetitions.contains(erasure.id) && !sessions.isEmpty
            && sessions.allSatisfy { target.isErased($0) == true }
    }

    /// Each erased customer's last request.
    func last(reading read: Reader) -> [Chat: Last] {
        var last: [Chat: Last] = [:]
        for (id, request) in requests.sorted(by: { $0.key < $1.key }) {
            // `carry` reports an unreadable session.
            guard let chat = try? customer(of: request, read),
                last[chat] == nil || !repetitions.contains(id)
            else { continue }
            let redaction = names[chat] ?? HistoryRedaction(of: chat.user, before: id.rawValue)
            last[chat] = Last(id: id, redaction: redaction)
        }
        return last
    }

    /// Begins each erasure again. The restored leader finishes them.
    func carry(into history: inout Continuation, reading read: Reader) throws {
        var erased: Set<Chat> = []
        for (id, request) in requests.sorted(by: { $0.key < $1.key }) {
            func failure(_ reason: String) -> Failure {
                Failure(
                    description: "cannot repeat erasure \(id): \(reason); restore with "
                        + "--undo-erasures, and then erase the customers again")
            }
            guard let chat = try customer(of: request, read) else {
                throw failure("its session is unreadable")
            }
            // The manager's account may be newer than the target.
            guard erased.insert(chat).inserted,
                let by = request.by.flatMap({ target.agent($0) })
                    ?? target.agents.first(where: \.isAdmin)
            else { continue }
            let command = Command.erasure(.eraseCustomer(chat.user, of: chat.project, by: by.id))
            if let session = try history.loadSessions(neededBy: command, reading: read) {
                throw failure("session \(session) is unreadable")
            }
            let outcome = history.issue(command)
            // A customer who first wrote after the target has no data.
            guard outcome.isDone || outcome == .refused(.notFound) else {
                throw failure("\(outcome)")
            }
            if let found = names[chat] {
                history.state.keepNames(of: found, for: ErasureID(history.index))
            }
        }
    }

    private func customer(of request: Request, _ read: Reader) throws -> Chat? {
        switch request.customer {
        case .user(let user): return Chat(project: request.project, user: user)
        case .ofSession(let id, let isWholePerson):
            let session =
                try target.session(id) ?? read(id).first.map { try Session(id: id, value: $0.row) }
            guard let session else { return nil }
            let chat = Chat(project: request.project, user: session.user)
            return isWholePerson
                ? Chat(project: chat.project, user: target.person(behind: chat)) : chat
        }
    }
}
