import Base
import Jobs
import Replica
import Routing
import Transport
import Wire

/// Finds out why the updates of a connection test cannot arrive. On the leader, it also ends each
/// test that has such an obstacle or whose step has timed out. Loop's thread only.
package final class BotTestWatch: Job {
    private enum Limits {
        static let look: Duration = .seconds(2)
        /// How long an obstacle that can pass is tolerated. A webhook failover takes less.
        static let graceMilliseconds: Int64 = 30_000
        /// A delivery error is current for this long, Telegram's longest pause between retries.
        static let errorMilliseconds: Int64 = 120_000
    }

    private enum Obstacle {
        case certain(BotTest.Failure)
        /// The cluster or Telegram may soon remove it.
        case temporary(BotTest.Failure)
        /// It only explains a timeout.
        case possible(BotTest.Failure)
    }

    private unowned let node: any BotContext
    private var asking: Set<ProjectID> = []
    /// Since when a test has had a temporary obstacle, by the test's ID.
    private var obstructedSince: [Int64: LogTime] = [:]

    init(node: any BotContext) { self.node = node }

    package func start() { node.every(Limits.look) { [unowned self] in look() } }

    /// The first step of a test. Completes within `BotInquiries.Limits.patience`.
    package func checkConnection(
        of project: ProjectID, completion: @escaping (BotTest.StepResult) -> Void
    ) {
        let started = node.loop.now
        findObstacle(of: project, isFirstLook: true) { [loop = node.loop] obstacle in
            var failure: BotTest.Failure?
            if case .certain(let found) = obstacle { failure = found }
            completion(.init(milliseconds: (loop.now - started) / 1_000_000, failure: failure))
        }
    }

    private func look() {
        guard node.officeEpoch != nil else { return obstructedSince.removeAll() }
        let running = node.state.projectsWithRunningBotTest
        let ids = Set(running.compactMap { node.state.botTest(of: $0)?.id })
        obstructedSince = obstructedSince.filter { ids.contains($0.key) }
        for project in running where !asking.contains(project) {
            guard let test = node.state.botTest(of: project) else { continue }
            guard test.step?.awaitsUpdate == true else {
                judge(test, of: project, nil)
                continue
            }
            asking.insert(project)
            findObstacle(of: project, isFirstLook: false) { [weak self] obstacle in
                self?.asking.remove(project)
                self?.judge(test, of: project, obstacle)
            }
        }
    }

    private func judge(_ test: BotTest, of project: ProjectID, _ obstacle: Obstacle?) {
        guard !node.isStopping, let step = test.step, var deadline = test.deadline else { return }
        let now = node.logTime
        let since = obstructedSince.removeValue(forKey: test.id) ?? now
        let failure: BotTest.Failure
        switch obstacle {
        case .certain(let found): (failure, deadline) = (found, now)
        case .temporary(let found):
            obstructedSince[test.id] = since
            failure = found
            deadline = min(deadline, since.adding(milliseconds: Limits.graceMilliseconds))
        case .possible(let found): failure = found
        case nil:
            failure = .init(
                step == .start ? .notOpened : step == .press ? .notPressed : .interrupted)
        }
        guard now >= deadline else { return }
        let result = test.result(at: now, failure: failure)
        node.submit(.botTest(.report(project, test: test.id, step, result))) { _ in
            // If it is not committed, a later look reports again.
        }
    }

    private func findObstacle(
        of id: ProjectID, isFirstLook: Bool, completion: @escaping (Obstacle?) -> Void
    ) {
        guard let token = node.secrets.botToken(of: node.state.project(id)) else {
            return completion(.certain(.init(.tokenRejected)))
        }
        let needed = node.state.neededUpdateKinds(of: id)
        node.bots.inquiries.ask(about: id, token: token, needed: needed) { [self] answers in
            guard let project = node.state.project(id) else { return completion(nil) }
            switch (answers.bot, answers.webhook) {
            case (.refused(let reason), _), (_, .refused(let reason)):
                completion(.certain(.init(.tokenRejected, reason)))
            case (.silent(let reason), _), (_, .silent(let reason)):
                let failure = BotTest.Failure(
                    answers.isRateLimited ? .rateLimited : .unreachable, reason)
                completion(isFirstLook ? .certain(failure) : .temporary(failure))
            case (.noToken, _), (_, .noToken): completion(.certain(.init(.tokenRejected)))
            case (.told(let name), .told(let webhook)):
                guard name.string.lowercased() == project.settings.botUsername.string.lowercased()
                else { return completion(.certain(.init(.otherBot))) }
                completion(obstacle(of: project, webhook, isFirstLook: isFirstLook))
            }
        }
    }

    /// No failure includes the webhook's URL, which can contain another program's secret.
    private func obstacle(
        of project: Project, _ webhook: CheckupEvidence.Webhook, isFirstLook: Bool
    ) -> Obstacle? {
        let isChanging = project.intake.pendingSync != nil && project.intake.syncFailure == nil
        func found(_ failure: BotTest.Failure, isCertain: Bool = true) -> Obstacle {
            isCertain && !isChanging ? .certain(failure) : .temporary(failure)
        }
        var owner = node.frontDoor.owner(of: webhook.url, project: project.id)
        // A proxy may forward any URL that a manager has registered here.
        if owner == .otherProgram, webhook.url == node.state.webhookPoint(of: project.id)?.url {
            owner = .unknown
        }
        if owner == .otherProgram || (owner == .unknown && project.isPolled) {
            return found(.init(.otherWebhook))
        }
        // Polling would let the test pass, although the project's webhook is broken.
        if let fallback = project.intake.fallback, fallback.isPolling {
            return found(.init(.webhookFailing, fallback.reason))
        }
        if project.isPolled {
            return project.intake.pollFailure.map {
                found(.init(.init($0.cause), $0.reason), isCertain: $0.cause == .otherPoller)
            }
        }
        if owner == .nobody {
            // Telegram removes the old webhook before it sets the new one, as in a failover.
            let reason = project.intake.syncFailure?.reason ?? ""
            return found(.init(.noWebhook, reason), isCertain: isFirstLook)
        }
        let needed: [Text] = ["message", "callback_query"]
        if let kind = needed.first(where: { webhook.missingUpdates.contains($0) }) {
            return found(.init(.missingUpdates, kind))
        }
        if let error = webhook.lastError, webhook.pending > 0,
            node.clusterTime < error.at.adding(milliseconds: Limits.errorMilliseconds)
        {
            return .temporary(.init(.webhookFailing, error.reason))
        }
        // An unknown host is this cluster's load balancer, or another cluster.
        return owner == .unknown ? .possible(.init(.otherWebhook)) : nil
    }
}

extension BotTest.Cause {
    init(_ cause: IntakeFailure.Cause) {
        switch cause {
        case .unavailable: self = .unreachable
        case .unauthorized: self = .tokenRejected
        case .rateLimited: self = .rateLimited
        case .otherPoller: self = .otherPoller
        case .webhookActive: self = .otherWebhook
        case .rejected: self = .refused
        case .noURL: self = .noWebhook
        }
    }
}
