import Synchronization

/// Carries the log index that a derived file includes from its thread to others.
final class IndexProgress: Sendable {
    private let stored = Atomic<UInt64>(0)

    var index: UInt64 {
        get { stored.load(ordering: .relaxed) }
        set { stored.store(newValue, ordering: .relaxed) }
    }
}

/// What a `Follower` does when something was applied.
protocol Following: Sendable {
    /// Takes some of what was applied up to an index. Gives the index up to which everything is
    /// taken; nil: there is more. While the loop `isShort` of a processor, what can wait does.
    mutating func step(through applied: UInt64, isShort: Bool) throws(StorageError) -> UInt64?
    /// Whether a request waits for the work, so that the thread must not rest.
    var isAwaited: Bool { get }
    /// Closes its files; the thread ends.
    func close()
}

extension Following {
    var isAwaited: Bool { false }
}

/// A thread that follows what is applied, a while after it came.
final class Follower: Sendable {
    /// How it goes on, and how much it leaves to others.
    struct Pace: Sendable {
        /// How long news may gather before they are taken.
        var rest: Duration
        /// How long it rests after a step when there is more, in parts of the time that it took.
        var restParts: Int
        /// How long it rests at least, in such parts, while the loop is short of a processor.
        /// Niceness alone is not enough: between processes of different sessions or control groups
        /// Linux shares evenly, whatever their threads say.
        var yieldParts = 0
        /// How long it may stop altogether for a burst of traffic; see `Deferral`.
        var deferral = Duration.zero
    }
    private struct News {
        /// Something may have come that has not been looked at.
        var isNews = true
        /// The last index that was applied.
        var applied: UInt64 = 0
        /// The current pause is to be cut short.
        var isUrgent = false
        /// Somebody needs the results, so work must not be deferred.
        var isWanted = false
        var isClosing = false
    }

    /// What is derived may come later when the processors are busy with webhooks: in some parts of
    /// a hundred of the time that a thread of the log gets.
    private static let niceness: Int32 = 10
    /// The longest rest for want of a processor: so much gets done however busy they are.
    private static let maxYield = Duration.seconds(2)
    /// How often a thread that defers its work looks whether the burst is over.
    private static let deferralPause = Duration.milliseconds(500)
    /// How long it leaves a file alone that can't be read or written.
    private static let failurePause = Duration.seconds(5)

    private let news = Monitor(News())
    private let thread: Thread

    /// Starts the thread. `onFailure` is told on it when a file can't be read or written; it goes
    /// on by itself.
    init<Work: Following>(
        name: String, _ work: Work, _ pace: Pace,
        onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        let news = news
        thread = Thread(name: name, niceness: Follower.niceness) {
            var work = work
            Follower.run(&work, pace, news, onFailure)
        }
    }

    /// The log was applied up to an index.
    func applied(_ index: UInt64) {
        news.withLock { news in
            let isFirst = !news.isNews
            (news.isNews, news.applied) = (true, index)
            return ((), notify: isFirst)
        }
    }

    /// Ends a deferral: the thread works at its usual pace until it has caught up.
    func resume() { news.update { $0.isWanted = true } }

    /// Takes the next step without finishing the pause.
    func hurry() {
        news.updateAndNotify { ($0.isNews, $0.isUrgent, $0.isWanted) = (true, true, true) }
    }

    /// Ends the thread; blocks until then.
    func close() {
        news.updateAndNotify { $0.isClosing = true }
        thread.join()
    }

    private static func run(
        _ work: inout some Following, _ pace: Pace, _ news: Monitor<News>,
        _ onFailure: @Sendable (StorageError) -> Void
    ) {
        var pause = Duration.zero
        var shortage = ProcessorShortage()
        var deferral = Deferral(limit: pace.deferral)
        while let (applied, isWanted) = wait(for: news, after: pause) {
            let start = monotonicNanoseconds()
            let isShort = shortage.look()
            if isWanted || work.isAwaited { deferral.cancel() }
            if deferral.defers(isShort: shortage.isContended, now: start) {
                pause = deferralPause
                news.update { $0.isNews = true }
                continue
            }
            do throws(StorageError) {
                let taken = try work.step(through: applied, isShort: isShort)
                let spent = Duration.nanoseconds(monotonicNanoseconds() - start)
                deferral.stepped(isCaughtUp: taken != nil)
                if let taken {
                    pause = pace.rest
                    // What was applied may not be where it is read from yet.
                    news.update { $0.isNews = $0.isNews || taken < $0.applied }
                } else {
                    pause = spent * pace.restParts
                    news.update { $0.isNews = true }
                }
                if isShort { pause = max(pause, min(spent * pace.yieldParts, maxYield)) }
                if work.isAwaited {
                    pause = .zero
                    news.update { $0.isNews = true }
                }
            } catch {
                if error.kind == .closed { break }
                onFailure(error)
                pause = failurePause
                news.update { $0.isNews = true }
            }
        }
        work.close()
    }

    /// Blocks for the pause and until there is news, and gives what was applied; nil when it is
    /// time to end.
    private static func wait(for news: Monitor<News>, after pause: Duration) -> (
        applied: UInt64, isWanted: Bool
    )? {
        let due = monotonicNanoseconds() + nanoseconds(pause)
        return news.wait { news, now in
            if news.isClosing { return .ready(nil) }
            if now < due, !news.isUrgent { return .waitUntil(due) }
            guard news.isNews else { return .wait }
            defer { (news.isNews, news.isUrgent, news.isWanted) = (false, false, false) }
            return .ready((news.applied, news.isWanted))
        }
    }
}
