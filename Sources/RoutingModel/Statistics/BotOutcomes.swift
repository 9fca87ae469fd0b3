/// The conversations that began with the bot, by whether a person became involved.
public struct BotOutcomes: Hashable, Sendable, Encodable {
    /// Conversations without a handover so far.
    public var alone: Int
    /// Conversations that were handed over.
    public var reachedPerson: Int

    /// These counts.
    public init(alone: Int = 0, reachedPerson: Int = 0) {
        self.alone = alone
        self.reachedPerson = reachedPerson
    }

    /// Whether no conversation began with the bot.
    public var isEmpty: Bool { self == Self() }

    /// Adds other counts.
    public static func += (sum: inout Self, other: Self) {
        sum.alone += other.alone
        sum.reachedPerson += other.reachedPerson
    }
}
