import Wire

/// The opening handshake of RFC 6455, section 4. No extension and no subprotocol is agreed on.
public enum WebSocketHandshake {
    /// The answer to a `Sec-WebSocket-Key`. This module is pure, so the caller supplies SHA-1.
    public static func accept(key: [UInt8], sha1: ([UInt8]) -> [UInt8]) -> [UInt8] {
        Base64.encode(sha1(key + Array("258EAFA5-E914-47DA-95CA-C5AB0DC85B11".utf8)))
    }

    /// Whether a request asks for a WebSocket at all.
    public static func isUpgrade(_ request: HTTPRequest) -> Bool {
        request.headers.hasToken("Upgrade", "websocket")
            && request.headers.hasToken("Connection", "upgrade")
    }

    /// The 101 response to an upgrade request, or why there can't be one (400, 405, 426).
    ///
    /// Whether the origin may connect is the caller's to check first.
    public static func response(
        to request: HTTPRequest, sha1: ([UInt8]) -> [UInt8]
    ) throws(HTTPError) -> HTTPResponse {
        guard isUpgrade(request) else {
            throw HTTPError(426, "this endpoint requires a WebSocket upgrade")
        }
        guard request.method == .get else {
            throw HTTPError(405, "a WebSocket handshake must use GET")
        }
        guard request.minorVersion >= 1 else {
            throw HTTPError(400, "a WebSocket handshake requires HTTP/1.1")
        }
        guard request.body.isEmpty else {
            throw HTTPError(400, "a WebSocket handshake must not have a body")
        }
        guard request.headers.all("Sec-WebSocket-Version") == [Array("13".utf8)] else {
            throw HTTPError(426, "Sec-WebSocket-Version must be 13")
        }
        let keys = request.headers.all("Sec-WebSocket-Key")
        guard keys.count == 1, let nonce = Base64.decode(keys[0]), nonce.count == 16,
            Base64.encode(nonce) == keys[0]
        else {
            throw HTTPError(400, "Sec-WebSocket-Key must be 16 bytes in Base64")
        }
        var response = HTTPResponse(
            status: 101, headers: ["Upgrade": "websocket", "Connection": "Upgrade"])
        response.headers.append("Sec-WebSocket-Accept", accept(key: keys[0], sha1: sha1))
        return response
    }
}
