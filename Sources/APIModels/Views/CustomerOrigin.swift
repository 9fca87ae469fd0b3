import Routing
import Wire

extension API {
    /// The Business account or group in which a customer writes.
    package struct CustomerChat: JSONObject, Sendable {
        struct Topic: JSONObject, Sendable {
            var id: String
            var name: String?

            func writeFields(to json: inout JSONWriter) {
                json.field("id", id)
                json.field("name", ifAny: name)
            }
        }
        var id: String
        package var title: String?
        /// Absent for a whole group, a forum's General topic and a Business chat.
        var topic: Topic?

        /// The same with only the IDs.
        var withoutNames: CustomerChat {
            CustomerChat(id: id, title: nil, topic: topic.map { Topic(id: $0.id, name: nil) })
        }

        package func writeFields(to json: inout JSONWriter) {
            json.field("id", id)
            json.field("title", ifAny: title)
            json.field("topic", object: topic)
        }
    }

    /// Who a customer is at Telegram.
    package struct CustomerOrigin: Sendable {
        package var kind = ChatKind.bot
        /// The person's ID or the group's current one; nil once the customer is erased.
        package var telegramId: String?
        package var chat: CustomerChat?

        /// A person in their private chat with the bot.
        package init(_ user: TelegramID) { telegramId = user.isOfTelegram ? "\(user)" : nil }
    }
}

extension RoutingState {
    /// Who the customer with this key is at Telegram.
    package func origin(of customer: Chat) -> API.CustomerOrigin {
        var origin = API.CustomerOrigin(customer.user)
        guard customer.user.isOfConnectedChat, let address = address(of: customer),
            let chat = connectedChat(address.chat)
        else { return origin }
        origin.kind = chat.kind
        origin.telegramId = "\(address.person?.rawValue ?? chat.telegramID)"
        origin.chat = API.CustomerChat(
            id: "\(chat.id)", title: chat.title.string,
            topic: address.topic == 0
                ? nil : .init(id: "\(address.topic)", name: address.topicName.string))
        return origin
    }

    /// The same for a session, which keeps its kind when its customer is erased.
    package func origin(of session: Session) -> API.CustomerOrigin {
        guard session.chatKind != .bot else { return API.CustomerOrigin(session.user) }
        var origin = origin(of: Chat(project: session.project, user: session.user))
        if origin.chat == nil { origin.telegramId = nil }
        origin.kind = session.chatKind
        return origin
    }
}
