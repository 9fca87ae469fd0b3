import Bots
import HTTP
import HTTPService
import Routing
import Wire

/// The methods that a node answers from the program's backlog, by their lowercase names.
enum UpdateMethod: String {
    case getUpdates = "getupdates"
    case setWebhook = "setwebhook"
    case deleteWebhook = "deletewebhook"
    case getWebhookInfo = "getwebhookinfo"
    case logOut = "logout"
    case close
}

/// An authenticated Bot API call of a bot program. It is answered exactly once.
struct ProgramCall {
    let project: ProjectID
    let arguments: BotArguments
    let exchange: Exchange

    /// Answers with a result.
    func respond(_ result: JSONValue, description: String? = nil) {
        respond(.botResult(json: result.serialized(), description: description))
    }

    /// Answers with an error, such as `refuse(400, "Bad Request: bad webhook")`.
    func refuse(_ code: Int, _ description: String) { respond(.botError(code, description)) }

    /// Answers with a response in the Bot API's format.
    func respond(_ response: HTTPResponse) { exchange.respond(response) }
}
