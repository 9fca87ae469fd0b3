import Routing
import Wire

extension RoutingState {
    private static let manageBotPrefix = Array("bizChat".utf8)

    /// Whether a private message is the `/start bizChat<ID>` that Telegram sends when the owner of
    /// a Business account presses Manage Bot. From anybody else it is an ordinary message.
    func isManageBotPress(_ message: InboundMessage, in project: ProjectID) -> Bool {
        guard message.text.utf8.starts(with: "/start ".utf8) else { return false }
        let payload = message.text.utf8.dropFirst("/start ".utf8.count)
        let chatID = payload.dropFirst(Self.manageBotPrefix.count)
        return payload.starts(with: Self.manageBotPrefix) && !chatID.isEmpty
            && chatID.allSatisfy { (0x30...0x39).contains($0) }
            && connectedChat(telegramID: message.user.rawValue, in: project) != nil
            && self.project(project)?.settings.chats.business == true
    }
}
