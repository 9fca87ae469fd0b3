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
    /// Whether the last step completed a pass, although it returned nil to go on with other work.
    var isOnlyTidying: Bool { get }
    /// Closes its files; the thread ends.
    func close()
}

extension Following {
    var isAwaited: Bool { false }
    var isOnlyTidying: Bool { false }
}

/// A thread that follows what is applied, a while after it came.
final class Follower: Sendable {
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

    /// Favours the event loop and the writers three to one, unless `IndexerPriority` does more.
    private static let niceness: Int32 = 5
    /// How long it leaves a file alone that can't be read or written.
    private static let failurePause = Duration.seconds(5)

    private let news = Monitor(News())
    private let thread: Thread

    /// Starts the thread. `onFailure` is told on it when a file can't be read or written; it goes
    /// on by itself.
    init<Work: Following>(
        name: String, _ work: Work, _ pace: IndexerPace, _ saturation: Saturation,
        onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        let news = news
        thread = Thread(name: name, niceness: Follower.niceness) {
            IndexerPriority.apply()
            var (work, pace) = (work, pace)
            Follower.run(&work, &pace, saturation, news, onFailure)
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

    /// Makes the thread complete a pass even if the node is overloaded.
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
        _ work: inout some Following, _ pace: inout IndexerPace, _ saturation: Saturation,
        _ news: Monitor<News>, _ onFailure: @Sendable (StorageError) -> Void
    ) {
        var due: Int64 = 0
        while let (applied, isWanted) = wait(for: news, from: due) {
            let now = monotonicNanoseconds()
            let isOverloaded = pace.isOverloaded(
                isSaturated: saturation.isSaturated(now: now), waited: IndexerPace.loopWaitTime(),
                now: now)
            var taken: UInt64?
            do throws(StorageError) {
                let needs = isWanted || work.isAwaited
                if pace.takesStep(isOverloaded: isOverloaded, needs: needs, now: now) {
                    taken = try work.step(through: applied, isShort: isOverloaded)
                    if taken != nil || work.isOnlyTidying {
                        due = pace.completePass(now: monotonicNanoseconds())
                    }
                    if taken == nil || work.isAwaited { (due, taken) = (now, nil) }
                } else {
                    due = now + IndexerPace.recheck
                }
            } catch {
                if error.kind == .closed { break }
                onFailure(error)
                due = monotonicNanoseconds() + nanoseconds(failurePause)
            }
            // What was applied may not be where it is read from yet.
            news.update { $0.isNews = $0.isNews || taken == nil || taken! < $0.applied }
        }
        work.close()
    }

    /// Blocks until a time and until there is news. Returns nil when the thread must end.
    private static func wait(for news: Monitor<News>, from due: Int64) -> (
        applied: UInt64, isWanted: Bool
    )? {
        news.wait { news, now in
            if news.isClosing { return .ready(nil) }
            if now < due, !news.isUrgent { return .waitUntil(due) }
            guard news.isNews else { return .wait }
            defer { (news.isNews, news.isUrgent, news.isWanted) = (false, false, false) }
            return .ready((news.applied, news.isWanted))
        }
    }
}
