import HTTP
import Wire

/// What a call is answered with.
enum Reply {
    /// Done.
    case ok(JSONValue, description: Text? = nil)
    /// Not done.
    case error(Int, Text)
    /// Not done: too many calls.
    case tooMany(seconds: Int)
    /// Not done: the group is now the supergroup with this ID.
    case migrated(to: Int64)

    /// The answer as it goes over the wire: the status is the error's code.
    var response: HTTPResponse {
        switch self {
        case .ok(let result, let description):
            let text = description.map(JSONValue.text)
            return .json(
                200, JSONValue(present: ["ok": true, "result": result, "description": text]))
        case .error(let code, let description):
            return Self.failure(code, description)
        case .migrated(let chat):
            return Self.failure(
                400, "Bad Request: group chat was upgraded to a supergroup chat",
                parameters: ["migrate_to_chat_id": .int(chat)])
        case .tooMany(let seconds):
            var response = Self.failure(
                429, Text("Too Many Requests: retry after \(seconds)"),
                parameters: ["retry_after": .int(Int64(seconds))])
            response.headers.append("Retry-After", "\(seconds)")
            return response
        }
    }

    private static func failure(_ code: Int, _ text: Text, parameters: JSONValue? = .none)
        -> HTTPResponse
    {
        let body = JSONValue(present: [
            "ok": false, "error_code": .int(Int64(code)), "description": .text(text),
            "parameters": parameters,
        ])
        return .json(code, body)
    }

    /// The response to every call after `logOut`.
    static var loggedOut: Reply { .error(400, "Logged out") }

    /// A call that is wrong in some way.
    static func bad(_ what: String) -> Reply { .error(400, Text("Bad Request: \(what)")) }

    /// The reply that `body` returns, or the refusal that it throws.
    static func catching(_ body: () throws(BadRequest) -> Reply) -> Reply {
        do { return try body() } catch { return .bad(error.reason) }
    }
}

/// Why a call is refused with status 400.
struct BadRequest: Error {
    let reason: String
    init(_ reason: String) { self.reason = reason }
}
