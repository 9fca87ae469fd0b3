import HTTP
import Telegram
import Wire

/// Responses in the Bot API's format.
extension HTTPResponse {
    /// What the Bot API answered.
    var botAnswer: BotAnswer {
        .classify(status: status, retryAfter: header("Retry-After"), body: body)
    }

    /// A success; `json` is the encoded result.
    package static func botResult(json: [UInt8], description: String? = nil) -> HTTPResponse {
        var writer = JSONWriter(capacity: json.count + 128)
        writer.beginObject()
        writer.field("ok", true)
        writer.key("result")
        writer.raw(json)
        if let description { writer.field("description", description) }
        writer.endObject()
        return HTTPResponse(status: 200, contentType: "application/json", body: writer.bytes)
    }

    /// An error; `retryAfter` is in seconds.
    package static func botError(
        _ code: Int, _ description: String, retryAfter: Int? = nil
    ) -> HTTPResponse {
        var writer = JSONWriter()
        writer.beginObject()
        writer.field("ok", false)
        writer.field("error_code", code)
        writer.field("description", description)
        if let retryAfter {
            writer.key("parameters")
            writer.beginObject()
            writer.field("retry_after", retryAfter)
            writer.endObject()
        }
        writer.endObject()
        var response = HTTPResponse(
            status: code, contentType: "application/json", body: writer.bytes)
        if let retryAfter { response.headers.append("Retry-After", "\(retryAfter)") }
        return response
    }

    /// A request that breaks the protocol or a limit of the listener.
    package static func botError(_ error: HTTPError) -> HTTPResponse {
        switch error.status {
        case 413: botTooLarge
        case 503: botRetry(afterSeconds: 1)
        default: botError(error.status, "Bad Request: \(error.reason)")
        }
    }

    /// A body above its limit.
    package static var botTooLarge: HTTPResponse { botError(413, "Request Entity Too Large") }

    /// An unknown path.
    package static var botNotFound: HTTPResponse { botError(404, "Not Found") }

    /// Telegram's 429, after which client libraries wait and repeat the call.
    package static func botRetry(afterSeconds seconds: Int) -> HTTPResponse {
        botError(429, "Too Many Requests: retry after \(seconds)", retryAfter: seconds)
    }

    /// A failure of the node or the cluster. Libraries treat it like an outage of Telegram.
    package static func botUnavailable(_ reason: String) -> HTTPResponse {
        botError(502, "Bad Gateway: \(reason)")
    }
}
