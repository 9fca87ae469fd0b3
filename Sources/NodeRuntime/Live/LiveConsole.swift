import HTTPService
import Raft
import Routing
import Transport

/// One connected console: its page's state and its position in the change streams.
final class LiveConsole {
    let number: UInt64
    let caller: Caller
    /// Limits the commands that the account has in progress.
    let requests: Quota
    let socket: ConsoleSocket
    /// When its page became hidden, on the loop's clock; nil while it is visible.
    var hiddenAt: Int64?
    /// When the agent last touched the page, on the loop's clock; nil once the cluster knows.
    var touchedAt: Int64?
    var mayNotify = false
    var shownIndex: UInt64 = 0
    /// Counts the console against its account's limit while it is open.
    var ticket: Quota.Ticket?

    /// The streams that the console reads; empty once it is closed.
    var streams: [ChangeStream] = []
    /// The changes up to this index have been sent or are in `batch`.
    var cursor: LogIndex
    /// The applied index when the console connected. Older history items are not replayed.
    let openedAt: LogIndex
    /// The batch that is being sent.
    var batch = PushBatch()
    var filter = ConsoleFilter()
    var pace = PushPace.console
    /// Whether the console is in the pusher's queue.
    var isQueued = false
    /// Queues the console when its pause ends.
    var pause: LoopTimer?
    /// The next message is `refresh`, and the backlog is void.
    var mustReload = false
    /// The backlog overflowed, and no check since has found it small.
    var hasOverflowed = false
    /// When `refresh` was last sent, on the loop's clock.
    var reloadedAt: Int64 = .min / 2

    var agent: AgentID { caller.agent }
    var isVisible: Bool { hiddenAt == nil }

    init(
        number: UInt64, caller: Caller, requests: Quota, socket: ConsoleSocket, hiddenAt: Int64?,
        openedAt: LogIndex
    ) {
        self.number = number
        self.caller = caller
        self.requests = requests
        self.socket = socket
        self.hiddenAt = hiddenAt
        self.openedAt = openedAt
        cursor = openedAt
    }

    /// Whether a message is due even without a backlog.
    var hasUnsent: Bool { !batch.updates.isEmpty || filter.requested != nil }

    /// Replaces the finished batch with the next one.
    func takeBatch() {
        if let watch = filter.requested {
            batch = PushBatch(
                applying: watch, to: &filter, from: streams, at: cursor, openedAt: openedAt)
        } else {
            batch = PushBatch(from: streams, after: cursor, openedAt: openedAt, filter: &filter)
        }
        cursor = batch.index
    }

    /// The number of changes after `cursor`; `Int.max` if some were dropped unread.
    var backlog: Int {
        var count = 0
        for stream in streams where stream.newest > cursor {
            guard stream.droppedThrough <= cursor else { return .max }
            count += stream.records(after: cursor).count
        }
        return count
    }
}
