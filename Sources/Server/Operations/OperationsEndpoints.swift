import Base
import HTTP
import HTTPService
import NodeRuntime

/// What operators and their tools read: health, readiness, metrics, status.
extension APIServer {
    /// The paths of the operations listener that take POST.
    private static let operatorPaths = [
        "/members", "/transfer", "/level", "/password", "/clock", "/key",
    ]

    /// Requests of the operations listener.
    package func routeOperations(_ exchange: Exchange) {
        if exchange.request.method == .post { return operate(exchange) }
        guard exchange.request.method == .get || exchange.request.method == .head else {
            let isChange = APIServer.operatorPaths.contains(exchange.request.pathString)
            var response = HTTPResponse(status: 405)
            response.headers.append("Allow", isChange ? "POST" : "GET, HEAD")
            return exchange.respond(response)
        }
        switch exchange.request.pathString {
        case "/healthz": respondHealth(exchange)
        case "/readyz": respondReady(exchange)
        case "/challenge": respondChallenge(exchange)
        case "/metrics":
            exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "text/plain; version=0.0.4; charset=utf-8",
                    body: Array(node.metricsText.utf8)))
        case "/stalls":
            exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "application/json",
                    body: JSON.encode(services.stalls.report)))
        case "/status":
            if exchange.request.queryItem("hurry") == "1" { node.hurryStores() }
            exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "application/json",
                    body: JSON.encode(node.statusView)))
        case "/routes":
            exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "application/json", body: JSON.encode(routes.list)))
        default:
            exchange.respond(
                HTTPResponse(
                    status: 404, contentType: "text/plain; charset=utf-8",
                    body: Array(
                        "not found; try /healthz /readyz /metrics /status /routes /stalls\n".utf8)
                ))
        }
    }

    /// The process answers.
    func respondHealth(_ exchange: Exchange) {
        exchange.respond(
            HTTPResponse(
                status: 200, contentType: "text/plain; charset=utf-8", body: Array("ok\n".utf8)))
    }

    /// The node can serve: it has a leader and is caught up.
    func respondReady(_ exchange: Exchange) {
        let reason = node.whyNotReady
        // What does not keep it from serving but somebody should know.
        let notes = node.storageNotes.map { "; \($0)" }.joined()
        var response = HTTPResponse(
            status: reason == nil ? 200 : 503, contentType: "text/plain; charset=utf-8",
            body: Array(((reason ?? "ready" + notes) + "\n").utf8))
        if reason != nil { response.headers.append("Retry-After", "1") }
        // Consoles of other nodes ask, which is another origin for a browser. It tells nothing that
        // anybody may not know.
        response.headers.append("Access-Control-Allow-Origin", "*")
        exchange.respond(response)
    }
}
