import HTTPService

/// Orders password hashing so that requesters take turns: a long queue from one account or address
/// delays another by one hash. Loop's thread only.
final class PasswordQueue {
    /// Waiting jobs of one requester.
    static let jobsPerRequester = 64
    /// Waiting jobs of all unauthenticated requesters together.
    static let anonymousJobs = 256

    /// One hash to compute.
    struct Job {
        /// False while the job must wait for the result of a running one.
        var isReady: () -> Bool = { true }
        /// Does the work, and calls its argument once when the thread is free again.
        var run: (_ finished: @escaping () -> Void) -> Void
    }
    private struct Lane {
        var requester: Requester
        var jobs: [Job]

        var isAnonymous: Bool {
            switch requester {
            case .accountNumber, .program: false
            case .network: true
            }
        }
    }

    private var freeThreads: Int
    /// In the order of their next turn; none is empty.
    private var lanes: [Lane] = []
    /// Accounts and unauthenticated clients alternate, however many addresses those have.
    private var wasAnonymous = false
    private var isStarting = false

    init(threads: Int) { freeThreads = threads }

    /// Queues a job; false if too many are waiting.
    func add(_ job: Job, for requester: Requester) -> Bool {
        let new = Lane(requester: requester, jobs: [job])
        if new.isAnonymous {
            let waiting = lanes.reduce(0) { $0 + ($1.isAnonymous ? $1.jobs.count : 0) }
            guard waiting < Self.anonymousJobs else { return false }
        }
        if let place = lanes.firstIndex(where: { $0.requester == requester }) {
            guard lanes[place].jobs.count < Self.jobsPerRequester else { return false }
            lanes[place].jobs.append(job)
        } else {
            lanes.append(new)
        }
        startJobs()
        return true
    }

    private func startJobs() {
        // A job may finish, or add another, before its `run` returns.
        guard !isStarting else { return }
        isStarting = true
        defer { isStarting = false }
        while freeThreads > 0,
            let place = readyLane(anonymous: !wasAnonymous) ?? readyLane(anonymous: wasAnonymous)
        {
            var lane = lanes.remove(at: place)
            let job = lane.jobs.removeFirst()
            if !lane.jobs.isEmpty { lanes.append(lane) }
            wasAnonymous = lane.isAnonymous
            freeThreads -= 1
            job.run { [self] in
                freeThreads += 1
                startJobs()
            }
        }
    }

    private func readyLane(anonymous: Bool) -> Int? {
        lanes.firstIndex { $0.isAnonymous == anonymous && $0.jobs[0].isReady() }
    }
}
