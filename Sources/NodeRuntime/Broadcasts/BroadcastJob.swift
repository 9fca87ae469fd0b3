import Base
import Bots
import Jobs
import Replica
import Routing
import Transport

/// The leader's job that begins broadcasts at their time, feeds their recipients to the outbox and
/// finishes them. The cursor is replicated, so a new leader needs nothing from this job. Loop's
/// thread only.
final class BroadcastJob: Job {
    enum Limits {
        static let batch = Broadcast.Limits.batch
        /// A batch is queued while fewer messages can go, which is about two seconds of work.
        static let pending = 48
        /// Messages to limited chats that can wait for the broadcast's end before they fail.
        static let limited = 64
        /// The pause between two batches, in milliseconds. It bounds the reading and restoring of
        /// evicted sessions when most customers are skipped.
        static let step: Int64 = 100
        static let examinedPerSecond = Int64(batch) * 1_000 / step
        /// The pause while broadcasts only wait, and after a failure, in milliseconds.
        static let rest: Int64 = 1_000
        /// Customers that are read at once.
        static let page = 256
        /// An older page is read again, as its customers may have left the segment; in nanoseconds.
        static let pageAge: Int64 = 15_000_000_000
    }

    /// The work on one broadcast in one office.
    private final class Run {
        /// Whether a read or a command is in progress.
        var isBusy = false
        var notBefore = Int64.min
        /// The next members of the segment, ascending.
        var page: [TelegramID] = []
        var isLastPage = false
        var readAt: Int64 = 0
    }

    private unowned let node: any StoreContext
    private let audiences: Audiences
    private let delivery: Delivery
    private var runs: [BroadcastID: Run] = [:]
    /// The scheduled and sending broadcasts; nil after a change.
    private var activeIDs: [BroadcastID]?
    private lazy var timer = node.loop.timer { [weak self] in self?.look() }

    init(node: any StoreContext, audiences: Audiences, delivery: Delivery) {
        (self.node, self.audiences, self.delivery) = (node, audiences, delivery)
    }

    var subscriptions: Set<EventKind> { [.broadcast] }

    func applied(_ event: Event) {
        guard case .broadcastChanged(let id) = event, node.officeEpoch != nil else { return }
        // Its filter may be another one now.
        (runs[id], activeIDs) = (nil, nil)
        timer.reschedule(after: .zero)
    }

    func leadershipChanged() {
        (runs, activeIDs) = ([:], nil)
        timer.reschedule(after: .zero)
    }

    private func look() {
        guard node.officeEpoch != nil, !node.isStopping else { return }
        let ids = activeIDs ?? node.state.activeBroadcasts.map(\.id)
        activeIDs = ids
        let (active, time) = (ids.compactMap { node.state.broadcast($0) }, node.logTime)
        // In each project, the broadcast that is sending, or else the oldest that is due.
        var turns: [ProjectID: Broadcast] = [:]
        for broadcast in active where broadcast.problem == nil {
            let isDue = broadcast.startedAt != nil || broadcast.content.startAt ?? time <= time
            if broadcast.state == .sending || isDue && turns[broadcast.project] == nil {
                turns[broadcast.project] = broadcast
            }
        }
        // A broadcast with a problem is halted without waiting for its turn.
        let work: [Broadcast] = active.filter { $0.problem != nil } + Array(turns.values)
        runs = Dictionary(uniqueKeysWithValues: work.map { ($0.id, runs[$0.id] ?? Run()) })
        for broadcast in work {
            guard let run = runs[broadcast.id], !run.isBusy, run.notBefore <= node.loop.now
            else { continue }
            if let problem = broadcast.problem {
                submit(.halt(broadcast.id, problem), run)
                continue
            }
            broadcast.state == .sending ? feed(broadcast, run) : begin(broadcast, run)
        }
        guard !active.isEmpty else { return }
        timer.reschedule(after: .milliseconds(turns.isEmpty ? Limits.rest : Limits.step))
    }

    private func begin(_ broadcast: Broadcast, _ run: Run) {
        guard let filter = filter(of: broadcast, run) else { return }
        if let recipients = broadcast.recipients {
            return submit(.begin(broadcast.id, recipients: recipients), run)
        }
        run.isBusy = true
        audiences.estimate(filter, in: broadcast.project) { [weak self] estimate in
            guard let self, runs[broadcast.id] === run else { return }
            guard let estimate else { return end(run, hasFailed: true) }
            submit(.begin(broadcast.id, recipients: estimate.recipients), run)
        }
    }

    private func feed(_ broadcast: Broadcast, _ run: Run) {
        let (id, next) = (broadcast.id, broadcast.progress.next)
        let pending = node.state.pendingCount(of: id)
        run.page.removeAll { $0 < next || node.repair.hasLostSession($0, of: broadcast.project) }
        let limited = delivery.limitedMessages(of: id)
        let isAtEnd = run.page.isEmpty && run.isLastPage
        let isHeldUp = (isAtEnd && limited.count == pending) || limited.count > Limits.limited
        // If the whole bot is limited, no other message could go instead, so nobody is given up.
        if isHeldUp, !limited.isEmpty, node.state.level.has(.limitedRecipients),
            delivery.rateLimitEnd(of: broadcast.project) == nil
        {
            return submit(.giveUp(id, limited), run)
        }
        if isAtEnd {
            if pending == 0 { submit(.finish(id), run) }
            return
        }
        guard let filter = filter(of: broadcast, run), pending - limited.count < Limits.pending,
            pending < Broadcast.Limits.pending
        else { return }
        run.isBusy = true
        if !run.page.isEmpty, node.loop.now - run.readAt < Limits.pageAge {
            let users = Array(run.page.prefix(Limits.batch))
            return audiences.command(queueing: users, of: broadcast) { [weak self] command in
                guard let self, runs[id] === run else { return }
                guard let command else { return end(run, hasFailed: true) }
                submit(command, run)
            }
        }
        audiences.members(filter, in: broadcast.project, from: next, limit: Limits.page) {
            [weak self] page in
            guard let self else { return }
            if let page {
                (run.page, run.isLastPage) = (page, page.count < Limits.page)
                run.readAt = node.loop.now
            }
            end(run, hasFailed: page == nil)
        }
    }

    /// A broadcast's resolved filter. Without one, the broadcast is paused.
    private func filter(of broadcast: Broadcast, _ run: Run) -> CustomerFilter? {
        let resolved = broadcast.filter.map { node.state.resolve($0, in: broadcast.project) }
        if let resolved, resolved.mismatch == nil { return resolved.filter }
        submit(.halt(broadcast.id, resolved == nil ? .segmentMissing : .segmentOutdated), run)
        return nil
    }

    private func submit(_ command: BroadcastCommand, _ run: Run) {
        run.isBusy = true
        node.submit(.broadcast(command)) { [weak self] answer in
            var isDone = false
            if case .applied(_, .done) = answer { isDone = true }
            self?.end(run, hasFailed: !isDone)
        }
    }

    private func end(_ run: Run, hasFailed: Bool) {
        run.isBusy = false
        if hasFailed { run.notBefore = node.loop.now + Limits.rest * 1_000_000 }
    }
}
