import Routing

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
