import Routing

/// The webhook events that were delivered after a restore's target. Timers and unanswered requests
/// bring many of them about again.
struct LaterEvents {
    private struct Stream: Hashable {
        let hook: HookID
        let session: SessionID
    }

    /// What a receiver learns from an event. Versions and times differ after a restore.
    private struct News: Equatable {
        let kind: HookDelivery.Kind
        var agent: AgentID?

        init(_ what: HookDelivery.What) {
            kind = what.kind
            if case .assigned(_, let to, _) = what { agent = to }
        }

        /// Whether it says where the session stands, and so replaces earlier news of that.
        var isStanding: Bool {
            [
                .assigned, .unassigned, .reopened, .completed, .handover, .returnedToBot,
                .botCompleted,
            ]
            .contains(kind)
        }
    }

    private var queued: [HookID: [Int64: HookDelivery]] = [:]
    private var lastStanding: [Stream: News] = [:]
    private var overdue: Set<Stream> = []
    /// The time of the newest customer's message that each webhook has delivered.
    private var messagesThrough: [HookID: LogTime] = [:]
    /// The `sender` of each customer's message in `queued`.
    private var senders: [HookID: [Int64: TelegramID]] = [:]

    /// Takes a command, with the rows that it has changed.
    mutating func note(
        _ command: Command, _ rows: [RowChange], in state: RoutingState, target: RoutingState
    ) {
        if case .finishDeliveries(let reports) = command.of(HookCommand.self) {
            for report in reports where report.attempt.result == .delivered {
                guard let delivery = queued[report.hook]?[report.attempt.sequence] else { continue }
                noteDelivered(delivery, to: report.hook, target: target)
            }
        }
        for row in rows where row.table == .hookDelivery {
            let hook = HookID(row.major)
            let delivery = state.delivery(to: hook, after: row.minor - 1)
            let waiting = delivery?.sequence == row.minor ? delivery : nil
            queued[hook, default: [:]][row.minor] = waiting
            let message = waiting?.what.kind == .messageReceived ? waiting?.what.session : nil
            senders[hook, default: [:]][row.minor] = message.map { Self.sender(of: $0, in: state) }
        }
    }

    /// A session's customer. A restore can renumber those of connected chats, so they count as one.
    private static func sender(of session: SessionID, in state: RoutingState) -> TelegramID {
        guard let user = state.session(session)?.user, !user.isOfConnectedChat else {
            return TelegramID(0)
        }
        return user
    }

    /// The time of each sender's oldest message that a webhook has not delivered. Other customers'
    /// messages can have overtaken it.
    private func undelivered(to hook: HookID) -> [TelegramID: LogTime] {
        var oldest: [TelegramID: LogTime] = [:]
        for (sequence, sender) in senders[hook] ?? [:] {
            guard let at = queued[hook]?[sequence]?.at else { continue }
            oldest[sender] = min(oldest[sender] ?? at, at)
        }
        return oldest
    }

    private mutating func noteDelivered(
        _ delivery: HookDelivery, to hook: HookID, target: RoutingState
    ) {
        let news = News(delivery.what)
        if news.kind == .messageReceived {
            messagesThrough[hook] = max(messagesThrough[hook] ?? delivery.at, delivery.at)
        }
        // A later session has another ID in the new history, so all about it is news.
        guard let session = delivery.what.session, target.isErased(session) != nil else { return }
        let stream = Stream(hook: hook, session: session)
        if news.kind == .overdue { overdue.insert(stream) }
        if news.isStanding { lastStanding[stream] = news }
    }

    /// Drops the events that the new history has queued since `index`, if they tell a receiver
    /// nothing new. A session's changes all stay unless the receiver already knows their result.
    func dropRepetitions(in history: inout Continuation, since index: Int64) {
        for hook in queued.keys.sorted() {
            var new: [SessionID: [HookDelivery]] = [:]
            var sequence = (index + 1) * HookDelivery.perEntry - 1
            while let delivery = history.state.delivery(to: hook, after: sequence) {
                sequence = delivery.sequence
                if let session = delivery.what.session {
                    new[session, default: []].append(delivery)
                }
            }
            let oldest = undelivered(to: hook)
            for (session, deliveries) in new.sorted(by: { $0.key < $1.key }) {
                let missingFrom = oldest[Self.sender(of: session, in: history.state)]
                let stream = Stream(hook: hook, session: session)
                let last = deliveries.map { News($0.what) }.last(where: \.isStanding)
                for delivery in deliveries {
                    let news = News(delivery.what)
                    let isKnown =
                        switch news.kind {
                        case .overdue: overdue.contains(stream)
                        case .messageReceived:
                            messagesThrough[hook].map { delivery.at <= $0 } == true
                                && missingFrom.map { delivery.at >= $0 } != true
                        default: news.isStanding && last == lastStanding[stream]
                        }
                    if isKnown { history.state.dropDelivery(delivery.sequence, of: hook) }
                }
            }
        }
    }
}
