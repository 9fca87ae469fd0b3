import Wire

// What the other parts ask about the customers of connected chats.
extension RoutingState {
    /// Whether a number has the form of a connected chat's customer, but the project has no such
    /// customer. Nothing may be stored for it, because it could later be given to somebody else.
    public func isUnknownCustomerNumber(_ chat: Chat) -> Bool {
        chat.user.isOfConnectedChat && level.has(.connectedChats) && address(of: chat) == nil
            && latestSession(project: chat.project, user: chat.user) == nil
    }

    /// If a text is a Telegram ID, the customers of that person's Business chats or of that
    /// group, newest first. Search indexes have only their customer numbers.
    public func chatCustomers(matching text: Text, in project: ProjectID) -> [TelegramID] {
        guard let id = Int64(text.withoutSurroundingSpace.string) else { return [] }
        let found =
            id > 0
            ? customers(ofPerson: TelegramID(id), in: project)
            : connectedChat(telegramID: id, in: project).map { customers(of: $0.id) } ?? []
        return found.reversed()
    }
}
