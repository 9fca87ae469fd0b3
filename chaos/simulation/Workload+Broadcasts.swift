import Raft
import Replica
import Routing
import Wire

/// Broadcasts, their members and their recipients. Each step starts from any node's possibly stale
/// view, as the job of a deposed leader would, so batches are repeated and overlap.
extension Workload {
    /// One step.
    func actForBroadcasts(_ project: ProjectID) throws {
        guard let view else { return }
        let (node, state) = (view.node, view.state)
        let all = state.broadcasts(of: project)
        let open = all.filter { !$0.state.hasEnded }
        guard !open.isEmpty else { return try draftBroadcast(in: project) }
        let broadcast = cluster.chance.pick(open)
        let (id, by) = (broadcast.id, agents[0])
        switch cluster.chance.number(0...199) {
        case 0..<80: try submit(.broadcast(progress(of: broadcast, in: state, at: node)))
        // Only a leader's view can send.
        case 80..<166: for _ in 0..<quorum { try send() }
        case 166..<170:
            let limited = state.pendingMessages(of: id).prefix(2).map(\.id)
            try submit(.broadcast(.giveUp(id, limited)))
        case 170..<173: try unsubscribe(from: project, state)
        case 173..<177:
            try submit(actingOnCustomers(of: project, state))
        case 170..<184: try pressButton(of: cluster.chance.pick(all))
        case 184..<188: try submit(.broadcast(.trial(id, by: by, to: user)))
        case 188..<193: try submit(.broadcast(.pause(id, by: by)))
        case 193: try submit(.broadcast(.halt(id, .walletBlocked)))
        case 193..<195: try submit(.broadcast(.halt(id, .botUnavailable)))
        case 195..<197: if open.count < 2 { try draftBroadcast(in: project) }
        case 197..<199: try submit(.broadcast(.remove(cluster.chance.pick(all).id, by: by)))
        default: try submit(.broadcast(.cancel(id, by: by)))
        }
    }

    private func draftBroadcast(in project: ProjectID) throws {
        var content = BroadcastContent(name: "sale", segment: SegmentID(1), text: "Hi {customer}")
        content.buttons = [Menu.Button("Tell me more")]
        if nextMessageID.isMultiple(of: 2) {
            (content.segment, content.filter) = (BroadcastContent.noSegment, CustomerFilter())
            content.text = content.text.with(entities: [[TextEntity(.bold, 3, 10)]])
        }
        try evict(project)
        // Storms are short, so most drafts go on to their first batch at once.
        try submit(.broadcast(.save(nil, in: project, by: agents[0], content))) { [self] answer in
            guard case .applied(_, .done(let id)) = answer, cluster.chance.happens(permille: 800)
            else { return }
            hurry(BroadcastID(id), steps: 3)
        }
    }

    private func hurry(_ id: BroadcastID, steps: Int) {
        guard steps > 0, let view, let broadcast = view.state.broadcast(id) else {
            return
        }
        let command = progress(of: broadcast, in: view.state, at: view.node)
        try? submit(.broadcast(command)) { [self] _ in hurry(id, steps: steps - 1) }
    }

    /// What brings a broadcast nearer to its end. Its segment has every customer.
    private func progress(of broadcast: Broadcast, in state: RoutingState, at node: NodeID)
        -> BroadcastCommand
    {
        let (id, next) = (broadcast.id, broadcast.progress.next)
        switch broadcast.state {
        case .draft: return .start(id, by: agents[0])
        case .scheduled: return .begin(id, recipients: Self.users.upperBound)
        case .paused: return .resume(id, by: agents[0])
        case .sending, .cancelled, .done:
            let rest = Self.users.drop { $0 < next.rawValue }
            let batch = rest.prefix(Int(cluster.chance.number(1...16))).map { TelegramID($0) }
            guard !batch.isEmpty else { return .finish(id) }
            let ids = state.evictedRecipients(batch, of: broadcast.project)
            let rows = cluster.rows(of: node).evicted(ids).filter(state.isCurrent).map {
                ($0.id, $0)
            }
            return state.borrowing(Dictionary(uniqueKeysWithValues: rows))
                .queueCommand(for: broadcast, to: batch)
        }
    }

    /// A customer answers with a button or a reply, unsubscribes or subscribes again.
    private func pressButton(of broadcast: Broadcast) throws {
        let (id, messageID) = (broadcast.id.rawValue, nextMessageID)
        let press = cluster.chance.pick([
            ButtonPress(.broadcast, [id, 0]), ButtonPress(.subscription, [id, 1, 0]),
            ButtonPress(.subscription, [id, 0, 0]),
        ])
        var update = newUpdate(broadcast.project, .callback(user: user, data: press.data))
        if press.feature == .subscription, update.updateID % 3 == 0,
            case .callback(let user, _) = update.content
        {
            update.content = .message(
                InboundMessage(
                    user: user, name: "Customer", messageID: messageID, text: "Yes"))
            update.repliedButton = press.data
        }
        if case .callback = update.content {
            update.presser = .customer(name: "Presser", username: "", language: "de")
        }
        try receive(update)
    }

    /// What Telegram answers to a broadcast's message, if it does not accept it.
    func mishap(ofBroadcast message: OutboxMessage) -> DeliveryResult? {
        guard message.origin != nil, cluster.chance.happens(permille: 300) else { return nil }
        let refusal: Text = nextMessageID.isMultiple(of: 2) ? "400" : WalletRule.failure
        return cluster.chance.pick([
            .retry(notBefore: message.at, reason: "429"),
            .retry(notBefore: message.at, reason: "-"),
            .uncertain(reason: "timeout"), .failed(reason: refusal, unreachable: nil),
            .failed(reason: "403", unreachable: .blockedBot),
        ])
    }
}
