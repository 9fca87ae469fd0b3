import Routing
import Wire

extension API {
    /// An unread mention, with its team note or poor rating.
    package struct Mention: Encodable {
        var id: String
        var project: String
        var session: String
        var ordinal: String
        var customer: String
        var at: String
        var agent: Named
        var text: String
        var rating: RatingDetails?
    }
}

extension RoutingState {
    /// A mention with the history item that it refers to; nil for another kind of item.
    package func view(_ mention: Mention, of item: HistoryItem) -> API.Mention? {
        let (agent, text, rating): (AgentID, Text, API.RatingDetails?)
        if case .remarked(let author, let note, _, _) = item.what {
            (agent, text, rating) = (author, note, nil)
        } else if case .rating(let poor) = item.what {
            (agent, text, rating) = (poor.agent, "", API.RatingDetails(poor))
        } else {
            return nil
        }
        guard let session = session(mention.session) else { return nil }
        return API.Mention(
            id: "\(mention.index)", project: "\(session.project)", session: "\(session.id)",
            ordinal: "\(mention.ordinal)", customer: session.name.string, at: item.at.text,
            agent: named(agent), text: text.string, rating: rating)
    }

    /// The IDs of an agent's unread mentions, newest first; nil if there are none.
    package func mentionIDs(of agent: AgentID) -> [String]? {
        let unread = unreadMentions(of: agent)
        return unread.isEmpty ? nil : unread.map { "\($0.index)" }
    }
}
