import Routing

/// How far those got who came by a link: each step counts the tokens that got there at least.
///
/// A token is counted once, in the session that it came back to first, as `Link.starts` counts it,
/// and gets as far as that session got: two tokens in one session are two starts, and a token that
/// its user presses again in a later session is no further one.
package struct LinkFunnel: Hashable, Sendable {
    /// Tokens that came back with `/start`, each with its first user.
    package var starts = 0
    /// Those in sessions that an agent had.
    package var assigned = 0
    /// Those in sessions in which an agent wrote; what a project sends by itself is no reply.
    package var firstReplies = 0
    /// Those in sessions that are completed.
    package var completed = 0
    /// The starts in sessions that began with the bot.
    package var bot = BotOutcomes()

    /// Adds another link's.
    package static func += (sum: inout LinkFunnel, other: LinkFunnel) {
        sum.starts += other.starts
        sum.assigned += other.assigned
        sum.firstReplies += other.firstReplies
        sum.completed += other.completed
        sum.bot += other.bot
    }
}
