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
        (pollers, syncs) = ([:], [:])
        for project in node.state.projects { projectChanged(project.id) }
    }

    /// Starts and stops the project's work to match its state.
    private func projectChanged(_ id: ProjectID) {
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
        syncs[id] = project.intake.pendingSync.map { WebhookSync(of: id, index: $0, node: node) }
        if syncs[id] == nil { pollers[id]?.webhookMayBeGone() }
    }

    /// Has the leader check and repair the bot's webhook.
    package func requestSync(_ id: ProjectID) {
        node.submitUntilApplied(.reportIntake(id, .outOfSync)) {}
    }
}
