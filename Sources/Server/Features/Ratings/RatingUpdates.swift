import NodeRuntime

/// Makes a reply to an overtaken request for a comment an ordinary message.
struct RatingUpdates: UpdateFeature {
    let node: NodeHandle

    func extend(_ incoming: IncomingUpdate) {
        guard incoming.chatUpdate == nil else { return }
        node.read { $0.detachOvertakenPrompt(from: &incoming.inbound) }
    }
}
