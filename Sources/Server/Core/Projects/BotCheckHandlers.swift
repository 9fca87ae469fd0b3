import APIModels
import Bots
import HTTPService
import Routing
import Telegram
import Wire

/// `POST /api/v1/bots/check`: asks Telegram which bot a token belongs to. Stores nothing.
struct BotCheckHandlers: Handlers {
    let context: APIContext
    let botInquiries: BotInquiries
    private let quota = Quota("bot token checks", each: 2, total: 4)

    private struct Body: Decodable {
        var token: String
        var project: String?
    }
    private struct Bot: Encodable {
        var id: String
        var username: String
        var name: String
    }

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/bots/check", scope: .manage, checkBot)
    }

    private func checkBot(_ call: APICall) throws(Problem) {
        guard call.managesAnything else { throw .forbidden }
        let body = try call.body(Body.self)
        let project = body.project.flatMap { Int64($0) }.map { ProjectID($0) }
        guard project.map({ call.mayManage($0) }) ?? call.caller.isAdmin else { throw .forbidden }
        guard let token = BotToken.extract(from: Text(body.token.plain)) else {
            throw .invalidToken("The text contains no bot token.", .format)
        }
        try call.hold(quota)
        botInquiries.identify(token: token) { result in
            switch result {
            case .success(let bot):
                call.respond(
                    Bot(id: "\(bot.id)", username: bot.username.string, name: bot.name.string))
            case .failure(let error) where error.failure.isLoggedOut:
                call.respond(error.problem(note: "The token could not be checked."))
            case .failure(let error) where error.failure.cause == .unauthorized:
                call.respond(Problem.tokenRejected)
            case .failure(let error):
                var problem = error.problem(note: "The token could not be checked.")
                // The advice for the other causes is about webhooks and polling.
                if problem.retryAfter == nil {
                    problem.hint = "Check the node's connection to Telegram, then try again."
                }
                call.respond(problem)
            }
        }
    }
}
