import Wire

/// Why a message can't be accepted. The connection that threw it must be closed.
public struct HTTPError: Error, Equatable, Sendable {
    /// The status that a server answers with before it closes.
    public let status: Int
    /// What was wrong, for people.
    public let reason: String

    /// An error of this status.
    public init(_ status: Int, _ reason: String) {
        self.status = status
        self.reason = reason
    }

    /// A problem (RFC 9457) that tells the client.
    public var response: HTTPResponse {
        let (code, title) = words
        var json = JSONWriter()
        json.beginObject()
        json.field("type", "about:blank" as String)
        json.field("title", title)
        json.field("status", status)
        json.field("code", code)
        json.field("detail", reason)
        let hint = status == 503 ? "Try again in a moment" : "Correct the request"
        json.field("hint", "\(hint). The connection has been closed." as String)
        json.endObject()
        var response = HTTPResponse(
            status: status, contentType: "application/problem+json", body: json.bytes)
        // Only the WebSocket handshake throws 405.
        if status == 405 { response.headers.append("Allow", "GET") }
        if status == 503 { response.headers.append("Retry-After", "1") }
        if status == 426 {
            response.headers.append("Upgrade", "websocket")
            response.headers.append("Sec-WebSocket-Version", "13")
        }
        return response
    }
    /// A stable code and a title for the status.
    private var words: (code: String, title: String) {
        switch status {
        case 405: ("method_not_allowed", "Method not allowed")
        case 413: ("too_large", "Body too large")
        case 414: ("target_too_long", "URL too long")
        case 426: ("upgrade_required", "WebSocket upgrade required")
        case 431: ("head_too_large", "Headers too large")
        case 503: ("overloaded", "Overloaded")
        case 417, 501, 505: ("not_supported", "Not supported")
        default: ("malformed", "Malformed request")
        }
    }
}
