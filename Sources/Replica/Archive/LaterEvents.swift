import Routing

/// The webhook events that were delivered after a restore's target, about sessions that existed at
/// the target. Timers and unanswered requests bring many of them about again.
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

    private var queued: [HookID: [Int64: (session: SessionID, news: News)]] = [:]
    private var lastStanding: [Stream: News] = [:]
    private var deliveredKinds: [Stream: Set<HookDelivery.Kind>] = [:]

    /// Takes a command, with the rows that it has changed.
    mutating func note(
        _ command: Command, _ rows: [RowChange], in state: RoutingState, target: RoutingState
    ) {
        if case .finishDeliveries(let reports) = command.of(HookCommand.self) {
            for report in reports where report.attempt.result == .delivered {
                guard
                    let (session, news) = queued[report.hook]?.removeValue(
                        forKey: report.attempt.sequence)
                else { continue }
                let stream = Stream(hook: report.hook, session: session)
                deliveredKinds[stream, default: []].insert(news.kind)
                if news.isStanding { lastStanding[stream] = news }
            }
        }
        for row in rows where row.table == .hookDelivery && row.value != nil {
            let hook = HookID(row.major)
            guard let delivery = state.delivery(to: hook, after: row.minor - 1),
                delivery.sequence == row.minor, let session = delivery.what.session,
                target.isErased(session) != nil
            else { continue }
            queued[hook, default: [:]][row.minor] = (session, News(delivery.what))
        }
    }

    /// Drops the events that the new history has queued since `index`, if they tell a receiver
    /// nothing new. A session's changes all stay unless the receiver already knows their result.
    func dropRepetitions(in history: inout Continuation, since index: Int64) {
        for hook in Set(deliveredKinds.keys.map(\.hook)).sorted() {
            var new: [SessionID: [(sequence: Int64, news: News)]] = [:]
            var sequence = (index + 1) * HookDelivery.perEntry - 1
            while let delivery = history.state.delivery(to: hook, after: sequence) {
                sequence = delivery.sequence
                guard let session = delivery.what.session else { continue }
                new[session, default: []].append((sequence, News(delivery.what)))
            }
            let undelivered = Dictionary(grouping: queued[hook, default: [:]].values, by: \.session)
            for (session, events) in new.sorted(by: { $0.key < $1.key }) {
                let stream = Stream(hook: hook, session: session)
                let isInStep = events.last(where: \.news.isStanding)?.news == lastStanding[stream]
                let known = deliveredKinds[stream, default: []].subtracting(
                    undelivered[session, default: []].map(\.news.kind))
                for (sequence, news) in events
                where news.isStanding ? isInStep : known.contains(news.kind) {
                    history.state.dropDelivery(sequence, of: hook)
                }
            }
        }
    }
}
