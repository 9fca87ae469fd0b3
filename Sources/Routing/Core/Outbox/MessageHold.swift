/// Why a queued message is not being sent.
public enum MessageHold: Hashable, Sendable {
    /// Telegram's rate limit holds the chat or the whole bot.
    case rateLimit(until: LogTime)
    /// Telegram does not respond.
    case outage

    /// The most messages whose consoles are notified of one change.
    static let announced = 2_000
}

extension RoutingState {
    /// Why a message waits; nil if it is not queued, or only waits for its turn.
    public func hold(of id: OutboxID) -> MessageHold? {
        guard let message = outgoing[id], message.state == .queued else { return nil }
        let postponed = outgoing.messages(of: message.address).first {
            $0.isPostponed && !$0.state.isStuck
        }
        return postponed?.notBefore.map { .rateLimit(until: $0) } ?? hold(ofBot: message.project)
    }

    func hold(ofBot project: ProjectID) -> MessageHold? {
        let problems = botProblems(of: project)
        if let until = problems.first(where: { $0.cause == .rateLimit })?.until {
            return .rateLimit(until: until)
        }
        return problems.contains { $0.cause == .outage } ? .outage : nil
    }

    /// Makes consoles show these messages again, although their rows have not changed.
    mutating func announceHold(of ids: [OutboxID]) {
        for id in ids.prefix(MessageHold.announced) where outgoing[id]?.state == .queued {
            draft.applied.events.append(.outboxChanged(id))
        }
    }
}
