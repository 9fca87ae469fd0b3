import Jobs
import Routing
import Transport

/// The leader's job that hands over the customers whose updates a bot program does not take, and
/// drops expired updates. Loop's thread only.
final class ProgramWatch: Job {
    private enum Limits {
        static let interval: Duration = .milliseconds(500)
        /// Handovers of one project in one interval.
        static let handovers = 64
    }

    private unowned let node: any JobContext
    /// When this node became the leader, on the loop's clock.
    private var leadsSince: Int64 = 0
    private var timer: LoopTimer?
    private var unanswered = 0

    init(node: any JobContext) { self.node = node }

    func leadershipChanged() {
        retire()
        leadsSince = node.loop.now
        if node.officeEpoch != nil { schedule() }
    }

    func retire() { timer?.cancel() }

    private func schedule() {
        timer = node.loop.schedule(after: Limits.interval) { [weak self] in
            guard let self, !node.isStopping else { return }
            if unanswered == 0 { node.state.programProjects.forEach(examine) }
            schedule()
        }
    }

    private func examine(_ id: ProjectID) {
        let now = node.logTime
        if node.state.hasExpiredUpdates(id, at: now) { submit(.program(.expire(id))) }
        guard let settings = node.state.project(id)?.settings.botProgram else { return }
        // A program cannot poll a cluster that has no leader, so its time starts again.
        let ledMilliseconds = (node.loop.now - leadsSince) / 1_000_000
        let chats = node.state.strandedChats(
            of: id, at: now, limit: Limits.handovers,
            couldPoll: ledMilliseconds >= settings.unreachableMilliseconds)
        for chat in chats {
            submit(.bot(.handOver(chat, HandoverRequest(.unreachable))))
        }
    }

    private func submit(_ command: Command) {
        unanswered += 1
        // The next round repeats a command that was not committed.
        node.submit(command) { [weak self] _ in self?.unanswered -= 1 }
    }
}
