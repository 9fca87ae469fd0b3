import Base
import Routing
import Wire

extension API {
    /// A request for an action on the customers of a filter or a segment.
    package struct CustomerActionBody: Decodable {
        var action: String?
        var tag: String?
        package var filter: FilterBody?
        package var segment: String?
        package var text: String?
        package var unsubscribed: Bool?

        /// What is to happen to each customer.
        package func change(in schema: CustomerSchema) throws(Problem) -> CustomerAction.Change {
            guard let action else { throw .invalidField("action", .required, "is missing.") }
            let kind = try API.choice(action, "action", CustomerAction.Kind.allCases, \.word)
            guard kind.takesTag else {
                guard tag == nil else {
                    throw .invalidField("tag", .conflict, "is only for addTag and removeTag.")
                }
                return CustomerAction.Change(kind)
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
