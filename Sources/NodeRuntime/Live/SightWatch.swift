import Raft
import Routing
import Wire

/// Who saw a session before it changed hands, besides those who see all of a project: what a list
/// showed to them stands on their pages until they are told that it is gone, at whichever node and
/// over whichever connection they read it.
struct SightWatch {
    /// Who sees a session by the permission *reply* alone.
    enum Audience: Hashable {
        /// Whoever may answer: it waits. Also where nobody knows who it was.
        case everyone
        /// Whoever may answer: the bot has it.
        case bot
        /// Whose it is, or was last.
        case one(AgentID)
        /// Nobody ever had it.
        case nobody

        /// That of a session by where it stands, and whose it is or was last.
        init(of state: Session.State, _ agent: AgentID?) {
            switch state {
            case .unassigned: self = .everyone
            case .bot: self = .bot
            case .assigned, .completed: self = agent.map(Audience.one) ?? .nobody
            }
        }
    }
    /// A session that is no more for whom it was.
    struct Departure: Hashable {
        var session: SessionID
        var from: Audience
    }

    /// Open and recently completed sessions that changed since the first look. In shards: a
    /// dictionary that grows holds the loop up.
    private var audiences = ShardedDictionary<SessionID, Audience>()
    /// The completed sessions in `audiences`, with the index of their last change.
    private var completed: [SessionID: LogIndex] = [:]

    /// Looks at sessions that changed, once for each turn: nothing can be read in between. Gives
    /// those that are no more for whom they were. `mayHaveMoved` is asked about sessions whose
    /// audience is not known. It is given the state, which a capture would copy.
    mutating func look(
        at events: [(index: LogIndex, event: Event)], in routing: RoutingState,
        mayHaveMoved: (SessionID, RoutingState) -> Bool = { _, _ in true }
    ) -> [Departure] {
        var found: [Departure] = []
        for (index, event) in events {
            if case .sessionDeleted(let id, _, _) = event {
                completed[id] = nil
                guard let known = audiences.removeValue(forKey: id) else { continue }
                found.append(Departure(session: id, from: known))
            }
            guard case .sessionChanged(let id) = event,
                let (state, agent) = routing.standing(of: id)
            else {
                continue
            }
            let now = Audience(of: state, agent)
            let known = audiences.updateValue(now, forKey: id)
            completed[id] = state == .completed ? index : nil
            // A session is named by the entry that opened it: nobody saw it before.
            let isNew = index.rawValue == UInt64(bitPattern: id.rawValue)
            let before = known ?? (isNew || !mayHaveMoved(id, routing) ? now : .everyone)
            guard before != now else { continue }
            found.append(Departure(session: id, from: before))
        }
        return found
    }

    /// Nobody asks about what happened up to an index any more.
    mutating func forget(through index: LogIndex) {
        for (id, changed) in completed where changed <= index {
            _ = audiences.removeValue(forKey: id)
        }
        completed = completed.filter { $0.value > index }
    }
}
