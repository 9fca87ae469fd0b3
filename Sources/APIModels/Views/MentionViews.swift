import Routing
import Wire

extension API {
    /// An unread mention, with its team note.
    package struct Mention: Encodable {
        var id: String
        var project: String
        var session: String
        var ordinal: String
        var customer: String
        var at: String
        var agent: Named
        var text: String
    }
}

extension RoutingState {
    /// A mention with the history item that it refers to; nil if that is no team note.
    package func view(_ mention: Mention, of item: HistoryItem) -> API.Mention? {
        guard case .remarked(let author, let text, _) = item.what,
            let session = session(mention.session)
        else { return nil }
        return API.Mention(
            id: "\(mention.index)", project: "\(session.project)", session: "\(session.id)",
            ordinal: "\(mention.ordinal)", customer: session.name.string, at: item.at.text,
            agent: named(author), text: text.string)
    }

    /// The IDs of an agent's unread mentions, newest first; nil if there are none.
    package func mentionIDs(of agent: AgentID) -> [String]? {
        let unread = unreadMentions(of: agent)
        return unread.isEmpty ? nil : unread.map { "\($0.index)" }
    }
}
