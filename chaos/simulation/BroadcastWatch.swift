import Raft
import Replica
import Routing
import Wire

/// What a run did with broadcasts, so that tests can tell that they were exercised.
public struct BroadcastCounts: Sendable {
    /// Calls that were begun.
    public var calls = 0
    /// Calls that were in progress when the leader changed.
    public var interrupted = 0
    /// Calls whose customer's session was evicted.
    public var toEvicted = 0
    /// Broadcasts that reached every recipient.
    public var done = 0
}

/// Checks after every committed command that nobody gets a broadcast twice, that no call begins
/// while a broadcast is stopped or for an excluded customer, and that reports count every call.
/// A batch with excerpts needs no restoration, and a restored session keeps its last broadcast.
///
/// It applies the log to a state of its own. Any call may have arrived, unless its result says that
/// it is to be retried.
struct BroadcastWatch {
    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    private(set) var counts = BroadcastCounts()
    /// The customers whom each broadcast may have reached.
    private var called: [BroadcastID: Set<TelegramID>] = [:]
    /// The calls in progress.
    private var calls: [OutboxID: (broadcast: BroadcastID, user: TelegramID, epoch: UInt64)] = [:]
    /// The last broadcast of the customers who got one while their session was evicted.
    private var evictedReceipts: [Chat: BroadcastID] = [:]

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        let (command, outcome): (Command, Outcome)
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
        } catch {
            throw Violation("entry \(entry.index) is unreadable: \(error)")
        }
        // A repeated request writes no message, and must not end a later call for the same one.
        if case .finishSending(let id, let epoch, let result) = command, let call = calls[id],
            call.epoch == epoch, applied.rows.contains(where: { $0.table == .outbox })
        {
            calls[id] = nil
            if case .retry = result { called[call.broadcast]?.remove(call.user) }
            if case .sent = result, outcome == .done(id: id.rawValue) {
                try noteReceipt(of: call.broadcast, by: call.user, at: entry.index)
            }
        }
        if case .giveUp(let id, let messages)? = command.of(BroadcastCommand.self) {
            try noteGivenUp(messages, of: id, applied.events, at: entry.index)
        }
        if case .queueWithExcerpts? = command.of(BroadcastCommand.self),
            outcome == .refused(.evicted)
        {
            throw Violation("at \(entry.index) a batch with excerpts needs a restoration")
        }
        try checkRestoredReceipts(at: entry.index)
        counts.interrupted += calls.values.count { $0.epoch != state.routing.epoch }
        calls = calls.filter { $0.value.epoch == state.routing.epoch }
        if case .startSending(let ids, _) = command {
            for id in ids where calls[id] == nil { try noteCall(for: id, at: entry.index) }
        }
        if case .finish? = command.of(BroadcastCommand.self), case .done = outcome {
            counts.done += 1
        }
        try checkReports(at: entry.index)
    }

    /// A recipient who is given up counts as called, so that no call can follow.
    private mutating func noteGivenUp(
        _ ids: [OutboxID], of id: BroadcastID, _ events: [Event], at index: LogIndex
    ) throws(Violation) {
        for case .deliveryFailed(let message, _) in events where ids.contains(message.id) {
            guard called[id, default: []].insert(message.chat).inserted else {
                throw Violation("at \(index) broadcast \(id) gives up \(message.chat) after a call")
            }
        }
    }

    private mutating func noteCall(for id: OutboxID, at index: LogIndex) throws(Violation) {
        guard let message = state.routing.outbox(id), let broadcast = message.broadcast,
            case .sending(let epoch) = message.state
        else { return }
        let call = "at \(index) broadcast \(broadcast) goes to \(message.chat)"
        guard called[broadcast, default: []].insert(message.chat).inserted else {
            throw Violation("\(call) again")
        }
        guard state.routing.broadcast(broadcast)?.state == .sending else {
            throw Violation("\(call) although it is stopped")
        }
        guard !state.routing.isExcludedFromBroadcasts(message.chat, of: message.project) else {
            throw Violation("\(call), who is excluded")
        }
        calls[id] = (broadcast, message.chat, epoch)
        counts.calls += 1
        if state.routing.isEvicted(message.session) { counts.toEvicted += 1 }
    }

    private mutating func noteReceipt(of id: BroadcastID, by user: TelegramID, at index: LogIndex)
        throws(Violation)
    {
        guard let project = state.routing.broadcast(id)?.project else { return }
        let chat = Chat(project: project, user: user)
        guard state.routing.lastBroadcast(of: chat)?.id == id else {
            throw Violation("at \(index) broadcast \(id) reaches \(user) without a receipt")
        }
        if isEvicted(chat) { evictedReceipts[chat] = id }
    }

    private mutating func checkRestoredReceipts(at index: LogIndex) throws(Violation) {
        for (chat, id) in evictedReceipts {
            let last = state.routing.lastBroadcast(of: chat)?.id
            guard isEvicted(chat) || last == id else {
                throw Violation("at \(index) a restored session has lost its last broadcast")
            }
            evictedReceipts[chat] = isEvicted(chat) ? last : nil
        }
    }

    private func isEvicted(_ chat: Chat) -> Bool {
        let latest = state.routing.latestSession(project: chat.project, user: chat.user)
        return latest.map(state.routing.isEvicted) ?? false
    }

    private func checkReports(at index: LogIndex) throws(Violation) {
        for id in called.keys.sorted() {
            guard let report = state.routing.broadcast(id)?.progress.report else { continue }
            let counted = report.sent + report.uncertain + report.failed + report.blocked
            let ended = called[id, default: []].count - calls.values.count { $0.broadcast == id }
            guard counted == ended else {
                throw Violation("at \(index) broadcast \(id) counts \(counted) of \(ended) calls")
            }
        }
    }
}
