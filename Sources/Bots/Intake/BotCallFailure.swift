import HTTP
import HTTPService
import Routing
import Telegram
import Wire

/// A failed call of `getUpdates` or of a webhook method.
package struct BotCallFailure: Error {
    private static let longestPause: Duration = .seconds(30)

    /// The cause and Telegram's description, without any token.
    package let failure: IntakeFailure
    /// The pause that Telegram asked for, in seconds.
    package private(set) var retryAfter = 0
    /// Replaces the advice for the cause.
    package private(set) var hint: String?
    /// False if the call certainly left the bot's webhook as it was.
    package private(set) var mayHaveEffect = false
    /// Whether Telegram refused the call because it has frozen the bot.
    private(set) var isBotFrozen = false

    init(_ cause: IntakeFailure.Cause, _ reason: Text) {
        var reason = BotToken.redacted(reason)
        if reason.utf8.last == UInt8(ascii: ".") { reason.utf8.removeLast() }
        failure = IntakeFailure(cause, reason)
    }

    static let noToken = BotCallFailure(
        .unauthorized, "the bot token or webhook secret is missing or cannot be decrypted")
    static let malformed = BotCallFailure(
        .unavailable, "the Bot API response has an unexpected format")

    /// `setWebhook` was not called, because the certificate to upload is missing.
    static func noCertificate(_ reason: String) -> BotCallFailure {
        var failure = BotCallFailure(
            .noURL, Text("\(reason); put the certificate in telegram.webhookCertificateFile"))
        failure.hint = "Nothing was changed. Ask an operator to set that file on every node."
        return failure
    }

    /// `setWebhook` was not called, because Telegram would accept it and then deliver nothing.
    static func misnamedCertificate(at origin: String) -> BotCallFailure {
        let reason =
            "Telegram would reject the certificate of \(origin), because the host is not among "
            + "its DNS names"
        var failure = BotCallFailure(.noURL, Text(reason))
        failure.hint =
            "Nothing was changed. Use a host name that the certificate has, a certificate from a "
            + "public CA, or long polling."
        return failure
    }

    /// The response if its status is 2xx. Its body is not examined then.
    static func check(
        _ result: Result<HTTPResponse, BotClient.Failure>
    ) -> Result<HTTPResponse, BotCallFailure> {
        var failure: BotCallFailure
        switch result {
        case .failure(.notSent(let reason)): return .failure(.init(.unavailable, Text(reason)))
        case .failure(.lost(let reason)): failure = .init(.unavailable, Text(reason))
        case .success(let response):
            if (200...299).contains(response.status) { return .success(response) }
            switch response.botAnswer {
            case .ok: return .success(response)
            case .retryAfter(let seconds, let reason):
                failure = .init(.rateLimited, reason)
                failure.retryAfter = seconds
                return .failure(failure)
            case .unavailable(let reason): failure = .init(.unavailable, reason)
            case .failed(let refusal):
                failure = .init(cause(of: refusal), refusal.description)
                failure.isBotFrozen = refusal.isBotFrozen
                if refusal.blocksBot { return .failure(failure) }
            }
        }
        failure.mayHaveEffect = true
        return .failure(failure)
    }

    private static func cause(of refusal: BotFailure) -> IntakeFailure.Cause {
        if refusal.blocksBot { return .unauthorized }
        guard refusal.kind == .conflict else { return .rejected }
        let description = refusal.description.string.lowercased()
        if description.contains("other getupdates") { return .otherPoller }
        return description.contains("webhook") ? .webhookActive : .rejected
    }

    /// The wait after this many failures in a row: 1 second, doubling up to `longestPause`, and at
    /// least what Telegram asked for.
    func pause(after failures: Int) -> Duration {
        max(min(.seconds(1 << min(failures - 1, 6)), Self.longestPause), .seconds(retryAfter))
    }
}
