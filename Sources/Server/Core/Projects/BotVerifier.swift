import APIModels
import Bots
import HTTPService
import NodeRuntime
import Routing
import Telegram
import Transport
import Wire

/// Asks Telegram about a project's bot before its token or username is saved.
///
/// An outage must not keep an operator from replacing a token, so without a verdict the request
/// goes on as it was typed. `UsernameSync` corrects the username later.
struct BotVerifier: ContextUser {
    let context: APIContext
    let botInquiries: BotInquiries
    private let quota = Quota("bot token checks", each: 16, total: 32)

    private static let timeout: Duration = .seconds(5)

    /// Refuses a new token that Telegram rejects. Otherwise goes on with the bot's username, or
    /// with nil if Telegram was not asked or gave no verdict. `project` is nil for a new one.
    func verify(
        _ body: API.ProjectBody, for project: Project?, _ call: APICall,
        then proceed: @escaping (Text?) throws(Problem) -> Void
    ) throws(Problem) {
        let (given, stored) = (body.token.map { Text($0) }, secrets.botToken(of: project))
        let renames = body.botUsername.map { Text($0) != project?.settings.botUsername } ?? false
        guard let token = given ?? (renames ? stored : nil) else { return try proceed(nil) }
        try call.hold(quota)
        identify(token) { result in
            guard !node.isRetired else { return call.respond(Problem.ending) }
            var username: Text?
            switch result {
            case .success(let bot)?: username = bot.username
            case .failure(let error)? where error.failure.cause == .unauthorized:
                if given != nil, !error.failure.isLoggedOut {
                    return call.respond(Problem.tokenRejected)
                }
            case .failure?, nil:
                if let stored, stored != token, stored.utf8.starts(with: token.utf8) {
                    return call.respond(Self.truncated)
                }
            }
            do throws(Problem) { try proceed(username) } catch { call.respond(error) }
        }
    }

    /// Completes once, with nil after the timeout.
    private func identify(
        _ token: Text, completion: @escaping (Result<BotIdentity, BotCallFailure>?) -> Void
    ) {
        var isLate = false
        let timer = loop.schedule(after: Self.timeout) {
            isLate = true
            completion(nil)
        }
        botInquiries.identify(token: token) { result in
            guard !isLate else { return }
            timer.cancel()
            completion(result)
        }
    }

    private static let truncated = Problem.invalidToken(
        "The bot token is the project's present token without its end.", .format)
}
