import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Wire

/// A guest is a console page that another member served, and that uses this node while its own is
/// away. It presents its failover ticket. Cookies never count across origins: no response has
/// `Access-Control-Allow-Credentials`. See docs/internals/api-and-console.md#console-failover.
extension APIContext {
    /// The WebSocket subprotocol that a guest offers, followed by its ticket.
    static let guestProtocol = "roundhouse-ticket"
    private static let guestScheme = "Ticket "
    private static let guestPaths = ["/api/", "/assets/"]
    private static let guestRequestHeaders =
        "Authorization, Content-Type, Idempotency-Key, If-Match, If-Range, Range, "
        + "\(Agreed.atLeastHeader), \(HTTPRequest.queryHeader)"
    private static let preflightSeconds = 600

    /// The ticket that a request presents as its credential, whether valid or not.
    func presentedTicket(_ request: HTTPRequest) -> String? {
        let places = [
            (request.header("Authorization"), Self.guestScheme),
            (request.header("Sec-WebSocket-Protocol"), Self.guestProtocol + ", "),
        ]
        for case (let value?, let prefix) in places where value.utf8.starts(with: prefix.utf8) {
            return String(decoding: value.utf8.dropFirst(prefix.utf8.count), as: UTF8.self)
        }
        return nil
    }

    /// The ticket of a request, if it is valid and comes from the page that it was issued to.
    func guestTicket(_ request: HTTPRequest) -> MoveTicket? {
        guard let text = presentedTicket(request), let origin = request.header("Origin"),
            member(at: origin) != nil
        else { return nil }
        return validTicket(text, from: origin)
    }

    /// The ticket in a text, if the cluster issued it to this origin and it has not expired.
    func validTicket(_ text: String, from origin: Text) -> MoveTicket? {
        let tickets = node.secrets.signers.compactMap { key, until in
            MoveTicket(text, key: HMACKey(key.moveKey)).flatMap {
                $0.ends.adding(milliseconds: -MoveTicket.milliseconds) <= until ? $0 : nil
            }
        }
        guard let ticket = tickets.first,
            // The upper bound ends tickets from before log time was set back.
            ticket.ends > node.logTime,
            ticket.ends < node.logTime.adding(milliseconds: 2 * MoveTicket.milliseconds),
            ticket.origin == origin
        else { return nil }
        return ticket
    }

    /// The other member whose console has this origin.
    func member(at origin: Text) -> (url: String, isReady: Bool)? {
        guard let asked = ServiceURL(origin.string), asked.path.isEmpty else { return nil }
        return node.knownPeers.first { ServiceURL($0.url)?.origin == asked.origin }
    }

    /// The headers that let a guest read the response; none for any other request.
    func guestHeaders(_ request: HTTPRequest) -> [(name: String, value: String)] {
        guard Self.guestPaths.contains(where: { request.path.starts(with: $0.utf8) }),
            request.method == .options || presentedTicket(request) != nil,
            let origin = request.header("Origin"), member(at: origin) != nil
        else { return [] }
        return [
            ("Access-Control-Allow-Origin", origin.string), ("Access-Control-Expose-Headers", "*"),
            ("Vary", "Origin"),
        ]
    }

    /// Prepares the response to a guest. True if the request was a preflight, which is answered.
    func admitGuest(_ exchange: Exchange) -> Bool {
        let headers = guestHeaders(exchange.request)
        for (name, value) in headers { exchange.addHeader(name, value) }
        guard !headers.isEmpty, exchange.request.method == .options else { return false }
        var response = HTTPResponse(status: 204)
        response.headers.append("Access-Control-Allow-Methods", "GET, POST, PUT, PATCH, DELETE")
        response.headers.append("Access-Control-Allow-Headers", Self.guestRequestHeaders)
        response.headers.append("Access-Control-Max-Age", "\(Self.preflightSeconds)")
        exchange.respond(response)
        return true
    }
}
