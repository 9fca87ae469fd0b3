import Routing
import Telegram
import Wire

/// Why a message to a customer failed, by the reason that is kept, and what to do about it. The
/// codes are part of the API, so never renamed.
package struct DeliveryWords {
    /// The API's `failureCode`, whose values are fixed.
    let code: String
    /// The API's `failureCause`; nil unless it says more than `code`.
    let cause: String?
    /// What to do, in one or two sentences.
    let advice: String

    /// The words for a reason that `DeliveryState.failed` has.
    init(reason: Text) {
        if let obstacle = ReplyObstacle(reason: reason) {
            // Telegram's error follows in parentheses. A group can forbid files and allow texts.
            let error = Text(Array(reason.utf8.dropFirst(obstacle.reason.utf8.count + 2)))
            let isAboutFile = FailureCause(reason: error) == .mediaForbidden
            code = obstacle.rawValue
            cause = isAboutFile ? FailureCause.mediaForbidden.rawValue : nil
            advice = isAboutFile ? FailureCause.mediaForbidden.advice : obstacle.advice
        } else {
            let general = Self.general(reason)
            let precise = FailureCause(reason: reason) ?? general
            code = general.rawValue
            cause = precise == general ? nil : precise.rawValue
            advice = precise.advice
        }
    }

    private static func general(_ reason: Text) -> FailureCause {
        if reason == StoredReason.noToken { return .badToken }
        if reason == WalletRule.failure { return .walletBlocked }
        // The refusal of a link or a button quotes its URL, which can have any word.
        if [.invalidLink, .invalidButtons].contains(FailureCause(reason: reason)) {
            return .refused
        }
        return switch BotFailure.Kind(reason: reason) {
        case .blockedByUser: .blockedBot
        case .userDeactivated: .deactivated
        case .chatNotFound: .chatNotFound
        case .forbidden: .notAllowed
        case .unauthorized, .notFound: .badToken
        case .messageTooLong, .messageEmpty, .conflict, .migrated, .badRequest: .refused
        }
    }
}

extension Unreachable {
    /// The API's word.
    package var word: String {
        switch self {
        case .blockedBot: "blockedBot"
        case .deactivated: "deactivated"
        case .chatNotFound: "chatNotFound"
        case .notAllowed: "notAllowed"
        }
    }
}
