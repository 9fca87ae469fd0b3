import Wire

// The history of the calls that `duringHandover: refuse` has stopped (level 5).
extension RoutingState {
    /// The most refusals in a history after a handover, and again after each payment or order.
    public static let maxRefusedCalls = 20

    /// Whether a refusal is new and within the limit. A program may retry a call without end.
    public func recordsRefusal(_ message: BotMessage, in chat: Chat) -> Bool {
        guard level.has(.refusedCalls), let session = latest[chat].flatMap({ sessions[$0] }) else {
            return false
        }
        return session.refusedCalls.count < Self.maxRefusedCalls
            && !session.refusedCalls.contains(message.checksum)
    }

    /// Adds a refusal to the customer's latest session, even if that was completed meanwhile.
    mutating func recordRefusal(_ message: BotMessage, in chat: Chat) -> Outcome {
        guard lifecycle(of: .project(chat.project)) == .active, chat.user.rawValue > 0,
            var session = latest[chat].flatMap({ sessions[$0] })
        else { return .refused(.notFound) }
        guard recordsRefusal(message, in: chat) else { return .duplicate }
        session.refusedCalls.append(message.checksum)
        var message = message
        message.isLastRefusal = session.refusedCalls.count == Self.maxRefusedCalls
        record(.bot(message), in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }
}

extension BotMessage {
    fileprivate var checksum: UInt32 { CRC32C.checksum(encodedAlone()) }
}
