import Base
import Deliveries
import HTTP
import Jobs
import Replica
import Routing
import Wire

/// The webhooks of bot programs: each project is an endpoint, and each queue of its backlog an
/// ordering key. Backoffs are not replicated, so a new leader retries at once.
final class ProgramDestination: ImmediateDestination {
    /// The backoff of the update at the head of a queue.
    private struct Backoff {
        let id: Int64
        let webhook: ProgramWebhook?
        var retry = RetryState()
        /// Why the last attempt failed, if its response had a `Retry-After`.
        var postponedBy: Text?
    }

    /// The pauses stay short, because customers wait for a program that has just restarted.
    private static let retryPolicy = RetryPolicy(
        pausesMilliseconds: [500, 1_000, 1_000, 2_000, 2_000, 5_000, 5_000, 10_000],
        expiryMilliseconds: ProgramBacklog.Limits.milliseconds)
    /// The longest `Retry-After`, as at Telegram.
    private static let maxPauseSeconds: UInt32 = 3_600
    /// How often an update that waits for its `Retry-After` is recorded as still failing.
    private static let reminderInterval: Duration = .seconds(2)
    /// The largest response whose method is carried out.
    private static let maxResponseBytes = 10 << 20
    /// The outdated backoffs that may accumulate before they are removed.
    private static let maxOutdatedBackoffs = 1_000

    let traits: DestinationTraits
    private unowned let node: any JobContext
    private let delegate: any NodeDelegate
    private var backoffs: [DeliveryKey: Backoff] = [:]
    /// The `Retry-After` of the failed attempts that are not counted yet.
    private var pauses: [DeliveryKey: UInt32] = [:]
    private var isReminding = false
    private var backoffsToKeep = ProgramDestination.maxOutdatedBackoffs

    init(node: any JobContext, delegate: any NodeDelegate) {
        (self.node, self.delegate) = (node, delegate)
        var traits = DestinationTraits(
            label: "program", failureMessage: "bot program webhook delivery failed",
            events: [.program], concurrency: ProgramWebhook.connectionRange.upperBound,
            timeout: .milliseconds(Program.workMilliseconds))
        traits.optionalBodyBytes = Self.maxResponseBytes
        traits.keepsConnections = true
        self.traits = traits
    }

    var pendingKeys: [DeliveryKey] {
        node.state.programProjects.flatMap { id in
            node.state.program(of: id).backlog.queues.map {
                DeliveryKey(endpoint: id.rawValue, ordering: $0)
            }
        }
    }

    func keys(affectedBy event: Event) -> [DeliveryKey] {
        guard case .programChanged(let id, let lane?) = event,
            node.state.program(of: id).webhook != nil
        else { return [] }
        return [DeliveryKey(endpoint: id.rawValue, ordering: lane)]
    }

    func next(for key: DeliveryKey, after sequence: Int64) -> Int64? {
        let program = program(key)
        guard program.webhook != nil, node.state.hasProgram(ProjectID(key.endpoint)) else {
            return nil
        }
        return program.backlog.next(in: key.ordering, after: sequence)?.id
    }

    func retryState(of key: DeliveryKey) -> RetryState { backoff(key)?.retry ?? RetryState() }

    func concurrency(of endpoint: Int64) -> Int? {
        node.state.program(of: ProjectID(endpoint)).webhook.map { Int($0.maxConnections) }
    }

    func isWanted(_ key: DeliveryKey, sequence: Int64) -> Bool {
        next(for: key, after: sequence - 1) == sequence
    }

    func request(for key: DeliveryKey, sequence: Int64) throws(RequestFailure) -> OutgoingRequest {
        let program = program(key)
        guard let webhook = program.webhook, let queued = program.backlog[sequence] else {
            preconditionFailure("the queue builds only requests of pending deliveries")
        }
        guard let address = ProgramAddress(webhook, node.secrets), let url = address.destination
        else { throw RequestFailure("this cluster cannot decrypt the URL; call setWebhook again") }
        var request = OutgoingRequest(.post, url.service, target: url.target, body: queued.json)
        request.http.headers.append("Content-Type", "application/json")
        if let credentials = address.credentials, !credentials.isEmpty {
            let encoded = Base64.encode(Array(credentials.utf8))
            request.http.headers.append("Authorization", Array("Basic ".utf8) + encoded)
        }
        if !address.secret.isEmpty {
            request.http.headers.append("X-Telegram-Bot-Api-Secret-Token", address.secret)
        }
        return request
    }

    func interpret(_ response: HTTPResponse, for key: DeliveryKey, sequence: Int64) -> AttemptResult
    {
        guard (200..<300).contains(response.status) else {
            pauses[key] = response.retryAfterSeconds(at: node.clusterTime)
            return .failed(reason: Text("Wrong response from the webhook: \(response.status)"))
        }
        delegate.runMethod(in: response, of: ProjectID(key.endpoint)) {
            // As at Telegram, the next update does not wait for the method.
        }
        return .delivered
    }

    func commit(_ attempts: [FinishedAttempt], completion: @escaping (Bool) -> Void) {
        let byProject = Dictionary(grouping: attempts, by: \.key.endpoint)
        var (waiting, succeeded) = (byProject.count, true)
        for (endpoint, attempts) in byProject {
            var delivered: [Int64] = []
            var failed: [Int64] = []
            var failure: Text?
            for attempt in attempts {
                let pause = pauses.removeValue(forKey: attempt.key)
                if attempt.report.result == .delivered {
                    delivered.append(attempt.report.sequence)
                } else if isWanted(attempt.key, sequence: attempt.report.sequence) {
                    countFailure(attempt, pauseSeconds: pause)
                    failure = attempt.report.result.reason
                    if program(attempt.key).backlog[attempt.report.sequence]?.isOverdue == false {
                        failed.append(attempt.report.sequence)
                    }
                }
            }
            if !failed.isEmpty {
                node.submit(.program(.failDeliveries(ProjectID(endpoint), failed))) { _ in
                    // If this is lost, the next failure is recorded instead.
                }
            }
            let command = ProgramCommand.finishDeliveries(
                ProjectID(endpoint), delivered: delivered, failure: failure)
            node.submit(.program(command)) { answer in
                if case .applied = answer {} else { succeeded = false }
                waiting -= 1
                if waiting == 0 { completion(succeeded) }
            }
        }
    }

    private func countFailure(_ attempt: FinishedAttempt, pauseSeconds: UInt32?) {
        let (key, id) = (attempt.key, attempt.report.sequence)
        var backoff = Backoff(id: id, webhook: program(key).webhook)
        if let known = self.backoff(key), known.id == id { backoff = known }
        var report = attempt.report
        report.failures = backoff.retry.failures
        _ = backoff.retry.count(report, at: node.logTime, policy: Self.retryPolicy)
        backoff.postponedBy = nil
        if let pauseSeconds {
            let pause = Int64(min(pauseSeconds, Self.maxPauseSeconds)) * 1000
            let end = node.logTime.adding(milliseconds: pause)
            backoff.retry.notBefore = max(end, backoff.retry.notBefore ?? end)
            backoff.postponedBy = report.result.reason
            keepReminding()
        }
        backoffs[key] = backoff
        guard backoffs.count > backoffsToKeep else { return }
        backoffs = backoffs.filter { self.backoff($0.key) != nil }
        backoffsToKeep = backoffs.count + Self.maxOutdatedBackoffs
    }

    private func keepReminding() {
        guard !isReminding else { return }
        isReminding = true
        node.after(Self.reminderInterval) { [weak self] in
            self?.isReminding = false
            self?.remindOfPostponed()
        }
    }

    /// Only a repeated failure brings a person, and a customer must not wait for that through a
    /// long `Retry-After`. So the pause counts as a failure that lasts.
    private func remindOfPostponed() {
        guard node.officeEpoch != nil else { return }
        let time = node.logTime
        let postponed = backoffs.filter {
            $1.postponedBy != nil && $1.retry.notBefore ?? time > time && backoff($0) != nil
        }
        for (endpoint, each) in Dictionary(grouping: postponed, by: \.key.endpoint) {
            let project = ProjectID(endpoint)
            // The next reminder makes up for a lost one.
            let backlog = node.state.program(of: project).backlog
            let ids = each.map(\.value.id).filter { backlog[$0]?.isOverdue == false }
            if !ids.isEmpty { node.submit(.program(.failDeliveries(project, ids))) { _ in } }
            let failure = each.first?.value.postponedBy
            node.submit(.program(.finishDeliveries(project, delivered: [], failure: failure))) {
                _ in
            }
        }
        if !postponed.isEmpty { keepReminding() }
    }

    /// A backoff ends when its update leaves the backlog or the webhook changes.
    private func backoff(_ key: DeliveryKey) -> Backoff? {
        guard let backoff = backoffs[key] else { return nil }
        let program = program(key)
        return program.backlog[backoff.id]?.isLapsed == false && program.webhook == backoff.webhook
            ? backoff : nil
    }

    private func program(_ key: DeliveryKey) -> Program {
        node.state.program(of: ProjectID(key.endpoint))
    }
}
