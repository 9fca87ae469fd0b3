import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Telegram
import Wire

/// Connects a bot's `IntakeMachine` to the leader: gathers what it observes, and carries out its
/// actions. A recorded fallback makes `IntakeSupervisor` poll and change the webhook. Loop's thread
/// only.
struct IntakeRepair {
    /// A delivery error is current for this long. It exceeds Telegram's pause between retries.
    private static let errorMilliseconds: Int64 = 180_000

    let node: any BotContext
    /// The project as it was when Telegram was asked for `info`.
    let project: Project
    let info: WebhookInfo

    /// False if the cluster has since changed the webhook or the way in which updates arrive.
    var isCurrent: Bool {
        guard let now = node.read({ $0.project(project.id) }) else { return false }
        return now.intake.pendingSync == project.intake.pendingSync
            && now.intake.fallback == project.intake.fallback && now.isPolled == project.isPolled
    }

    var observation: IntakeMachine.Observation {
        let id = project.id
        var seen = IntakeMachine.Observation(
            now: node.logTime, url: info.url,
            owner: node.frontDoor.owner(of: info.url, project: id), pending: info.pendingUpdates)
        (seen.error, seen.hasCertificate) = (recentError, info.hasCertificate)
        if let point = node.read({ $0.webhookPoint(of: id) }) {
            (seen.recordedURL, seen.isMoving) = (point.url, point.isBegun)
            if point.isConfirmed { seen.recordedAt = point.at }
        }
        seen.lastUpdate = node.read { $0.lastUpdateTime(of: id) }
        seen.received = node.read { $0.seenUpdateCount(of: id) }
        let view = node.frontDoor.view
        let owners = view.owners(of: info.url, project: id)
        if owners.count == 1 {
            seen.node = owners[0]
            seen.alternatives = view.candidates(replacing: info.url).map(\.node)
        }
        (seen.isPolled, seen.fallback) = (project.isPolled, project.intake.fallback)
        seen.isSyncing = project.intake.pendingSync != nil
        seen.syncFailure = project.intake.syncFailure?.reason
        let hasLevel = node.read { $0.level.has(.webhookFallback) }
        let secret = node.secrets.open(project.settings.sealedSecret, for: .webhookSecret)
        seen.mayFallBack = hasLevel && secret != nil
        let refusals = node.frontDoor.refusals
        seen.leaderRefuses = !node.acceptsChanges || refusals.refuses(node.configuration.node)
        seen.peerRefuses = node.peers.reachable.contains { refusals.refuses($0) }
        return seen
    }

    private var recentError: Text? {
        guard let date = info.lastErrorDate,
            node.clusterTime < LogTime(telegram: date).adding(milliseconds: Self.errorMilliseconds)
        else { return nil }
        let token = node.secrets.botToken(of: project)
        return BotToken.redacted(info.lastErrorMessage ?? "", knowing: token)
    }

    func perform(_ action: IntakeMachine.Action) {
        switch action {
        case .move(let from, let failed):
            node.frontDoor.move(project.id, from: from, failed: failed)
        case .endFallback: record(nil)
        case .record(let fallback):
            guard fallback.retryAt != nil, info.hasCertificate else { return record(fallback) }
            // A webhook whose certificate the cluster cannot upload would be gone for good.
            node.webhookCertificates.supply(for: info.url, of: project.id, isRequested: false) {
                if case .success = $0 { record(fallback) }
            }
        }
    }

    private func record(_ fallback: WebhookFallback?) {
        guard node.officeEpoch != nil, isCurrent else { return }
        node.submit(.reportIntake(project.id, .fallback(fallback))) { answer in
            // If it is not committed, the next observation has the same result.
            guard case .applied = answer else { return }
            let id = project.id.rawValue
            guard let fallback else {
                return node.log.info("telegram webhook fallback ended", ["project": .count(id)])
            }
            guard fallback.retryAt != nil else { return }
            node.log.warning(
                "telegram webhook fails, so the bot is polled",
                ["project": .count(id), "reason": .text(fallback.reason.string)])
        }
    }
}
