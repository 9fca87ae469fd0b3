import NodeRuntime
import Routing
import Telegram

/// Recognises a reply to a broadcast by its Unsubscribe button, and `/stop`.
struct BroadcastUpdates: UpdateFeature {
    let node: NodeHandle

    func extend(_ incoming: IncomingUpdate) {
        guard case .message(let original) = incoming.update.content,
            case .message(let message) = incoming.inbound.content
        else { return }
        if message.extras.replyTo != 0, let data = original.repliedButton,
            ButtonPress(data: data)?.feature == .subscription
        {
            incoming.inbound.repliedButton = data
        }
        guard message.text.utf8.first == UInt8(ascii: "/"), message.start == nil else { return }
        incoming.inbound.stop = node.read { $0.stopRequest(in: message, to: incoming.project) }
    }
}
