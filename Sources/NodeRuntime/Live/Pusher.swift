import APIModels
import HTTPService
import Jobs
import Raft
import Routing
import Storage
import Transport

/// Sends consoles their backlogs: at once to a quiet console, in batches to a busy one, and within
/// a bounded share of the event loop's time. See docs/internals/api-and-console.md.
final class Pusher {
    /// Times are nanoseconds.
    enum Limits {
        /// The changes that may wait for one console.
        static let backlog = 20_000
        /// The shortest time between two `refresh` messages to one console.
        static let reloadPause: Int64 = 1_000_000_000
        /// The backlog limit at the end of the pause after an overflow. More changes in that time
        /// mean that the overload continues.
        static let backlogAfterOverflow = 5_000
        /// No further message is started after this time in one event-loop iteration.
        static let slice: Int64 = 2_000_000
        /// A slice grows up to this when iterations are long, so that pushes still get their share.
        static let longestSlice: Int64 = 8_000_000
        /// The estimated cost of a socket write, which happens after the slice.
        static let writeCost: Int64 = 10_000
        /// Pushes take one part in this many of the loop's time.
        static let share: Int64 = 3
        /// The time between two batches of the lists of all sessions, on a busy node.
        static let listInterval: Int64 = 100_000_000
    }

    private unowned let node: Node
    private let feed: ChangeFeed
    private let encoder: PushEncoder
    /// Consoles that may have something to send, served round-robin.
    private var queue: ArraySlice<LiveConsole> = []
    private var isScheduled = false
    private var loopTime = PushPace(burst: 100_000_000)
    /// A quiet node sends the first few changes of lists at once.
    private var listPace = PushPace(burst: 3 * Limits.listInterval)
    private var isListDelayed = false

    init(node: Node, feed: ChangeFeed) {
        self.node = node
        self.feed = feed
        encoder = PushEncoder(node: node)
    }

    /// Call after the feed has recorded changes.
    func applied() {
        if feed.hasListNews, !isListDelayed { releaseListNews() }
        if feed.hasNews { schedule() }
    }

    /// All managers get their batches together, so that they share the encoded messages.
    private func releaseListNews() {
        let wait = listPace.wait(now: node.loop.now)
        guard wait > 0 else {
            listPace.charge(Limits.listInterval, now: node.loop.now)
            return feed.releaseListNews()
        }
        isListDelayed = true
        node.loop.schedule(after: .nanoseconds(wait)) { [weak self, weak node = node] in
            guard let self, node?.isRetired == false else { return }
            isListDelayed = false
            applied()
        }
    }

    /// Makes a console send what it has, as soon as its pace allows.
    func wake(_ console: LiveConsole) {
        enqueue(console)
        schedule()
    }

    /// Discards a console's backlog and tells it to reload.
    func reload(_ console: LiveConsole) {
        console.mustReload = true
        console.batch = PushBatch()
        console.filter.reset()
        wake(console)
    }

    /// Sends one message now.
    func send(_ message: [UInt8], to console: LiveConsole) {
        node.metrics.count(.consoleFramesSent)
        console.socket.send(message)
    }

    /// Tells a console which of these sessions are erased, in case it has missed their erasure.
    func sendErasures(among ids: Set<SessionID>, to console: LiveConsole) {
        for id in ids {
            guard let message = node.read({ encoder.message(.erased(id), for: console, $0) })
            else { continue }
            send(message, to: console)
        }
    }

    private func enqueue(_ console: LiveConsole) {
        guard !console.isQueued, console.pause == nil else { return }
        console.isQueued = true
        queue.append(console)
    }

    /// A slice runs in a later iteration, so that responses to requests leave first.
    private func schedule() {
        guard !isScheduled else { return }
        isScheduled = true
        let wait = loopTime.wait(now: node.loop.now)
        let due = EventLoop.clock() + wait
        // The loop may outlive the node, which the other parts refer to without owning it.
        let run: () -> Void = { [weak self, weak node = node] in
            guard let node, !node.isRetired else { return }
            self?.runSlice(due: due)
        }
        if wait == 0 {
            node.loop.later(run)
        } else {
            node.loop.schedule(after: .nanoseconds(wait), run)
        }
    }

    private func runSlice(due: Int64) {
        let start = EventLoop.clock()
        let slice = min(max((start - due) / (Limits.share - 1), Limits.slice), Limits.longestSlice)
        var writes: Int64 = 0
        encoder.expire()
        while let stream = feed.takeStreamWithNews() {
            for console in stream.readers.values { enqueue(console) }
            if EventLoop.clock() - start > slice { break }
        }
        // Each console is served at most once, so its socket is flushed between two visits.
        for _ in 0..<queue.count {
            let console = queue.removeFirst()
            console.isQueued = false
            if serve(console, until: start + slice - writes) { writes += Limits.writeCost }
            if EventLoop.clock() - start + writes >= slice { break }
        }
        loopTime.charge((EventLoop.clock() - start + writes) * Limits.share, now: node.loop.now)
        isScheduled = false
        guard queue.isEmpty, !feed.hasNews else { return schedule() }
        queue = []
    }

    /// Sends a console its next batch or a part of it. Returns whether it wrote to the socket.
    private func serve(_ console: LiveConsole, until deadline: Int64) -> Bool {
        guard !console.streams.isEmpty else { return false }
        if console.mustReload { return sendRefresh(to: console) }
        let now = node.loop.now
        let queueBytes = node.configuration.limits.consoleQueueBytes
        let backlog = console.backlog
        let limit = console.hasOverflowed ? Limits.backlogAfterOverflow : Limits.backlog
        console.hasOverflowed = false
        guard backlog > 0 || console.hasUnsent else { return false }
        guard backlog <= limit, console.socket.pendingBytes <= queueBytes else {
            node.metrics.count(.consolesDropped)
            console.hasOverflowed = true
            reload(console)
            return false
        }
        if console.batch.updates.isEmpty {
            let wait = console.pace.wait(now: now)
            guard wait == 0 else {
                pause(console, for: wait)
                return false
            }
            console.takeBatch()
            let messages = Int64(console.batch.updates.count)
            if messages > 0 {
                let yields =
                    node.stores.saturation.isSaturated(now: now)
                    && !console.streams.contains(where: \.isList)
                let cost = yields ? PushPace.saturatedMessageCost : PushPace.messageCost
                console.pace.charge(PushPace.pushCost + messages * cost, now: now)
            }
        }
        var hasWritten = false
        while let update = console.batch.updates.popFirst() {
            if let message = node.read({ encoder.message(update, for: console, $0) }) {
                send(message, to: console)
                hasWritten = true
            } else if case .session(let id, _) = update,
                node.read({ $0.isEvicted(id) && $0.canSee(console.agent, id) })
            {
                // The console is so far behind that the changed session has left memory.
                reload(console)
                return hasWritten
            }
            if console.socket.pendingBytes > queueBytes || EventLoop.clock() >= deadline { break }
        }
        if console.batch.updates.isEmpty { console.batch = PushBatch() }
        if console.hasUnsent || console.backlog > 0 { enqueue(console) }
        return hasWritten
    }

    private func sendRefresh(to console: LiveConsole) -> Bool {
        // A socket this full is blocked, and wakes the console when it has drained.
        guard console.socket.pendingBytes <= node.configuration.limits.consoleQueueBytes else {
            return false
        }
        let wait = console.reloadedAt + Limits.reloadPause - node.loop.now
        guard wait <= 0 else {
            pause(console, for: wait)
            return false
        }
        console.mustReload = false
        console.reloadedAt = node.loop.now
        console.cursor = node.appliedIndex
        feed.subscribe(console)
        send(LiveMessage.refresh, to: console)
        sendErasures(among: console.filter.namedSessions, to: console)
        if console.hasOverflowed { pause(console, for: Limits.reloadPause) }
        return true
    }

    private func pause(_ console: LiveConsole, for wait: Int64) {
        console.pause = node.loop.schedule(after: .nanoseconds(wait)) {
            [weak self, weak console] in
            guard let console else { return }
            console.pause = nil
            self?.wake(console)
        }
    }
}
