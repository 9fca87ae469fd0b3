import Base
import NodeRuntime
import Replica
import Routing
import Transport

/// Commits what bot programs have sent to the history, after their calls were answered. Loop's
/// thread only.
///
/// The replica carries a command through a change of leader. One that the cluster refuses, for
/// example without a quorum, is kept in memory and submitted again.
final class ProgramHistory {
    enum Limits {
        /// Messages that are not committed yet. Further ones are left out of the history.
        static let pending = 5_000
        /// Messages that are submitted at a time.
        static let submitted = 256
        /// A message to a damaged session is retried only while fewer than this many are queued.
        /// Such messages would otherwise fill every submission and hold up all others.
        static let queuedDespiteDamage = submitted / 2
        /// The pause after a refusal.
        static let pause: Duration = .seconds(1)
        /// How often the held edits are examined.
        static let tick: Duration = .milliseconds(100)
        /// The least time between two warnings, in nanoseconds.
        static let warningInterval: Int64 = 10_000_000_000
    }

    private let node: NodeHandle
    private let loop: EventLoop
    private let log: Log
    /// In the order of their numbers, which is that of the calls.
    private var queue: [(number: UInt64, command: Command)] = []
    private var streams = EditStreams()
    private var isTicking = false
    private var nextNumber: UInt64 = 0
    private var submitted = 0
    private var isPaused = false
    private var lost = 0
    private var nextWarning = Int64.min

    init(node: NodeHandle, loop: EventLoop, log: Log) {
        (self.node, self.loop, self.log) = (node, loop, log)
    }

    func record(_ message: BotMessage, in chat: Chat) {
        var message = message
        if message.action == .edited { message.editedAt = node.clusterTime }
        enqueue(streams.take(message, in: chat, now: loop.now))
        if isLeaving { enqueue(streams.flushAll()) }
        keepTicking()
    }

    /// Submits a chat's held edits now.
    func flush(_ chat: Chat) { enqueue(streams.flush(chat)) }

    private var isLeaving: Bool { node.isDraining || node.isStopping }

    private func keepTicking() {
        guard !isTicking, !streams.isEmpty else { return }
        isTicking = true
        _ = loop.schedule(after: Limits.tick) { [self] in
            isTicking = false
            enqueue(isLeaving ? streams.flushAll() : streams.due(now: loop.now))
            keepTicking()
        }
    }

    private func enqueue(_ records: [EditStreams.Record]) {
        for (chat, message) in records { enqueue(message, in: chat) }
    }

    private func enqueue(_ message: BotMessage, in chat: Chat) {
        guard queue.count + submitted < Limits.pending else { return noteLoss("too many wait") }
        queue.append((nextNumber, .botCall(.record(chat, message))))
        nextNumber += 1
        submit()
    }

    private func submit() {
        while !isPaused, submitted < Limits.submitted, !queue.isEmpty {
            let entry = queue.removeFirst()
            submitted += 1
            node.submit(entry.command) { [self] answer in
                submitted -= 1
                switch answer {
                case .applied, .readable: break
                // It may still be committed, and a repetition would show the message twice.
                case .unknown: noteLoss("the commit timed out")
                case .refused(let why) where why == .tooLarge || node.isRetired: noteLoss("\(why)")
                case .refused(.damaged) where queue.count >= Limits.queuedDespiteDamage:
                    noteLoss("its session is damaged")
                case .refused:
                    let place = queue.firstIndex { $0.number > entry.number } ?? queue.count
                    queue.insert(entry, at: place)
                    pause()
                }
                submit()
            }
        }
    }

    private func pause() {
        guard !isPaused else { return }
        isPaused = true
        _ = loop.schedule(after: Limits.pause) { [self] in
            isPaused = false
            submit()
        }
    }

    private func noteLoss(_ reason: String) {
        lost += 1
        guard loop.now >= nextWarning else { return }
        nextWarning = loop.now + Limits.warningInterval
        log.warning(
            "a bot program's message may be missing from the history",
            ["reason": .text(reason), "total": .count(lost)])
    }
}
