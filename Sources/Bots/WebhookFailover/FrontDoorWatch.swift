import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Telegram
import Transport
import Wire

/// Keeps the way in open where no balancer does: when the node at which a project's webhook is
/// registered is gone for `gonePatience`, the leader registers a living node's public URL instead.
/// What waits at Telegram stays there and comes to the new one. Loop's thread only.
///
/// Every node watches its links, so that a new leader knows since when its predecessor is gone; the
/// leader alone acts. Telegram is asked about a project once for each node that goes, and again
/// after a failure, with pauses that double. A move that was begun is brought to an end, whoever
/// leads by then and though the node is back: Telegram may have taken the old webhook away.
///
/// A node that refuses updates for as long counts as gone too, if another node accepts them. So
/// does a node that a bot's `IntakeMachine` finds Telegram cannot reach, but only for that bot.
///
/// A draining node counts as gone and moves its own webhooks.
package final class FrontDoorWatch: Job {
    /// Bounds of the watch.
    enum Limits {
        /// How often it looks which nodes are there.
        static let look: Duration = .milliseconds(500)
        /// A node without a link for this long is gone, in nanoseconds.
        static let gonePatience: Int64 = 10_000_000_000
        /// Projects that Telegram is asked about at a time.
        static let atATime = 4
        /// Pauses after failures, in nanoseconds.
        static let minPause: Int64 = 2_000_000_000
        static let maxPause: Int64 = 60_000_000_000
        /// A node tells its own URL at most this often, in nanoseconds.
        static let tellAgain: Int64 = 5_000_000_000
    }

    /// What went wrong with a project lately.
    private struct Trouble {
        var failures = 0
        var notBefore: Int64 = 0
        var reason = ""
    }

    private unowned let node: any BotContext
    /// Since when nodes have no link to this one, by the loop's clock.
    private var awaySince: [NodeID: Int64] = [:]
    let refusals: RefusalWatch
    private var office: UInt64?
    /// The nodes that were gone at the last look.
    private var gone: Set<NodeID> = []
    /// Projects still to be looked at.
    private var due: [ProjectID] = []
    private var underWay: Set<ProjectID> = []
    private var troubles: [ProjectID: Trouble] = [:]
    private var toldAt: Int64?
    /// Whether a link to a peer has closed since the leader's last look.
    package var hasPeerLeft = false
    /// The recorded webhooks at a gone or draining node that were already examined.
    private var examinedPoints: [ProjectID: WebhookPoint] = [:]

    /// The webhooks that are to leave a node, with all the nodes that Telegram could not reach.
    private var leaving: [ProjectID: (node: NodeID, failed: Set<NodeID>)] = [:]

    /// Stands for a leader's epoch while the node drains, whether or not it leads.
    private static let drainingMandate = UInt64.max
    /// Why this node may move webhooks; nil if it may not. Work ends when the value changes.
    private var mandate: UInt64? { node.isDraining ? Self.drainingMandate : node.officeEpoch }

    /// A watch of this node's cluster.
    init(node: any BotContext) {
        self.node = node
        refusals = RefusalWatch(node: node)
    }

    /// Begins to look.
    package func start() {
        node.every(Limits.look) { [self] in look() }
    }

    /// Who has which public URL, and who is there, as far as this node can tell.
    package var view: FrontDoorView {
        let known = node.state.nodeURLs.map {
            FrontDoorView.Entrance(node: NodeID($0.node), url: $0.url)
        }
        // A removed node keeps its URL, so that its webhooks move, until a member takes it over.
        let members = node.members
        let taken = known.filter { members.contains($0.node) }.map(\.url)
        let entrances = known.filter { members.contains($0.node) || !taken.contains($0.url) }
        let (nodes, accepting) = (entrances.map(\.node), acceptingNodes)
        return FrontDoorView(
            entrances: entrances, gone: goneNodes(nodes).union(nodes.filter(node.drains)),
            living: accepting.isEmpty ? livingNodes : accepting)
    }

    private var livingNodes: [NodeID] {
        (node.isDraining ? [] : [node.configuration.node]) + node.successors
    }

    /// The living nodes that have a public URL and accept updates.
    private var acceptingNodes: [NodeID] {
        let withURL = node.state.nodeURLs.map { NodeID($0.node) }
        return livingNodes.filter { withURL.contains($0) && refusals.since[$0] == nil }
    }

    /// Starts to move the webhooks away from this node, which is draining.
    package func evacuate() { look() }

    /// Whether a draining node still has webhooks to move. With `onlyRecorded`, only those count
    /// that the cluster has recorded at this node or is moving; others get one attempt.
    package func isEvacuating(onlyRecorded: Bool) -> Bool {
        canEvacuate
            && due.contains { isRecordedHere($0) || (!onlyRecorded && troubles[$0] == nil) }
    }

    /// Whether another node could take over. A URL that a successor shares is a load balancer's.
    private var canEvacuate: Bool {
        guard let own = node.configuration.publicListener.url else { return false }
        let successors = node.successors
        let urls = node.state.nodeURLs.filter { successors.contains(NodeID($0.node)) }.map(\.url)
        return !urls.isEmpty && !urls.contains(Text(own))
    }

    private func isRecordedHere(_ id: ProjectID) -> Bool {
        guard let point = node.state.webhookPoint(of: id) else { return false }
        return point.isBegun || point.node == node.configuration.node.rawValue
    }

    /// Whose webhook a URL is.
    package func owner(of url: Text, project: ProjectID) -> WebhookOwner {
        let path = FrontDoorView.path(of: project)
        if url.isEmpty { return .nobody }
        guard url.string.hasSuffix(path) else { return .otherProgram }
        let point = node.state.webhookPoint(of: project)
        let isRecorded = point?.url == url && (point?.by != nil || point?.node != nil)
        let isOwn = url.string == node.configuration.publicListener.baseURL + path
        return isRecorded || isOwn || !view.owners(of: url, project: project).isEmpty
            ? .cluster : .unknown
    }

    private func goneNodes(_ nodes: [NodeID]) -> Set<NodeID> {
        func isLong(_ since: Int64?) -> Bool {
            since.map { node.loop.now - $0 >= Limits.gonePatience } ?? false
        }
        return Set(
            nodes.filter {
                isLong(awaySince[$0]) || (isLong(refusals.since[$0]) && !acceptingNodes.isEmpty)
            })
    }

    private func look() {
        let now = node.loop.now
        for (number, _) in node.state.nodeURLs {
            let each = NodeID(number)
            let isHere = each == node.configuration.node || node.peers.isUp(each)
            awaySince[each] = isHere ? nil : awaySince[each] ?? now
        }
        refusals.look(at: node.state.nodeURLs.map { NodeID($0.node) })
        tellOwnURL(now)
        guard let epoch = mandate else {
            (office, gone, due, troubles) = (nil, [], [], [:])
            return
        }
        if node.isDraining { return lookWhileDraining(now) }
        if office != epoch {
            (office, gone, due, troubles) = (epoch, [], bots.filter(isBegun), [:])
            leaving = [:]
        }
        let goneNow = goneNodes(node.state.nodeURLs.map { NodeID($0.node) })
        if !goneNow.isSubset(of: gone) { (due, troubles) = (bots, [:]) }
        if hasPeerLeft { resumeBegunMoves(epoch) }
        if goneNow.isEmpty { due = due.filter { isBegun($0) || leaving[$0] != nil } }
        gone = goneNow
        // A person may register a webhook at a node that is already gone.
        if !gone.isEmpty { examineNewPoints(at: gone) }
        work(now, epoch)
    }

    /// A node that drained may have left a move unfinished. It can apply the entry that begins the
    /// move before a leader with a slow disk does, so the leader catches up first.
    private func resumeBegunMoves(_ epoch: UInt64) {
        hasPeerLeft = false
        node.confirmRead { [weak self] answer in
            guard let self, mandate == epoch else { return }
            if case .readable = answer {
                due = Set(due + bots.filter(isBegun)).sorted()
            } else {
                hasPeerLeft = true
            }
        }
    }

    private func examineNewPoints(at nodes: Set<NodeID>) {
        for id in bots {
            guard let point = node.state.webhookPoint(of: id), !point.isBegun,
                let owner = point.node, nodes.contains(NodeID(owner))
            else { continue }
            if examinedPoints[id] != point, !due.contains(id) { due.append(id) }
            examinedPoints[id] = point
        }
    }

    private func lookWhileDraining(_ now: Int64) {
        guard canEvacuate else { return }
        if office != Self.drainingMandate {
            (office, troubles) = (Self.drainingMandate, [:])
            due = bots.filter(isRecordedHere) + bots.filter { !isRecordedHere($0) }
        }
        // A peer that has not heard of the drain yet may move a webhook here.
        examineNewPoints(at: [node.configuration.node])
        work(now, Self.drainingMandate)
    }

    /// The projects that have a bot and do not poll it, ascending.
    private var bots: [ProjectID] {
        node.state.projects.filter { !$0.settings.sealedToken.isEmpty && $0.usesWebhook }.map(\.id)
    }

    private func isBegun(_ id: ProjectID) -> Bool {
        node.state.webhookPoint(of: id)?.isBegun ?? false
    }

    /// Puts this node's configured URL where every node finds it, also while this one is gone.
    private func tellOwnURL(_ now: Int64) {
        let own = node.configuration.node.rawValue
        let url = Text(node.configuration.publicListener.url ?? "")
        let known = node.state.nodeURLs.first { $0.node == own }?.url ?? ""
        guard known != url, node.isServing,
            node.role.leader != nil, toldAt.map({ now - $0 >= Limits.tellAgain }) ?? true
        else { return }
        toldAt = now
        node.submit(.tellURL(node: own, url)) { _ in
            // A refusal or a lost answer: a later look tries again.
        }
    }

    // MARK: The leader's work

    /// Moves a webhook away from a node that Telegram cannot reach.
    func move(_ id: ProjectID, from member: NodeID, failed: Set<NodeID>) {
        guard office == node.officeEpoch, !due.contains(id) else { return }
        leaving[id] = (member, failed)
        due.append(id)
    }

    /// The nodes that Telegram could not reach come last, for when no other accepts the webhook.
    private func view(for id: ProjectID) -> FrontDoorView {
        var view = view
        guard let move = leaving[id] else { return view }
        view.gone.insert(move.node)
        let living = view.living
        view.living =
            living.filter { !move.failed.contains($0) } + living.filter { move.failed.contains($0) }
        return view
    }

    private func work(_ now: Int64, _ epoch: UInt64) {
        for id in due {
            guard underWay.count < Limits.atATime else { return }
            guard !underWay.contains(id), troubles[id].map({ $0.notBefore <= now }) ?? true else {
                continue
            }
            examine(id, epoch)
        }
    }

    private func examine(_ id: ProjectID, _ epoch: UInt64) {
        guard let project = node.state.project(id), project.usesWebhook else { return settled(id) }
        underWay.insert(id)
        node.webhooks.askWebhookInfo(project) { [weak self] result in
            guard let self else { return }
            underWay.remove(id)
            guard mandate == epoch else { return }
            switch result {
            case .failure(let error): failed(id, error.failure.reason.string)
            case .success(let info): judge(id, at: info.url)
            }
        }
    }

    /// Does what the verdict says. First the log, then Telegram: only a leader whose word a
    /// majority takes gets to call, and what it was about to do is known to the next one.
    private func judge(_ id: ProjectID, at url: Text) {
        let verdict = view(for: id).verdict(
            id, at: url, point: node.state.webhookPoint(of: id),
            failures: troubles[id]?.failures ?? 0)
        switch verdict {
        case .foreign: end(id, at: url, of: nil)
        case .served(let by): end(id, at: url, of: by)
        case .stranded(let at):
            failed(id, "node \(at) is down and no live node has a public URL to fail over to")
        case .move(let from, let to, let url):
            let point = WebhookPoint(
                url: url, node: to.rawValue, gone: from.rawValue, by: nil, isConfirmed: false)
            putDown(id, point) { [weak self] in self?.register(id, point) }
        }
    }

    /// The webhook is where it should be, or where a person put it. What the cluster began with it
    /// is over, and this is put down: else its absence would one day be taken for a call that
    /// failed half-way. A call whose answer was lost may have done its work after all.
    private func end(_ id: ProjectID, at url: Text, of owner: NodeID?) {
        guard !url.isEmpty, var point = node.state.webhookPoint(of: id), point.isBegun else {
            return settled(id)
        }
        point.isConfirmed = true
        guard point.url != url else {
            return putDown(id, point) { [weak self] in self?.moved(id, point) }
        }
        (point.url, point.node, point.gone) = (url, owner?.rawValue, nil)
        putDown(id, point) { [weak self] in self?.settled(id) }
    }

    private func register(_ id: ProjectID, _ point: WebhookPoint) {
        guard mandate != nil, let project = node.state.project(id) else { return }
        guard !project.isPolled else { return settled(id) }
        underWay.insert(id)
        node.webhooks.register(project, at: point.url) { [weak self] result in
            guard let self else { return }
            underWay.remove(id)
            switch result {
            case .failure(let error): failed(id, error.failure.reason.string)
            case .success:
                var point = point
                point.isConfirmed = true
                putDown(id, point) { [weak self] in self?.moved(id, point) }
            }
        }
    }

    private func putDown(_ id: ProjectID, _ point: WebhookPoint, then: @escaping () -> Void) {
        underWay.insert(id)
        node.submit(.pointWebhook(id, point)) { [weak self] answer in
            guard let self else { return }
            underWay.remove(id)
            if case .applied(_, .done) = answer { return then() }
            failed(id, "the cluster did not commit the webhook URL")
        }
    }

    private func moved(_ id: ProjectID, _ point: WebhookPoint) {
        node.metrics.count(.webhooksMoved)
        node.log.info(
            "telegram webhook failed over to another node",
            [
                "project": .count(id.rawValue), "from": .count(Int64(clamping: point.gone ?? 0)),
                "to": .count(Int64(clamping: point.node ?? 0)), "url": .text(point.url.string),
            ])
        settled(id)
    }

    private func settled(_ id: ProjectID) {
        due.removeAll { $0 == id }
        (troubles[id], leaving[id]) = (nil, nil)
        // A draining node has little time, so it does not wait for the next look.
        guard node.isDraining else { return }
        node.loop.later { [weak self] in
            guard let self, !node.isStopping, canEvacuate else { return }
            work(node.loop.now, Self.drainingMandate)
        }
    }

    /// Tries again after a pause; the log hears of each reason once.
    private func failed(_ id: ProjectID, _ reason: String) {
        var trouble = troubles[id] ?? Trouble()
        let pause = min(Limits.minPause << Int64(min(trouble.failures, 6)), Limits.maxPause)
        trouble.failures += 1
        trouble.notBefore = node.loop.now + pause
        node.metrics.count(.webhookMovesFailed)
        if trouble.reason != reason {
            trouble.reason = reason
            node.log.warning(
                "failed to check or re-register the telegram webhook",
                ["project": .count(id.rawValue), "reason": .text(reason)])
        }
        troubles[id] = trouble
    }
}
