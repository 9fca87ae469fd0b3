import HTTP
import HTTPService
import NodeRuntime

/// What operators and their tools read: health, readiness, metrics, status.
struct MonitoringHandlers: Handlers {
    let context: APIContext
    let stalls: StallWatch
    let operators: OperatorHandlers
    /// The routes own these handlers, and `APIServer` owns the routes.
    unowned let routes: Routes

    func addRoutes(to routes: Routes) {
        routes.unauthenticated(.get, "/healthz", respondHealth)
        routes.unauthenticated(.get, "/readyz", respondReady)
    }

    /// Requests of the operations listener.
    func routeOperations(_ exchange: Exchange) {
        if exchange.request.method == .post { return operators.operate(exchange) }
        guard exchange.request.method == .get || exchange.request.method == .head else {
            let isChange = operators.handler(at: exchange.request.pathString) != nil
            var response = HTTPResponse(status: 405)
            response.headers.append("Allow", isChange ? "POST" : "GET, HEAD")
            return exchange.respond(response)
        }
        switch exchange.request.pathString {
        case "/healthz": respondHealth(exchange)
        case "/readyz": respondReady(exchange)
        case "/challenge": operators.respondChallenge(exchange)
        case "/metrics":
            exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "text/plain; version=0.0.4; charset=utf-8",
                    body: Array(node.metricsText.utf8)))
        case "/stalls": exchange.respond(.json(stalls.report))
        case "/status":
            if exchange.request.queryItem("hurry") == "1" { node.hurryStores() }
            exchange.respond(.json(node.statusView))
        case "/routes": exchange.respond(.json(routes.router.list))
        default:
            let hint = "not found; try /healthz /readyz /metrics /status /routes /stalls\n"
            exchange.respond(.text(hint, status: 404))
        }
    }

    /// The process answers.
    private func respondHealth(_ exchange: Exchange) { exchange.respond(.text("ok\n")) }

    /// The node can serve: it has a leader and is caught up.
    private func respondReady(_ exchange: Exchange) {
        let reason = node.whyNotReady
        // What does not keep it from serving but somebody should know.
        let notes = node.storageNotes.map { "; \($0)" }.joined()
        var response = HTTPResponse.text(
            (reason ?? "ready" + notes) + "\n", status: reason == nil ? 200 : 503)
        if reason != nil { response.headers.append("Retry-After", "1") }
        // Consoles of other nodes ask, which is another origin for a browser. It tells nothing that
        // anybody may not know.
        response.headers.append("Access-Control-Allow-Origin", "*")
        exchange.respond(response)
    }
}
