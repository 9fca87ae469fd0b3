import Wire

/// Whether and how a project asks its customers for a rating (level 4).
public struct RatingSettings: Hashable, Sendable {
    /// The allowed values.
    public enum Limits {
        /// The range of `poorAtMost`.
        public static let poorAtMost = 0...4
        /// The range of `delaySeconds`.
        public static let delaySeconds = 0...3600
        /// The longest text, in each language.
        public static let textBytes = 1000
    }

    /// Whether a completion leads to the question.
    public var enabled = false
    /// Whether the score is followed by the comment prompt.
    public var askComment = true
    /// The highest score that counts as poor; 0 means that none does.
    public var poorAtMost = 2
    /// The time between the completion and the question, in which Undo prevents the question.
    public var delaySeconds = 15
    /// The message with the buttons. Where a text is empty, the built-in one is sent.
    public var question = Localized()
    /// The message to which the customer replies with a comment.
    public var commentPrompt = Localized()
    /// The last message.
    public var thanks = Localized()

    /// The defaults.
    public init() {}

    /// The texts that are sent in place of empty ones.
    package static let builtIn: RatingSettings = {
        var settings = RatingSettings()
        settings.question = Localized(
            "How would you rate our help, from 1 (poor) to 5 (excellent)?",
            [.init("zh", "请为本次服务评分：1 分表示很差，5 分表示非常满意。")])
        settings.commentPrompt = Localized(
            "Thank you! If you would like to add a comment, reply to this message.",
            [.init("zh", "谢谢！如需补充意见，请回复这条消息。")])
        settings.thanks = Localized("Thank you for your feedback!", [.init("zh", "感谢您的反馈！")])
        return settings
    }()

    package var isInRange: Bool {
        Limits.poorAtMost.contains(poorAtMost) && Limits.delaySeconds.contains(delaySeconds)
            && [question, commentPrompt, thanks].allSatisfy {
                $0.isValid(maxBytes: Limits.textBytes)
            }
    }

    /// Without the texts. A replay sends the built-in ones.
    package var forJournal: RatingSettings {
        var settings = self
        (settings.question, settings.commentPrompt, settings.thanks) = ("", "", "")
        return settings
    }
}

extension RatingSettings: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(enabled)
        writer.put(askComment)
        writer.put(Int64(poorAtMost))
        writer.put(Int64(delaySeconds))
        writer.put(question)
        writer.put(commentPrompt)
        writer.put(thanks)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        enabled = try reader.take()
        askComment = try reader.take()
        poorAtMost = Int(try reader.zigzag())
        delaySeconds = Int(try reader.zigzag())
        question = try reader.take()
        commentPrompt = try reader.take()
        thanks = try reader.take()
    }
}
