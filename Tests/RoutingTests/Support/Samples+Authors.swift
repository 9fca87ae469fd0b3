import Wire

@testable import Routing
@testable import RoutingModel

extension Samples {
    /// A client's message in a group, a message of staff, and a deletion.
    static var authoredUpdates: [Command] {
        var context = MessageContext()
        (context.chatKind, context.repliedAuthor, context.forwardedAuthor) = (.group, 4, 5)
        context.author = Author(id: 2, name: "A", username: "b", kind: .channel, signature: "c")
        var message = InboundMessage(user: TelegramID(5), name: "", messageID: 3, text: "a")
        message.extras.context = context
        let contents: [InboundUpdate.Content] = [
            .message(message), .staff(message, Staff(.agent, agent: AgentID(2)), isEdit: true),
            .deletion(TelegramID(5), messageIDs: [3, 4]),
        ]
        return contents.map {
            .update(InboundUpdate(project: ProjectID(1), updateID: 7, content: $0))
        }
    }
}
