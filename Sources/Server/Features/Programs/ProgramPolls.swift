import Bots
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Transport
import Wire

/// Answers the `getUpdates` calls that bot programs make to this node. Loop's thread only.
///
/// Every response with updates follows a read that a quorum has confirmed, so a node that lags
/// cannot return a message that a handover has withheld. It does not wait for the commit of the
/// call's offset: if that is lost, the next call's offset confirms the same updates.
final class ProgramPolls {
    private enum Limits {
        /// Updates in a response, as at Telegram.
        static let updates: Int64 = 100
        /// A response ends with the update that reaches this size.
        static let responseBytes = 4 << 20
        /// The longest `timeout`, as at Telegram.
        static let timeoutSeconds: Int64 = 50
        /// Telegram ignores an offset that is further beyond its next update.
        static let offsetAhead: Int64 = 10
        /// How often waiting calls are examined and signs of life recorded.
        static let tick: Duration = .milliseconds(250)
        /// The delay of an empty response to a call without a `timeout`. Some libraries repeat such
        /// a call at once and rely on Telegram to slow them down.
        static let emptyPause: Duration = .milliseconds(100)
        /// Attempts to become the call that waits.
        static let claims = 3
        /// The delay of a conflict that follows another within this time, as at Telegram. Two
        /// pollers would otherwise displace each other as fast as the cluster can commit.
        static let conflictSeconds: Int64 = 3
    }

    private final class Poll {
        let call: ProgramCall
        let sealedToken: [UInt8]?
        let ticket = SecureRandom.uint64() | 1
        /// Whether the cluster has accepted it as the call that waits.
        var hasClaim = false
        var isReading = false
        var timeout: LoopTimer?

        init(_ call: ProgramCall, sealedToken: [UInt8]?) {
            (self.call, self.sealedToken) = (call, sealedToken)
        }
    }

    /// What this node knows about a program ahead of the replicated state.
    private struct Progress {
        var confirmed: Int64 = 0
        var taken: Int64 = 0
        var skipped: Int64 = 0
        var isReporting = false
        /// From when a conflict is answered at once, on the loop's clock.
        var nextConflict = Int64.min
    }

    private let node: NodeHandle
    private let loop: EventLoop
    private var waiting: [ProjectID: Poll] = [:]
    private var progress: [ProjectID: Progress] = [:]
    /// The projects whose `taken` may not be replicated yet.
    private var unreported: Set<ProjectID> = []
    private var ticker: LoopTimer?

    init(node: NodeHandle, loop: EventLoop) { (self.node, self.loop) = (node, loop) }

    /// Answers a `getUpdates` call.
    func serve(_ call: ProgramCall) {
        node.confirmRead { [self] answer in
            guard case .readable = answer else { return call.respond(.clusterUnavailable) }
            register(call)
        }
    }

    /// The backlog or the webhook of a project has changed, or another call waits.
    func programChanged(_ project: ProjectID) {
        guard let poll = waiting[project] else { return }
        loop.later { [self] in examine(poll) }
    }

    /// Ends this node's waiting call without updates.
    func endWait(of project: ProjectID) {
        if let poll = waiting[project] { end(poll, .noUpdates) }
    }

    /// Another Bot API call shows that a program is still working through the updates that it has
    /// fetched. Otherwise it proves nothing: a separate process may be sending notifications.
    func noteCall(of project: ProjectID) {
        if node.state.program(of: project).isWorking { report(project) }
    }

    /// Submits now which updates this node has returned, so that a handover that follows knows what
    /// the program has seen.
    func reportFetched(of project: ProjectID) {
        let program = node.state.program(of: project)
        guard program.isPolling, progress[project]?.taken ?? 0 > program.takenThrough else {
            return
        }
        submit(currentReport(project), of: project) { _ in
            // Without it, the program may merely be unable to take the chat back.
        }
    }

    // MARK: A new call

    /// Commits a first call and new `allowed_updates`, which decide what the backlog holds.
    private func register(_ call: ProgramCall) {
        let program = node.state.program(of: call.project)
        guard program.webhook == nil else { return answer(call, .webhookIsActive) }
        let allowed = call.allowedUpdates ?? program.allowedUpdates
        if program.isPolling, allowed == program.allowedUpdates { return begin(call) }
        var report = PollReport()
        report.allowedUpdates = allowed
        submit(report, of: call.project) { [self] failure in
            if let failure { answer(call, failure) } else { begin(call) }
        }
    }

    private func begin(_ call: ProgramCall) {
        let project = call.project
        let program = node.state.program(of: project)
        var known = progress[project, default: Progress()]
        let confirmed = Self.confirmedID(of: call, program)
        if confirmed > known.confirmed, call.arguments.int("offset") ?? 0 < 0 {
            known.skipped = confirmed
        }
        known.confirmed = max(known.confirmed, confirmed)
        progress[project] = known
        let confirms = program.backlog.first.map { $0.id <= known.confirmed } ?? false
        let seconds = min(call.arguments.int("timeout") ?? 0, Limits.timeoutSeconds)
        if let response = takeUpdates(for: call) {
            call.respond(response)
            if confirms { submit(currentReport(project), of: project) { _ in } }
        } else if seconds > 0, !call.exchange.hasClientFinished {
            wait(call, seconds: seconds)
        } else if confirms {
            // A program confirms this way before it exits, so no later call would repeat it.
            submit(currentReport(project), of: project) { [self] in answer(call, $0 ?? .noUpdates) }
        } else {
            _ = loop.schedule(after: Limits.emptyPause) { call.respond(.noUpdates) }
            report(project)
        }
    }

    /// The last update that a call's `offset` confirms; 0 for none.
    private static func confirmedID(of call: ProgramCall, _ program: Program) -> Int64 {
        let offset = call.arguments.int("offset") ?? 0
        guard offset >= 0 else {
            return program.backlog.id(beforeLast: Int(clamping: offset.magnitude))
        }
        guard offset > 0, offset - 1 <= program.lastID + Limits.offsetAhead else { return 0 }
        return min(offset - 1, program.lastID)
    }

    private func updates(of project: ProjectID, limit: Int) -> [QueuedUpdate] {
        node.state.program(of: project).backlog.page(
            after: progress[project]?.confirmed ?? 0, limit: limit)
    }

    /// The response with the next updates; nil if there are none.
    private func takeUpdates(for call: ProgramCall) -> HTTPResponse? {
        let limit = min(max(call.arguments.int("limit") ?? Limits.updates, 1), Limits.updates)
        var json = JSONWriter()
        var last: Int64?
        json.beginArray()
        for queued in updates(of: call.project, limit: Int(limit))
        where json.bytes.count < Limits.responseBytes {
            json.raw(queued.json)
            last = queued.id
        }
        json.endArray()
        guard let last else { return nil }
        progress[call.project, default: Progress()].taken = last
        unreported.insert(call.project)
        keepTicking()
        return .botResult(json: json.bytes)
    }

    // MARK: Waiting

    private func wait(_ call: ProgramCall, seconds: Int64) {
        if let rival = waiting[call.project] { end(rival, .otherPoll) }
        let poll = Poll(call, sealedToken: node.state.project(call.project)?.settings.sealedToken)
        waiting[call.project] = poll
        poll.timeout = loop.schedule(after: .seconds(seconds)) { [weak self, weak poll] in
            if let poll { self?.end(poll, .noUpdates) }
        }
        claim(poll, attempts: Limits.claims)
        keepTicking()
    }

    /// Makes this the one call that waits in the cluster, and commits its offset.
    private func claim(_ poll: Poll, attempts: Int) {
        let project = poll.call.project
        var report = currentReport(project)
        (report.ticket, report.replacing) = (poll.ticket, node.state.program(of: project).poller)
        submit(report, of: project) { [self] failure in
            guard waiting[project] === poll else { return }
            if let failure { return end(poll, failure) }
            poll.hasClaim = node.state.program(of: project).poller == poll.ticket
            guard !poll.hasClaim else { return }
            if attempts > 1 { claim(poll, attempts: attempts - 1) } else { end(poll, .otherPoll) }
        }
    }

    private func examine(_ poll: Poll, isCurrent: Bool = false) {
        let project = poll.call.project
        guard waiting[project] === poll else { return }
        guard !poll.call.exchange.hasClientFinished, node.state.hasProgram(project),
            node.state.project(project)?.settings.sealedToken == poll.sealedToken
        else { return end(poll, .noUpdates) }
        let program = node.state.program(of: project)
        if program.webhook != nil { return end(poll, .webhookWasSet) }
        if poll.hasClaim, program.poller != poll.ticket { return end(poll, .otherPoll) }
        if isCurrent {
            if let response = takeUpdates(for: poll.call) { end(poll, response) }
        } else if !poll.isReading, !updates(of: project, limit: 1).isEmpty {
            poll.isReading = true
            node.confirmRead { [self] answer in
                poll.isReading = false
                guard case .readable = answer else { return end(poll, .clusterUnavailable) }
                examine(poll, isCurrent: true)
            }
        }
    }

    private func end(_ poll: Poll, _ response: HTTPResponse) {
        guard waiting[poll.call.project] === poll else { return }
        waiting[poll.call.project] = nil
        poll.timeout?.cancel()
        answer(poll.call, response)
    }

    /// Responds to a call, and delays a repeated conflict.
    private func answer(_ call: ProgramCall, _ response: HTTPResponse) {
        guard response.status == 409 else { return call.respond(response) }
        guard loop.now < progress[call.project]?.nextConflict ?? .min else {
            progress[call.project, default: Progress()].nextConflict =
                loop.now + Limits.conflictSeconds * 1_000_000_000
            return call.respond(response)
        }
        _ = loop.schedule(after: .seconds(Limits.conflictSeconds)) { call.respond(response) }
    }

    private func keepTicking() {
        guard ticker == nil, !waiting.isEmpty || !unreported.isEmpty else { return }
        ticker = loop.schedule(after: Limits.tick) { [weak self] in
            self?.ticker = nil
            self?.tick()
        }
    }

    private func tick() {
        for poll in waiting.values {
            // A waiting call would hold up the shutdown.
            if node.isDraining || node.isStopping { end(poll, .noUpdates) } else { examine(poll) }
        }
        let projects = unreported.union(waiting.keys)
        unreported = []
        for project in projects { report(project) }
        keepTicking()
    }

    // MARK: Reports

    private func currentReport(_ project: ProjectID) -> PollReport {
        var report = PollReport()
        let known = progress[project, default: Progress()]
        (report.confirmed, report.taken) = (known.confirmed, known.taken)
        report.skipped = known.skipped
        return report
    }

    /// Records that the program is alive or has unconfirmed updates, unless the cluster knows.
    private func report(_ project: ProjectID) {
        guard !node.isStopping, let settings = node.state.project(project)?.settings.botProgram
        else { return }
        let (program, known) = (node.state.program(of: project), progress[project] ?? Progress())
        let seenSince = node.logTime.adding(milliseconds: -settings.heartbeatMilliseconds)
        let isDue = program.lastSeenAt ?? seenSince <= seenSince
        guard isDue || known.taken > max(known.confirmed, program.takenThrough) else { return }
        guard !known.isReporting else {
            unreported.insert(project)
            return keepTicking()
        }
        progress[project, default: Progress()].isReporting = true
        submit(currentReport(project), of: project) { [self] _ in
            // The program's next call reports again if this one was lost.
            progress[project]?.isReporting = false
        }
    }

    /// Completes with the response for a call whose report was not applied, or with nil.
    private func submit(
        _ report: PollReport, of project: ProjectID, completion: @escaping (HTTPResponse?) -> Void
    ) {
        node.submit(.program(.polled(project, report))) { completion(.programFailure(of: $0)) }
    }
}

extension HTTPResponse {
    fileprivate static var noUpdates: HTTPResponse { .botResult(json: Array("[]".utf8)) }

    // Libraries recognise Telegram's conflicts by these texts.
    fileprivate static var otherPoll: HTTPResponse {
        .botError(
            409,
            "Conflict: terminated by other getUpdates request; make sure that only one bot "
                + "instance is running")
    }
    fileprivate static var webhookWasSet: HTTPResponse {
        .botError(409, "Conflict: terminated by setWebhook request")
    }
    fileprivate static var webhookIsActive: HTTPResponse {
        .botError(
            409,
            "Conflict: can't use getUpdates method while webhook is active; use deleteWebhook to "
                + "delete the webhook first")
    }

    /// The cluster could not commit or confirm a program's call in time.
    static var clusterUnavailable: HTTPResponse {
        .botUnavailable("the cluster has no quorum or is busy")
    }

    /// The error for a `ProgramCommand` that was not carried out; nil if it was.
    static func programFailure(of answer: Answer) -> HTTPResponse? {
        switch answer {
        case .applied(_, .refused(.wrongState)): .webhookIsActive
        case .applied(_, .refused): .programIsOff
        case .applied: nil
        case .refused, .unknown, .readable: .clusterUnavailable
        }
    }
}
