import Routing
import Wire

extension API {
    /// Who wrote a message in a group, or from a Business account.
    struct Author: Encodable {
        var id: String
        /// Absent only for a webhook that includes no content.
        var name: String?
        var username: String?
        var kind: String
        var signature: String?

        init(_ author: Routing.Author) {
            (id, name, kind) = ("\(author.id)", author.name.string, author.kind.word)
            (username, signature) = (author.username.unlessEmpty, author.signature.unlessEmpty)
        }
    }

    /// Why the author of a message is not the customer.
    struct StaffDetails: Encodable {
        var role: String
        var isAnswer: Bool
    }
}

extension RoutingState {
    /// Shows a message or edit of staff with the fields of a customer's.
    func show(_ message: StaffMessage, in view: inout API.Item) {
        if case .inbound(let content) = message.content { show(content, in: &view) }
        if case .edited(let content) = message.content { show(content, in: &view) }
        (view.from, view.agent) = ("staff", message.sender.agent.map { named($0) })
        view.staff = API.StaffDetails(role: message.sender.role.word, isAnswer: message.isAnswer)
    }
}

extension Routing.Author.Kind {
    fileprivate var word: String {
        switch self {
        case .person: "person"
        case .anonymousAdministrator: "anonymousAdministrator"
        case .channel: "channel"
        case .bot: "bot"
        }
    }
}

extension Staff.Role {
    fileprivate var word: String {
        switch self {
        case .owner: "owner"
        case .agent: "agent"
        case .colleague: "colleague"
        case .administrator: "administrator"
        case .automatic: "automatic"
        case .channel: "channel"
        case .bot: "bot"
        }
    }
}
