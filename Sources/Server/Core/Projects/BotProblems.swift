import APIModels
import Bots
import Routing

extension BotCallFailure {
    /// The API's error response. `note` is appended to the detail.
    func problem(note: String? = nil) -> Problem {
        let wait = "Wait \(retryAfter) second\(retryAfter == 1 ? "" : "s"), then try again."
        let reason = failure.reason.string
        let sentence = reason.prefix(1).uppercased() + reason.dropFirst() + "."
        var problem = Problem(
            502, "telegram", "Telegram request failed",
            detail: note.map { "\(sentence) \($0)" } ?? sentence,
            hint: hint ?? (failure.cause == .rateLimited ? wait : failure.cause.advice))
        if failure.isLoggedOut { problem.hint = IntakeFailure.loggedOutAdvice }
        if failure.cause == .rateLimited { problem.retryAfter = Int64(retryAfter) }
        return problem
    }
}

extension Problem {
    static let noBotToken = Problem.invalid(
        "The project has no bot token, or this cluster cannot decrypt its secrets.", .state,
        hint: "Set the bot token and the webhook secret first.")

    static let tokenRejected = invalidToken("Telegram rejected the bot token.", .reference)

    static func invalidToken(_ detail: String, _ rule: Rule) -> Problem {
        Problem(
            422, "invalid_token", "Invalid bot token", detail: detail,
            hint: "Copy the whole token from BotFather; it looks like 123456:ABC-DEF.", rule: rule,
            field: "token")
    }
}
