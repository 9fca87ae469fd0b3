import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Raft

/// Opens the WebSocket over which a console gets its updates.
struct LiveHandlers: Handlers {
    let context: APIContext
    private let live: LiveHub
    private let consoles: Quota

    init(context: APIContext, live: LiveHub) {
        (self.context, self.live) = (context, live)
        consoles = Quota("consoles", each: context.configuration.limits.consolesOfOneAccount)
    }

    func addRoutes(to routes: Routes) {
        routes.unauthenticated(.get, "/api/v1/live", authenticate)
    }

    private func authenticate(_ exchange: Exchange) throws(Problem) {
        guard let origin = exchange.request.header("Origin"),
            context.isOwnOrigin(origin, exchange) || context.guestTicket(exchange.request) != nil
        else { throw .crossSite }
        context.whenCallerIsCertain(exchange) { result in
            do throws(Problem) {
                _ = try result.get()
                open(exchange, for: try context.authorizedCaller(exchange, scope: .read))
            } catch {
                refuse(exchange, error)
            }
        }
    }

    private func open(_ exchange: Exchange, for caller: Caller) {
        guard caller.scopes == nil else { return refuse(exchange, .needsScope) }
        guard live.count < configuration.limits.consoles, !node.isStopping,
            quotas.requests.take(for: .account(caller.agent)) != nil
        else {
            return refuse(exchange, .overloaded)
        }
        guard let ticket = consoles.take(for: .account(caller.agent)) else {
            let problem = Problem.accountLimit(
                "This account already has \(consoles.each) consoles open on this node.",
                hint: "Close a console tab, or raise limits.consolesPerAccount.")
            return refuse(exchange, problem)
        }
        do {
            var response = try WebSocketHandshake.response(to: exchange.request, sha1: SHA1.hash)
            if context.presentedTicket(exchange.request) != nil {
                response.headers.append("Sec-WebSocket-Protocol", APIContext.guestProtocol)
            }
            let after = exchange.request.queryItem("after").flatMap { UInt64($0.string) }
            let hidden = exchange.request.queryItem("hidden").map { UInt32($0.string) ?? 0 }
            guard let (connection, first) = exchange.upgrade(response) else { return }
            live.open(
                connection, first: first, caller: caller, requests: quotas.requests,
                after: after.map { LogIndex($0) }, hiddenSeconds: hidden, ticket: ticket)
        } catch {
            exchange.respond(error.response)
        }
    }
}
