extension RoutingState {
    /// Removes a chat's messages from the bot program's backlog, which does not exist yet.
    mutating func withholdBacklog(_ chat: Chat) {}
}
