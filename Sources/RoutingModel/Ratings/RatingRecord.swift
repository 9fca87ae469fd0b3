/// One question for a rating and its answers, as reports derive them from a history.
public struct RatingRecord: Hashable, Sendable {
    /// When the question was asked, which decides the period that counts it.
    public let askedAt: LogTime
    /// The rated agent.
    public let agent: AgentID
    /// The customer's last link.
    public let link: LinkID?
    /// The last score; nil without an answer.
    public var score: UInt8?
    /// The history ordinals of the comments.
    public var comments: [Int64] = []
}

extension [RatingRecord] {
    /// Takes the next rating item of a history.
    package mutating func take(_ item: RatingItem, at time: LogTime, ordinal: Int64) {
        switch item.step {
        case .asked: append(RatingRecord(askedAt: time, agent: item.agent, link: item.link))
        case .scored: if !isEmpty { self[count - 1].score = item.score }
        case .commented: if !isEmpty { self[count - 1].comments.append(ordinal) }
        }
    }
}

/// A number of questions with the same agent, link and score.
public struct RatingCount: Hashable, Sendable {
    /// The rated agent.
    public let agent: AgentID
    /// The customers' last link.
    public let link: LinkID?
    /// Nil for questions without an answer.
    public let score: UInt8?
    /// How many questions.
    public let count: Int64

    /// A count of these parts.
    public init(agent: AgentID, link: LinkID?, score: UInt8?, count: Int64) {
        (self.agent, self.link, self.score, self.count) = (agent, link, score, count)
    }
}
