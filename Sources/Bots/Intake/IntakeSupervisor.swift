import Jobs
import Routing

/// Runs a poller for each polled project and a sync for each pending change, on the leader. Loop's
/// thread only.
package final class IntakeSupervisor: Job {
    private unowned let node: any BotContext
    private var pollers: [ProjectID: UpdatePoller] = [:]
    private var syncs: [ProjectID: WebhookSync] = [:]

    init(node: any BotContext) { self.node = node }

    package var subscriptions: Set<EventKind> { [.project] }

    package func applied(_ event: Event) {
        if case .projectChanged(let id) = event { projectChanged(id) }
    }

    package func leadershipChanged() {
        guard node.officeEpoch != nil else { return }
        (pollers, syncs) = ([:], syncs.filter { $0.value.index == nil })
        for project in node.state.projects { projectChanged(project.id) }
    }

    /// Starts and stops the project's work to match its state.
    private func projectChanged(_ id: ProjectID) {
        guard node.state.level.has(.replicatedWebhookSync) else { return }
        guard let epoch = node.officeEpoch, let project = node.state.project(id) else {
            (pollers[id], syncs[id]) = (nil, nil)
            return
        }
        if !project.isPolled || project.settings.sealedToken.isEmpty {
            pollers[id] = nil
        } else if pollers[id]?.sealedToken != project.settings.sealedToken
            || pollers[id]?.kinds != node.state.updateKinds(of: id)
        {
            pollers[id] = UpdatePoller(project, node: node, epoch: epoch)
        }
        guard syncs[id]?.index != project.intake.pendingSync else { return }
        syncs[id] = project.intake.pendingSync.map { _ in WebhookSync(project, node: node) }
        if syncs[id] == nil { pollers[id]?.webhookMayBeGone() }
    }

    /// Has the bot's webhook checked and repaired. At feature level 3 the request is replicated and
    /// the leader does the work. Below it, this node does, for as long as it runs.
    package func requestSync(_ id: ProjectID) {
        if !node.state.level.has(.replicatedWebhookSync) { return syncLocally(id) }
        node.submit(.reportIntake(id, .outOfSync)) { [weak self] answer in
            if case .applied = answer { return }
            self?.syncLocally(id)
        }
    }

    private func syncLocally(_ id: ProjectID) {
        guard let project = node.state.project(id), !project.settings.sealedToken.isEmpty,
            project.intake.pendingSync == nil
        else { return }
        syncs[id] = WebhookSync(project, node: node)
    }
}
