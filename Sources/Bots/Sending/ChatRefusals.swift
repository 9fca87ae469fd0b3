import Jobs
import Routing
import Telegram
import Wire

/// Decides what Telegram's refusal of a message to a Business account or a group means, and reports
/// what it says about the chat. A report that is lost is made again after the next refusal. Loop's
/// thread only.
struct ChatRefusals {
    /// Calls after which an upgrade or a reconnection no longer leads to another one.
    static let mostAttempts: UInt32 = 20

    unowned let node: any BotContext

    /// The reason why the message fails; nil if it is to be sent again, to another destination.
    func reason(
        for failure: BotFailure, of message: OutboxMessage, sentTo used: ChatDestination
    ) -> Text? {
        let mayRepeat = message.attempts < Self.mostAttempts
        if case .migrated(let new) = failure.kind, new != used.chatID {
            report(.chat(.migrate(message.project, from: used.chatID, to: new)))
            return mayRepeat ? nil : failure.description
        }
        if case .success(let current) = node.state.destination(of: message, at: node.logTime),
            current.chatID != used.chatID || current.connection != used.connection
        {
            return mayRepeat ? nil : failure.description
        }
        let isDeletion = if case .delete = message.act { true } else { false }
        guard let obstacle = ReplyObstacle(failure, in: used.kind, isDeletion: isDeletion) else {
            return failure.description
        }
        if let command = command(for: obstacle, of: message, topic: used.topic) { report(command) }
        return Text("\(obstacle.reason) (\(failure.description))")
    }

    private func command(for obstacle: ReplyObstacle, of message: OutboxMessage, topic: Int64)
        -> Command?
    {
        func note(_ fact: CustomerFact) -> Command {
            .chat(.note(message.address, fact, updateID: 0))
        }
        switch obstacle {
        case .botRemoved: return message.connectedChat.map { .sending(.removed(from: $0)) }
        case .topicClosed: return note(.topic(.closed))
        case .topicDeleted: return topic == 0 ? nil : note(.topic(.deleted))
        case .paused: return note(.paused(true))
        // A group can forbid files and still allow texts.
        case .cannotWrite: return message.file == nil ? note(.paused(true)) : nil
        // Only updates change these. A late report could outlast the update that ends the obstacle.
        case .switchedOff, .notApproved, .disconnected, .noReplyRight, .noDeleteRight,
            .windowClosed, .groupUpgraded:
            return nil
        }
    }

    private func report(_ command: Command) { node.submit(command) { _ in } }
}
