import Routing
import Wire

// The bodies and views of notices and suggestions.
extension API {
    /// `POST .../notices`.
    package struct NoticeBody: Decodable {
        var text: String
        var entities: [Entity]?
        package var confirm: Bool?

        /// The text and its formatting, checked like a reply's.
        package func checked() throws(Problem) -> (text: Text, entities: [TextEntity]) {
            try Reply(text: text, entities: entities).checked()
        }
    }

    /// Marks a history item as a notice.
    struct NoticeDetails: Encodable {
        var agent: Named
    }

    /// `POST .../suggestions`.
    package struct SuggestionBody: Decodable {
        package var text: String
        package var seen: String?
    }

    /// The draft that a program offers in a session.
    struct SuggestionView: Encodable {
        var id: String
        var text: String
        var agent: Named
        var isOutdated: Bool
    }
}

extension API.SuggestionView {
    /// Nil if the session has none.
    init?(of session: Routing.Session, in state: RoutingState) {
        guard let suggestion = session.suggestion else { return nil }
        (id, text) = ("\(suggestion.index)", suggestion.text.string)
        agent = state.named(suggestion.agent)
        isOutdated = suggestion.seen < session.writtenIndex
    }
}
