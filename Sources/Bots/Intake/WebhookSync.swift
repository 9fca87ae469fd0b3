import Base
import Raft
import Routing
import Telegram
import Transport
import Wire

/// Brings a bot's webhook in line with its project's settings, and retries until that succeeds.
/// It changes only a webhook that the cluster serves. Loop's thread only.
///
/// Every attempt starts with getWebhookInfo, so that it never overwrites a newer registration.
final class WebhookSync {
    /// The `pendingSync` that this serves.
    let index: UInt64
    private unowned let node: any BotContext
    private let id: ProjectID
    private let epoch: UInt64?
    private var failures = 0

    /// Works until it succeeds, is released or the leadership ends.
    init(of id: ProjectID, index: UInt64, node: any BotContext) {
        (self.node, self.id, self.index) = (node, id, index)
        epoch = node.officeEpoch
        _ = node.loop.schedule(after: .zero) { [weak self] in self?.attempt() }
    }

    /// The project, while this node is responsible for the sync.
    private var project: Project? {
        guard !node.isStopping, node.officeEpoch == epoch else { return nil }
        return node.state.project(id)
    }

    private func attempt() {
        guard let project else { return }
        node.webhooks.askWebhookInfo(project) { [weak self] result in
            switch result {
            case .failure(let failure): self?.failed(failure)
            case .success(let info): self?.act(on: info.url)
            }
        }
    }

    private func act(on url: Text) {
        guard let project else { return }
        let owner = node.frontDoor.owner(of: url, project: id)
        guard project.lifecycle == .active, project.intake.fallback?.retryAt == nil else {
            return owner == .cluster ? disconnect(from: url) : succeeded()
        }
        switch (project.settings.intake, owner) {
        case (.polling, .cluster): node.webhooks.remove(project, completion: finish)
        case (.polling, _): succeeded()
        case (.webhook, .cluster): register(at: url)
        case (.webhook, .otherProgram)
        where project.intake.oldSecrets.isEmpty || !node.state.hasReceivedUpdates(id):
            succeeded()
        case (.webhook, .unknown), (.webhook, .otherProgram):
            // A proxy may forward any URL to this cluster, so the old secret must stay valid.
            let shown = url.string.withoutURLSecrets
            failed(BotCallFailure(.noURL, Text("\(shown) is not known as a URL of this cluster")))
        case (.webhook, .nobody):
            if let url = lastURL(of: project) { return register(at: url) }
            guard project.isPolled else { return succeeded() }
            failed(BotCallFailure(.noURL, "no webhook URL is known, so polling continues"))
        }
    }

    /// Where the cluster received the bot's updates before the webhook disappeared. A webhook that
    /// was set with a direct call to Telegram has no record, and gets this node's public URL.
    private func lastURL(of project: Project) -> Text? {
        if let url = node.state.webhookPoint(of: id)?.url {
            return node.frontDoor.owner(of: url, project: id) == .cluster ? url : nil
        }
        guard project.intake.keepsPolling || node.state.hasReceivedUpdates(id) else { return nil }
        return node.configuration.publicListener.url.map { Text($0 + FrontDoorView.path(of: id)) }
    }

    /// Records the URL first: a refused call removes the webhook, and the next attempt needs it.
    private func register(at known: Text) {
        let view = node.frontDoor.view
        var point = WebhookPoint(
            url: known, node: view.owners(of: known, project: id).first?.rawValue, gone: nil,
            by: nil, isConfirmed: true)
        if case .move(let from, let to, let url) = view.verdict(id, at: known, point: nil) {
            (point.url, point.node, point.gone) = (url, to.rawValue, from.rawValue)
        }
        record(point) { [weak self, url = point.url] in
            guard let self, let project else { return }
            node.webhooks.register(project, at: url, completion: finish)
        }
    }

    /// Removes the webhook of a project that is archived or falls back to polling. Records the URL
    /// first, for when it is registered again.
    private func disconnect(from url: Text) {
        let owner = node.frontDoor.view.owners(of: url, project: id).first
        let point = WebhookPoint(
            url: url, node: owner?.rawValue, gone: nil, by: nil, isConfirmed: true)
        record(point) { [weak self] in
            guard let self, let project else { return }
            node.webhooks.remove(project, completion: finish)
        }
    }

    private func record(_ point: WebhookPoint, then call: @escaping () -> Void) {
        guard node.state.webhookPoint(of: id)?.url != point.url else { return call() }
        node.submit(.pointWebhook(id, point)) { [weak self] answer in
            if case .applied(_, .done) = answer { call() } else { self?.retry(after: .seconds(1)) }
        }
    }

    private var finish: WebhookRegistrar.Completion {
        { [weak self] result in
            switch result {
            case .failure(let failure): self?.failed(failure)
            case .success: self?.succeeded()
            }
        }
    }

    private func succeeded() {
        node.submit(.reportIntake(id, .synced(index))) { [weak self] answer in
            if case .applied = answer { return }
            self?.retry(after: .seconds(1))
        }
    }

    private func failed(_ error: BotCallFailure) {
        failures += 1
        retry(after: error.pause(after: failures))
        // Telegram accepts one setWebhook per second, so one such refusal is routine.
        guard let project, failures > 1 || error.retryAfter != 1,
            project.intake.syncFailure?.cause != error.failure.cause
        else { return }
        node.log.warning(
            "failed to check or re-register the telegram webhook",
            ["project": .count(id.rawValue), "reason": .text(error.failure.reason.string)])
        node.submit(.reportIntake(id, .syncFailed(index, error.failure))) { _ in
            // If it is not committed, the next failure reports again.
        }
    }

    private func retry(after delay: Duration) {
        _ = node.loop.schedule(after: delay) { [weak self] in self?.attempt() }
    }
}
