import Telegram
import Testing
import Wire

@testable import APIModels
@testable import Bots
@testable import Routing
@testable import RoutingModel

/// What a failed delivery is called in the API, and what it says to do.
@Suite struct DeliveryWordsTests {
    @Test(
        arguments: [
            ("Forbidden: bot was blocked by the user", "blockedBot", "blocked the bot"),
            ("Forbidden: user is deactivated", "deactivated", "account is deactivated"),
            ("Bad Request: chat not found", "chatNotFound", "presses Start"),
            ("Forbidden: bot can't initiate conversation with a user", "chatNotFound", "Start"),
            ("Forbidden: bot can't send messages to the user", "notAllowed", "does not allow"),
            ("Unauthorized", "badToken", "Ask a manager to set a new bot token"),
            ("Not Found", "badToken", "then send the message again"),
            ("the project has no bot token that this cluster can read", "badToken", "token"),
            ("Bad Request: message is too long", "refused", "Shorten it"),
        ] as [(Text, String, String)])
    func `a reason has a code and words for what to do`(
        reason: Text, code: String, advice: String
    ) {
        let words = DeliveryWords(reason: reason)
        #expect(words.code == code)
        #expect(words.advice.contains(advice))
    }

    @Test func `stored reasons are translated for display, and Telegram's are not`() {
        let stored: [Text] = [StoredReason.noToken, FileOffer.lost, FileOffer.inDoubt]
        for reason in stored { #expect(StoredReason.text(reason) != reason.string) }
        #expect(StoredReason.text("Unauthorized") == "Unauthorized")
    }

    @Test func `what is known of the customer is what the session says`() {
        #expect(BotFailure.Kind.blockedByUser.unreachable == .blockedBot)
        #expect(BotFailure.Kind.userDeactivated.unreachable == .deactivated)
        #expect(BotFailure.Kind.chatNotFound.unreachable == .chatNotFound)
        #expect(BotFailure.Kind.forbidden.unreachable == .notAllowed)
        #expect(BotFailure.Kind.unauthorized.unreachable == nil)
        #expect(Set(Unreachable.allCases.map(\.word)).count == Unreachable.allCases.count)
    }
}
