import Base
import Routing
import Wire

extension API {
    /// A request for an action on the customers of a filter or a segment.
    package struct CustomerActionBody: Decodable {
        var action: String?
        var tag: String?
        var agent: String?
        package var filter: FilterBody?
        package var segment: String?
        package var text: String?
        package var unsubscribed: Bool?

        /// What is to happen to each customer.
        package func change(in schema: CustomerSchema) throws(Problem) -> CustomerAction.Change {
            guard let action else { throw .invalidField("action", .required, "is missing.") }
            let kind = try API.choice(action, "action", CustomerAction.Kind.allCases, \.word)
            if agent == nil, kind == .setDedicatedAgent {
                throw .invalidField("agent", .required, "is missing.")
            } else if agent != nil, kind != .setDedicatedAgent {
                throw .invalidField("agent", .conflict, "is only for setDedicatedAgent.")
            }
            guard kind.takesTag else {
                guard tag == nil else {
                    throw .invalidField("tag", .conflict, "is only for addTag and removeTag.")
                }
                guard let agent else { return CustomerAction.Change(kind) }
                let id: AgentID = try API.checkedID(agent, "agent", "must be an agent ID.")
                return CustomerAction.Change(kind, agent: id)
            }
            guard let tag else { throw .invalidField("tag", .required, "is missing.") }
            guard let known = schema.tag(Text(tag)) else {
                throw .invalidField("tag", .reference, "must be the name of a customer tag.")
            }
            return CustomerAction.Change(kind, tag: known.number)
        }
    }

    /// An action and its progress.
    package struct CustomerActionView: Encodable {
        var id: String
        var action: String
        @Null var tag: String?
        var agent: Named?
        var state: String
        var total: Int64
        var examined: Int64
        var changed: Int64
        var by: Named
        var startedAt: String

        package init(_ action: CustomerAction, in state: RoutingState) {
            id = "\(action.id)"
            self.action = action.change.kind.word
            tag = state.tagName(of: action.change, in: action.project)?.string
            agent = action.change.agent.map(state.named)
            self.state = action.state.word
            (total, examined, changed) = (action.total, action.examined, action.changed)
            by = state.named(action.by)
            startedAt = action.startedAt.text
        }
    }

    /// A project's latest actions, newest first.
    package struct CustomerActionList: Encodable {
        var index: String
        var items: [CustomerActionView]

        package init(index: String, items: [CustomerActionView]) {
            (self.index, self.items) = (index, items)
        }
    }

    /// A change to one customer's subscription.
    package struct SubscriptionBody: Decodable {
        package var isUnsubscribed: Bool?
    }

    /// Whether a customer gets broadcasts.
    package struct SubscriptionView: Encodable {
        var telegramId: String
        var isUnsubscribed: Bool
        @Null var unsubscribedBy: String?

        package init(of chat: Chat, in state: RoutingState) {
            let by = state.unsubscriber(of: chat)
            telegramId = state.origin(of: chat).telegramId ?? "\(chat.user)"
            isUnsubscribed = by != nil
            unsubscribedBy = by?.word
        }
    }
}
