import Routing
import Wire

/// What was sent after a restore's target, of the things that were still to be sent then.
///
/// Only a command that reports a call counts. Leaving a queue does not, because deleting a project
/// or a webhook empties queues too.
package struct LaterDeliveries {
    private static let doubt: Text = "it may have been sent before the cluster was restored"

    private let target: RoutingState
    /// Messages whose latest call has no result yet.
    private var calls: Set<OutboxID> = []
    private var results: [OutboxID: DeliveryResult] = [:]
    private var resends: [OutboxID: Command] = [:]
    /// The commands that record deliveries to other services than Telegram.
    private var reports: [Command] = []
    private var confirmedUpdates: [ProjectID: Int64] = [:]
    /// The updates that left a backlog before its program fetched them, as at a handover.
    private var withdrawnUpdates: [ProjectID: Set<Int64>] = [:]
    /// The updates that a program never got and cannot fetch, because its offset has passed them.
    private var missedUpdates: [(project: ProjectID, id: Int64)] = []
    private var lastRecipients: [BroadcastID: TelegramID] = [:]
    private var askedForRating: Set<SessionID> = []
    /// Sessions whose customers have since been told that they wait.
    private var told: Set<SessionID> = []
    private var hasLaterHistory = false
    /// Whether any message may have been sent.
    package private(set) var hasGap = false

    init(after target: RoutingState) { self.target = target }

    /// The messages that are recorded as sent or uncertain instead of being sent.
    package var withheldMessages: [OutboxMessage] {
        target.pendingMessages.filter {
            hasGap || $0.state != .queued || calls.contains($0.id) || results[$0.id] != nil
        }
    }

    /// Entries are missing, in which any message may have been sent.
    mutating func noteGap() { hasGap = true }

    /// A history ends. No result in the next one says what became of its open calls.
    mutating func noteNewHistory() {
        hasLaterHistory = true
        for id in calls where results[id] == nil { results[id] = .uncertain(reason: Self.doubt) }
    }

    /// Takes a later history's first backup, which can know of calls that were never archived.
    mutating func noteQueue(in state: RoutingState) {
        for message in target.pendingMessages where state.outbox(message.id)?.state != .queued {
            // A history that branched off earlier never had the message.
            let items = [state, target].map { $0.session(message.session)?.historyCount ?? 0 }
            if items[0] >= items[1] || state.isEvicted(message.session) { calls.insert(message.id) }
        }
    }

    /// Takes a command that was not refused, with the state after it if that is known.
    mutating func noteMessages(_ command: Command, in state: RoutingState?) {
        if case .startSending(let ids, _) = command {
            for id in ids { noteCall(id, in: state) }
        } else if case .resend(let id, _) = command, target.outbox(id) != nil {
            resends[id] = resends[id] ?? command
            if calls.contains(id), results[id] == nil {
                results[id] = .uncertain(reason: Self.doubt)
            }
        } else if case .finishSending(let id, _, let result) = command, target.outbox(id) != nil {
            switch result {
            case .sent, .sentFile, .sentAlbum: results[id] = result
            case .uncertain: results[id] = results[id] ?? result
            case .failed, .retry: calls.remove(id)
            }
        }
    }

    private mutating func noteCall(_ id: OutboxID, in state: RoutingState?) {
        if let state {
            guard let message = state.outbox(id), case .sending = message.state else { return }
            if let broadcast = message.broadcast { reach(message.chat, in: broadcast) }
            if message.isProjectText, target.outbox(id) == nil,
                let session = target.session(message.session)
            {
                if message.feature == .rating { askedForRating.insert(session.id) }
                if session.isUntold { told.insert(session.id) }
            }
        }
        if target.outbox(id) != nil { calls.insert(id) }
    }

    private mutating func reach(_ user: TelegramID, in id: BroadcastID) {
        guard target.broadcast(id) != nil else { return }
        lastRecipients[id] = max(lastRecipients[id] ?? user, user)
    }

    /// Takes a command whose outcome is unknown: a batch that was queued may have been sent.
    mutating func noteBatch(_ command: Command) {
        guard let batch = command.of(BroadcastCommand.self) else { return }
        if case .queue(let id, _, let users) = batch, let last = users.last { reach(last, in: id) }
        if case .queueWithExcerpts(let id, _, let users, _, _) = batch, let last = users.last {
            reach(last, in: id)
        }
    }

    /// Takes a state from beyond a gap.
    mutating func noteProgress(in state: RoutingState) {
        for broadcast in target.unfinishedBroadcasts.compactMap({ state.broadcast($0.id) }) {
            // The end of a broadcast clears its cursor.
            let hasRun = broadcast.state.hasEnded && broadcast.startedAt != nil
            let next = hasRun ? .max : broadcast.progress.next.rawValue
            reach(TelegramID(next - 1), in: broadcast.id)
        }
    }

    /// Takes a command of the target's own history. Another one may reuse sequence numbers.
    mutating func noteReports(_ command: Command) {
        if case .finishDeliveries(let all) = command.of(HookCommand.self) {
            let known = all.filter {
                $0.attempt.result == .delivered
                    && target.delivery(to: $0.hook, after: $0.attempt.sequence - 1)?.sequence
                        == $0.attempt.sequence
            }
            if !known.isEmpty { reports.append(.hooks(.finishDeliveries(known))) }
        } else if case .finish(let all) = command.of(ConversionCommand.self) {
            let known = all.filter { $0.attempt.result == .delivered && target.awaitsResult($0) }
            if !known.isEmpty { reports.append(.conversions(.finish(known))) }
        } else if case .finish(let all) = command.of(PushCommand.self) {
            let known = all.filter { report in
                report.attempt.result == .delivered
                    && target.pushQueue(of: report.device).notices.contains {
                        $0.sequence == report.attempt.sequence
                    }
            }
            if !known.isEmpty { reports.append(.push(.finish(known))) }
        } else if case .finishDeliveries(let id, let all, _) = command.of(ProgramCommand.self) {
            let last = target.program(of: id).lastID
            noteUpdates(all.filter { $0 <= last }, of: id)
        } else if case .polled(let id, let poll) = command.of(ProgramCommand.self) {
            let known = confirmedUpdates[id] ?? 0
            guard poll.confirmed > known else { return }
            confirmedUpdates[id] = poll.confirmed
            let backlog = target.program(of: id).backlog
            var ids: [Int64] = []
            while let next = backlog.page(after: ids.last ?? known, limit: 1).first,
                next.id <= poll.confirmed
            {
                ids.append(next.id)
            }
            let withdrawn = withdrawnUpdates[id] ?? []
            let isMissed = { (update: Int64) in update <= poll.skipped || withdrawn.contains(update)
            }
            for update in ids where isMissed(update) { missedUpdates.append((id, update)) }
            noteUpdates(ids.filter { !isMissed($0) }, of: id)
        }
    }

    /// Takes the rows that a command has changed, after `noteReports` has seen the command.
    mutating func noteBacklogs(changedBy rows: [RowChange], in state: RoutingState) {
        for row in rows where row.table == .programUpdate {
            let (project, id) = (ProjectID(row.major), row.minor)
            guard target.program(of: project).backlog[id] != nil else { continue }
            let program = state.program(of: project)
            if id > program.takenThrough, program.backlog[id]?.isLapsed ?? true {
                withdrawnUpdates[project, default: []].insert(id)
            }
        }
    }

    private mutating func noteUpdates(_ ids: [Int64], of project: ProjectID) {
        guard !ids.isEmpty else { return }
        reports.append(.program(.finishDeliveries(project, delivered: ids, failure: nil)))
    }

    /// Records all of it in the new history.
    func carry(into history: inout Continuation) {
        history.state.assumeRatingQuestions(
            in: askedForRating, andAllDue: hasGap || hasLaterHistory)
        history.state.assumeTold(told.sorted())
        for (id, user) in lastRecipients.sorted(by: { $0.key < $1.key }) {
            history.state.skipRecipients(of: id, through: user)
        }
        for message in withheldMessages { finish(message.id, in: &history) }
        for (id, resend) in resends.sorted(by: { $0.key < $1.key })
        where calls.contains(id) || results[id] != nil {
            if history.issue(resend).isDone { finish(id, in: &history) }
        }
        // A former leader can confirm a message that was uncertain at the target.
        for (id, result) in results.sorted(by: { $0.key < $1.key })
        where result.isSent && history.state.outbox(id) != nil {
            history.issue(.finishSending(id, epoch: history.state.epoch, result))
        }
        for report in reports { history.issue(report) }
        for (project, id) in missedUpdates { history.state.dropUpdate(id, of: project) }
    }

    private func finish(_ id: OutboxID, in history: inout Continuation) {
        guard history.state.assumeCall(for: id) else { return }
        let result = results[id] ?? .uncertain(reason: Self.doubt)
        history.issue(.finishSending(id, epoch: history.state.epoch, result))
    }
}
