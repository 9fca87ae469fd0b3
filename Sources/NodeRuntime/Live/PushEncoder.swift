import APIModels
import Raft
import Routing
import Wire

/// Turns updates into messages. It checks the viewer's permissions at the time of sending, and
/// encodes each distinct view once for all consoles.
///
/// A cached message needs no invalidation: it is at least as new as the change in its key, and any
/// later change has another key. The batch's index is added afterwards, because busy consoles
/// divide the same changes into different batches.
final class PushEncoder {
    /// The cache is emptied at this size.
    static let maxBytes = 4 << 20
    /// The cache is kept this many nanoseconds between pushes.
    static let lifetime: Int64 = 250_000_000

    /// Everything on which a message's bytes depend.
    private enum View: Hashable {
        case agent(
            AgentID, Presence, phoneUntil: LogTime?, mentions: [String]?,
            lost: [API.LostSessionView]?, LogIndex)
        case project(ProjectID, Permissions, LogIndex)
        case session(SessionID, canClaim: Bool, changedAt: LogIndex)
        case gone(SessionID, LogIndex)
        case erased(SessionID)
        /// `reader` is set for a private note, whose text only the author gets.
        case item(ChangeStream.ItemKey, changedAt: LogIndex, reader: AgentID?)
    }

    private unowned let node: Node
    private var cache: [View: [UInt8]] = [:]
    private var bytes = 0
    private var clearedAt: Int64 = 0

    init(node: Node) { self.node = node }

    /// The message for a console; nil if it gets none.
    func message(_ update: PushBatch.Update, for console: LiveConsole, _ state: RoutingState)
        -> [UInt8]?
    {
        let (viewer, index) = (console.agent, console.batch.index)
        return switch update {
        case .session(let id, let change) where hides(id, from: console, state):
            // One that an agent returned to the bot has left the console's lists.
            change.hasLeft && state.session(id)?.isBotOnly == false
                ? cached(.gone(id, index)) { LiveMessage.gone(id, index: index) } : nil
        case .item(let key, _) where hides(key.session, from: console, state): nil
        case .agent(let id, let changedAt): agent(id, for: viewer, changedAt: changedAt, state)
        case .project(let id): project(id, for: viewer, index: index, state)
        case .session(let id, let change): session(id, change, for: viewer, index: index, state)
        case .erased(let id): erased(id, for: viewer, state)
        case .item(let key, let source): item(key, source, for: viewer, index: index, state)
        case .watching(let showsAll): LiveMessage.watching(showsAll: showsAll)
        }
    }

    /// Whether a session is the bot's, needs no agent, and the console has not asked for it.
    private func hides(_ id: SessionID, from console: LiveConsole, _ state: RoutingState) -> Bool {
        state.isOfBot(id) && !console.filter.sendsBotSession(id)
            && !state.hasUndeliveredReplies(id)
    }

    private func agent(
        _ id: AgentID, for viewer: AgentID, changedAt: LogIndex, _ state: RoutingState
    ) -> [UInt8]? {
        let presence = state.presence(of: id, seenBy: viewer, at: node.logTime)
        let mentions = id == viewer ? state.mentionIDs(of: id) : nil
        let phoneUntil = state.phoneUntil(of: id, seenBy: viewer, at: node.logTime)
        let lost = id == viewer ? state.lostSessionViews(of: id, at: node.logTime) : nil
        return cached(
            .agent(id, presence, phoneUntil: phoneUntil, mentions: mentions, lost: lost, changedAt)
        ) {
            LiveMessage.agent(
                state.summary(id, presence: presence),
                isAway: state.agent(id)?.isAway ?? false, phoneUntil: phoneUntil,
                mentions: mentions, lostSessions: lost)
        }
    }

    private func project(
        _ id: ProjectID, for viewer: AgentID, index: LogIndex, _ state: RoutingState
    ) -> [UInt8]? {
        let permissions = state.permissions(of: viewer, in: id)
        guard !permissions.isEmpty else { return nil }
        return cached(.project(id, permissions, index)) {
            guard let project = state.project(id) else { return nil }
            return LiveMessage.project(
                state.view(project, for: viewer, at: node.logTime), index: index)
        }
    }

    private func session(
        _ id: SessionID, _ change: PushBatch.SessionChange, for viewer: AgentID, index: LogIndex,
        _ state: RoutingState
    ) -> [UInt8]? {
        guard state.canSee(viewer, id) else {
            guard change.hasLeft else { return nil }
            // A deleted session has no project any more. Only those who saw it get its departure.
            if let project = state.project(of: id),
                !state.permissions(of: viewer, in: project).contains(.reply)
            {
                return nil
            }
            return cached(.gone(id, index)) { LiveMessage.gone(id, index: index) }
        }
        let canClaim = state.canClaim(viewer, id, at: node.logTime)
        return cached(.session(id, canClaim: canClaim, changedAt: change.changedAt)) {
            guard let session = state.session(id) else { return nil }
            return LiveMessage.session(state.view(session, for: viewer, at: node.logTime))
        }.map { LiveMessage.indexed($0, index) }
    }

    private func erased(_ id: SessionID, for viewer: AgentID, _ state: RoutingState) -> [UInt8]? {
        guard state.isErased(id) == true, let project = state.project(of: id),
            !state.permissions(of: viewer, in: project).isEmpty
        else { return nil }
        return cached(.erased(id)) { LiveMessage.erased(id) }
    }

    private func item(
        _ key: ChangeStream.ItemKey, _ source: PushBatch.ItemSource, for viewer: AgentID,
        index: LogIndex, _ state: RoutingState
    ) -> [UInt8]? {
        guard state.canSee(viewer, key.session) else { return nil }
        let reader = source.note == nil ? nil : viewer
        return cached(.item(key, changedAt: source.changedAt, reader: reader)) {
            let queued = source.outbox.flatMap { state.outbox($0) }?.historyItem
            guard let item = queued ?? (try? HistoryItem(value: source.row)) else { return nil }
            var view = state.view(item, ordinal: key.ordinal)
            if case .noted(let author, _) = item.what, author == reader, let note = source.note {
                view.text = try? PrivateNote(author: author, index: item.index, value: note)
                    .text.string
            }
            return LiveMessage.item(view, of: key.session)
        }.map { LiveMessage.indexed($0, index) }
    }

    private func cached(_ view: View, encode: () -> [UInt8]?) -> [UInt8]? {
        if let message = cache[view] { return message }
        guard let message = encode() else { return nil }
        if bytes > Self.maxBytes { clear() }
        cache[view] = message
        bytes += message.count
        return message
    }

    /// Empties the cache, unless busy consoles may still need its messages.
    func expire() {
        if node.loop.now - clearedAt > Self.lifetime { clear() }
    }

    private func clear() {
        clearedAt = node.loop.now
        cache.removeAll()
        bytes = 0
    }
}
