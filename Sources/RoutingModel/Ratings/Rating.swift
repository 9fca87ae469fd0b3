import Wire

/// The rules of ratings that no setting changes.
public enum RatingLimits {
    /// The scores that a customer can give.
    public static let scores: ClosedRange<UInt8> = 1...5
    /// The shortest time between two questions to one customer.
    public static let intervalMilliseconds: Int64 = 86_400_000
    /// How long a question accepts scores, and before level 5 comments.
    public static let openMilliseconds: Int64 = 7 * 86_400_000
    /// The most scores for one question. The last one counts.
    public static let changes: UInt8 = 10
    /// How long the comment prompt accepts its one comment (level 5).
    public static let commentMilliseconds: Int64 = 600_000
    /// The most comments for one question before level 5. A further reply is an ordinary message.
    public static let comments: UInt8 = 5
    /// The most sessions that one log entry examines for a question.
    package static let duePerEntry = 64
}

/// A step of a rating in the history of the rated session (level 4). A score or a comment belongs
/// to the latest question before it.
public struct RatingItem: Hashable, Sendable {
    /// What happened.
    public enum Step: UInt8, Hashable, Sendable, CaseIterable {
        /// The question was queued.
        case asked = 0
        /// The customer gave a score, or changed it.
        case scored = 1
        /// The customer replied to the comment prompt.
        case commented = 2
    }

    /// What happened.
    public var step: Step
    /// The agent who is rated: the last one who replied.
    public var agent: AgentID
    /// The score after this step; nil for `asked`.
    public var score: UInt8?
    /// Whether the project counted the score as poor.
    public var isPoor = false
    /// The customer's last link before the question; only for `asked`.
    public var link: LinkID?
    /// The comment; empty for other steps and after erasure.
    public var comment: Text = ""
    /// Whether a moderation rule keeps the comment out of lists and events.
    public var isWithheld = false

    package init(
        step: Step, agent: AgentID, score: UInt8? = nil, isPoor: Bool = false, link: LinkID? = nil,
        comment: Text = "", isWithheld: Bool = false
    ) {
        (self.step, self.agent, self.score, self.isPoor) = (step, agent, score, isPoor)
        (self.link, self.comment, self.isWithheld) = (link, comment, isWithheld)
    }

    /// The item after its customer's erasure.
    package var withoutWords: RatingItem {
        var item = self
        item.comment = ""
        return item
    }
}

extension RatingItem: Coded {
    private static let extras = ExtraFields<RatingItem>([
        .init(1, \.score), .init(2, \.isPoor, default: false), .init(3, \.link),
        .init(4, \.comment, default: ""), .init(5, \.isWithheld, default: false),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(step)
        writer.put(agent)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(step: try reader.takeCase(), agent: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

/// The latest question to a customer. It travels with their latest session, so that an update is
/// recognised as a score or a comment without the rated session.
package struct RatingRequest: Hashable, Sendable {
    /// The rated session.
    package let session: SessionID
    /// Which of that session's questions it is, from 1.
    package let number: Int64
    package let agent: AgentID
    package let askedAt: LogTime
    package var score: UInt8?
    package var changes: UInt8 = 0
    package var comments: UInt8 = 0
    /// Whether a poor score was reported.
    package var isReported = false
    /// Telegram's ID of the question; 0 while it is unknown.
    package var questionID: Int64 = 0
    /// The comment prompt, unless there is none or it failed.
    package var prompt: OutboxID?
    /// Telegram's ID of the prompt; 0 while it is unknown.
    package var promptID: Int64 = 0
    /// The version of the rated session when the question was queued. Below level 5, its version
    /// when the prompt was queued in it, or 0.
    package var promptVersion: UInt64 = 0
    /// When the prompt was queued (level 5).
    package var promptedAt: LogTime?
    /// Whether a program's message or a broadcast has followed the prompt (level 5).
    package var isOvertaken = false

    package init(session: SessionID, number: Int64, agent: AgentID, askedAt: LogTime) {
        (self.session, self.number, self.agent, self.askedAt) = (session, number, agent, askedAt)
    }

    /// Whether the prompt is unanswered and recent.
    package func awaitsComment(at time: LogTime) -> Bool {
        let since = promptedAt ?? askedAt
        return comments == 0 && since <= time
            && time < since.adding(milliseconds: RatingLimits.commentMilliseconds)
    }

    /// Whether less than some time has passed since the question. A question is dated in the
    /// future only after `resetTime`, and then counts as old.
    package func isYounger(than milliseconds: Int64, at time: LogTime) -> Bool {
        askedAt <= time && time < askedAt.adding(milliseconds: milliseconds)
    }

    package func isOpen(at time: LogTime) -> Bool {
        isYounger(than: RatingLimits.openMilliseconds, at: time)
    }
}

extension RatingRequest: Coded {
    private static let extras = ExtraFields<RatingRequest>([
        .init(1, \.score), .init(2, \.changes, default: 0), .init(3, \.comments, default: 0),
        .init(4, \.isReported, default: false), .init(5, \.questionID, default: 0),
        .init(6, \.prompt), .init(7, \.promptID, default: 0), .init(8, \.promptVersion, default: 0),
        .init(9, \.promptedAt), .init(10, \.isOvertaken, default: false),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(number)
        writer.put(agent)
        writer.put(askedAt)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            session: try reader.take(), number: try reader.take(), agent: try reader.take(),
            askedAt: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

/// What a session's row has about ratings.
package struct SessionRating: Hashable, Sendable {
    /// Keeps `Session` small, because every message copies it.
    package enum Box: Hashable, Sendable {
        case none
        indirect case some(SessionRating)
    }

    /// The last agent who replied since the previous question.
    package var repliedBy: AgentID?
    /// When to ask, if the session is still completed then.
    package var dueAt: LogTime?
    /// How many questions the session's history has.
    package var questions: Int64 = 0
    /// Only valid in the customer's latest session.
    package var request: RatingRequest?

    package init(
        repliedBy: AgentID? = nil, dueAt: LogTime? = nil, questions: Int64 = 0,
        request: RatingRequest? = nil
    ) {
        (self.repliedBy, self.dueAt, self.questions) = (repliedBy, dueAt, questions)
        self.request = request
    }
}

extension SessionRating: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(repliedBy)
        writer.put(dueAt)
        writer.put(questions)
        writer.put(request)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            repliedBy: try reader.take(), dueAt: try reader.take(), questions: try reader.take(),
            request: try reader.take())
    }
}

extension Session {
    package var rating: SessionRating {
        get { if case .some(let rating) = ratingBox { rating } else { SessionRating() } }
        set { ratingBox = newValue == SessionRating() ? .none : .some(newValue) }
    }

    /// Whether `rating` differs from its default.
    package var hasRating: Bool { if case .none = ratingBox { false } else { true } }

    /// Whether the session's history has a question for a rating.
    public var wasAskedForRating: Bool { hasRating && rating.questions > 0 }
}

extension InboundMessage {
    /// The message that this one replies to, if it could be a comment; otherwise nil. A command or
    /// a file is never a comment, so that it reaches a person.
    package var commentTarget: Int64? {
        guard !extras.isEmpty, extras.replyTo != 0, kind == "text",
            text.utf8.first != UInt8(ascii: "/")
        else { return nil }
        return extras.replyTo
    }
}
