extension RoutingState {
    /// The other messages of an album that are still in the outbox, in order.
    func albumMates(of message: OutboxMessage) -> [OutboxMessage] {
        guard let album = message.album else { return [] }
        return (0..<Int64(Album.sizes.upperBound))
            .compactMap { outgoing[OutboxID(album.rawValue + $0)] }
            .filter { $0.id != message.id }
    }

    /// How many messages a call for a queued message would send.
    public func callSize(of message: OutboxMessage) -> Int {
        1 + albumMates(of: message).count { $0.state == .queued }
    }

    /// The messages that share the result of a message's call, while that result is open.
    public func carried(by message: OutboxMessage) -> [OutboxMessage] {
        switch message.state {
        case .sending, .uncertain: message.companions.compactMap { outgoing[$0] }
        case .queued, .sent, .failed, .withdrawn: []
        }
    }

    /// Whether a call with the message has begun: its own, or one for its album.
    public func isOnItsWay(_ message: OutboxMessage) -> Bool {
        if case .sending = message.state { return true }
        return albumMates(of: message).contains { mate in
            guard case .sending = mate.state else { return false }
            return mate.companions.contains(message.id)
        }
    }

    /// Records that a message and those that it carried were sent.
    mutating func settleAlbum(_ first: OutboxMessage, _ parts: [Album.SentPart]) {
        for message in [first] + carried(by: first) {
            let part = parts.first { $0.id == message.id }
            settleAlone(message.id, .sent(messageID: part?.messageID ?? 0), part?.file)
        }
    }
}
