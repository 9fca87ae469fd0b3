import APIModels
import NodeRuntime
import Routing
import Translators

extension Problem {
    static let translationOff = Problem(
        409, "translation_off", "Translation is off",
        detail: "Translation is not enabled in this project, or the project is archived.",
        hint: "Ask an administrator to enable it.")

    static let translationBusy = Problem(
        503, "translation_busy", "Translation service busy",
        detail: "Too many texts are waiting for the translation service.",
        hint: "Try again in a moment.")

    static func translationBudget(at time: LogTime) -> Problem {
        var problem = Problem(
            429, "translation_budget", "Translation budget used up",
            detail: "The rest of the project's daily translation budget does not cover this text.",
            hint: "Wait until 00:00 UTC, or ask an administrator to raise dailyCharacters.")
        let wait = TranslationUsage.reset(after: time).milliseconds - time.milliseconds
        problem.retryAfter = wait / 1000 + 1
        return problem
    }

    static func translationFailed(_ reason: String) -> Problem {
        Problem(
            502, "translation_failed", "Translation failed",
            detail: "The text was not translated: \(reason).",
            hint: "Try again, or ask an administrator to test the translation settings.")
    }

    /// Only administrators learn the details, which can name the service's host.
    init(_ failure: TranslationFailure, for caller: Caller) {
        let reason = caller.isAdmin ? failure.detail : failure.summary
        self = failure.isBusy ? .translationBusy : .translationFailed(reason)
        if failure.kind == .rateLimited { detail = "The text was not translated: \(reason)." }
    }
}
