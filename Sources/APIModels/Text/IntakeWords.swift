import Routing

extension IntakeFailure {
    /// What to do after `logOut`, which also removes the webhook.
    package static let loggedOutAdvice =
        "If the bot is moving to another server, ask an operator to set telegram.apiURL. "
        + "Otherwise, wait up to 30 minutes. Then register the webhook again."
}

extension IntakeFailure.Cause {
    /// What to do about the failure.
    package var advice: String {
        switch self {
        case .unavailable: "Check the nodes' connection to the Bot API."
        case .unauthorized: "Copy the bot token from BotFather into the project settings."
        case .rateLimited: "Wait until Telegram lifts its rate limit. Roundhouse keeps trying."
        case .otherPoller:
            "Stop the other program that polls this bot, or revoke the token in BotFather and "
                + "save the new token."
        case .webhookActive:
            "Switch to polling on the project's page or with `roundhouse project polling`, and "
                + "confirm the removal of the webhook."
        case .rejected:
            "Check that Telegram can reach the webhook URL over HTTPS, on port 443, 80, 88 or 8443."
        case .noURL:
            "Register the webhook on the project's page or with `roundhouse project webhook`."
        }
    }
}
