/// What a restore to an earlier time does about a command; see `Command.carryOver`.
///
/// A restore carries over whatever withdraws access, stops data from leaving, or protects a
/// customer or the team. It never carries over a change that deletes data, except an erasure.
package enum CarryOver {
    /// Nothing of the command is kept.
    case undone
    /// The command can tighten this safeguard, and whatever is still tighter when the archive ends
    /// stays so. The restore compares states, which also works across a gap that a backup follows.
    case restriction(Safeguard)
    /// The command stops something that was waiting to be sent. The restore issues the given one.
    case withdrawal(Withdrawal, Command)
    /// An erasure, which begins again.
    case erasure(Chat)
    /// The command can unsubscribe customers, who then stay unsubscribed.
    case subscription
    /// A customer's update. Their unanswered request, unsubscribe and unblocking of the bot stay.
    case update(InboundUpdate)
    /// The command records a call to another service, which is not repeated. The result of the call
    /// can tighten a safeguard.
    case delivery(restricting: Safeguard? = nil)
    /// A group has become a supergroup, which Telegram does not announce again.
    case groupUpgrade(ProjectID, from: Int64)
}

/// A part of the state that decides who has access, where data goes, or who is protected.
package enum Safeguard: Hashable {
    /// Accounts, their credentials and permissions, and the rules for signing in.
    case accounts
    /// A project's bot, protective settings, moderation rules and listed colleagues.
    case project(ProjectID)
    /// The outside services that get customers' data.
    case receivers
    /// A magic link.
    case link(LinkID)
    /// The approval and options of a Business account or group.
    case chat(ConnectedChatID)
    /// The customers whom a project's team has blocked. Lifting a block is carried over too.
    case blocks(ProjectID)
}

/// Something that was waiting to be sent, and was stopped or replaced.
package enum Withdrawal: Hashable, Comparable {
    /// An agent's queued message.
    case message(OutboxID)
    /// A webhook event, by its sequence number.
    case event(Int64)
    /// The rest of a broadcast.
    case broadcast(BroadcastID)
}
