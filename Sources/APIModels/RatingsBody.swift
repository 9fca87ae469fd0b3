import Routing
import Wire

extension API {
    /// The setting `ratings`. A request keeps the fields that it omits.
    struct RatingsBody: Codable {
        private typealias Limits = RatingSettings.Limits

        var enabled: Bool?
        var askComment: Bool?
        var poorAtMost: Int?
        var delaySeconds: Int?
        var question: LocalizedText?
        var commentPrompt: LocalizedText?
        var thanks: LocalizedText?

        init(_ settings: RatingSettings) {
            (enabled, askComment) = (settings.enabled, settings.askComment)
            (poorAtMost, delaySeconds) = (settings.poorAtMost, settings.delaySeconds)
            question = LocalizedText(settings.question)
            commentPrompt = LocalizedText(settings.commentPrompt)
            thanks = LocalizedText(settings.thanks)
        }

        /// The settings that replace `current`.
        func settings(replacing current: RatingSettings) throws(Problem) -> RatingSettings {
            try within("ratings", checked(replacing: current))
        }

        private func checked(replacing current: RatingSettings) throws(Problem) -> RatingSettings {
            var new = current
            new.enabled = enabled ?? current.enabled
            new.askComment = askComment ?? current.askComment
            new.poorAtMost = try API.checked(
                poorAtMost ?? current.poorAtMost, "poorAtMost", in: Limits.poorAtMost)
            new.delaySeconds = try API.checked(
                delaySeconds ?? current.delaySeconds, "delaySeconds", in: Limits.delaySeconds)
            let most = Limits.textBytes
            new.question = try question?.localized("question", maxBytes: most) ?? current.question
            new.commentPrompt =
                try commentPrompt?.localized("commentPrompt", maxBytes: most)
                ?? current.commentPrompt
            new.thanks = try thanks?.localized("thanks", maxBytes: most) ?? current.thanks
            return new
        }
    }

    /// A step of a rating, in a history item, a mention or a webhook event.
    struct RatingDetails: Encodable {
        var step: String
        var score: Int?
        var poor: Bool?
        var comment: String?

        /// `comment` is what the reader may see of the item's comment.
        init(_ item: RatingItem, comment: Text = "") {
            step =
                switch item.step {
                case .asked: "asked"
                case .scored: "scored"
                case .commented: "commented"
                }
            score = item.score.map(Int.init)
            poor = item.score == nil ? nil : item.isPoor
            self.comment = comment.unlessEmpty
        }
    }
}
