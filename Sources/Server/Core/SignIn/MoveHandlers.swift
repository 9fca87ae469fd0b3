import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// A console that loses its node goes on at another one; where that is another host for the
/// browser, the cookie does not follow. So the page fetches a ticket while its node lives, and
/// shows it where it arrives.
struct MoveHandlers: Handlers {
    let context: APIContext
    let signIns: SignInHandlers

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/me/move", scope: .sessions, hasBody: false, giveTicket)
        routes.unauthenticated(.post, "/api/v1/sign-in/move") { exchange in
            context.whenNewEnough(exchange) { result in
                do throws(Problem) {
                    _ = try result.get()
                    try takeTicket(exchange)
                } catch {
                    refuse(exchange, error)
                }
            }
        }
    }

    private func giveTicket(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        guard let origin = call.exchange.request.header("Origin") else { throw .crossSite }
        // A ticket renews itself only while its page cannot return to the node with its cookie.
        let isGuest = context.presentedTicket(call.exchange.request) != nil
        guard isGuest ? context.member(at: origin)?.isReady == false : isConsole(origin) else {
            throw .crossSite
        }
        let ticket = MoveTicket(
            tokenHash: call.caller.tokenHash, agent: call.caller.agent,
            ends: logTime.adding(milliseconds: MoveTicket.milliseconds), origin: origin)
        call.respond(
            API.MoveTicketView(
                ticket: ticket.text(key: HMACKey(secrets.active.moveKey)),
                seconds: MoveTicket.milliseconds / 1000, nodes: node.peerURLs))
    }

    /// Whether an origin is where browsers reach a node, as the nodes' configurations have it. What
    /// `Host` says is no proof here: an agent who writes both by hand would get a ticket for pages
    /// of their own, which sign others in as them.
    private func isConsole(_ origin: Text) -> Bool {
        guard let asked = ServiceURL(origin.string)?.origin else { return false }
        let nodes = [configuration.publicListener.baseURL] + node.peerURLs
        return nodes.contains { ServiceURL($0)?.origin == asked }
    }

    /// Moves the sign-in of a ticket to this address. `from` is what the browser says of the page
    /// that led here: another site can't make it say a console's address, so nobody can make a
    /// browser go on with somebody else's sign-in.
    private func takeTicket(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        let body = try exchange.body(API.MoveBody.self)
        guard let ticket = context.validTicket(body.ticket, from: Text(body.from)) else {
            throw .notSignedIn
        }
        if let caller = context.caller(exchange) {
            // The cookie followed, or another page of this browser was quicker.
            guard caller.agent == ticket.agent, caller.scopes == nil else { throw .notSignedIn }
            return signIns.respondSignedIn(caller.agent, nil, exchange)
        }
        if let refusal = node.refusalOfChanges { throw refusal }
        // The ticket's sign-in may be news from another node.
        context.catchUp(exchange) { moveSignIn(of: ticket, exchange) }
    }

    private func moveSignIn(of ticket: MoveTicket, _ exchange: Exchange) {
        guard state.signIn(tokenHash: ticket.tokenHash) != nil else {
            return refuse(exchange, .notSignedIn)
        }
        let token = SecureRandom.bytes(32)
        let command = Command.moveSignIn(from: ticket.tokenHash, to: SHA256.hash(token))
        node.submit(command) { answer in
            switch answer {
            case .applied(_, .done(let id)): signIns.respondSignedIn(AgentID(id), token, exchange)
            case .applied: refuse(exchange, .notSignedIn)
            case .refused(.noRoom): refuse(exchange, .disksFull)
            case .unknown, .readable: refuse(exchange, .unknownOutcome)
            case .refused: refuse(exchange, .noQuorum)
            }
        }
    }
}

extension ServiceURL {
    /// The site alone. Both names of this machine are one: clusters are tried out under either.
    var origin: ServiceURL {
        var origin = self
        origin.path = ""
        if origin.host == "localhost" { origin.host = "127.0.0.1" }
        return origin
    }
}

extension API {
    /// What lets a page go on at another node.
    struct MoveTicketView: Encodable {
        var ticket: String
        /// How long it is good.
        var seconds: Int64
        /// Where browsers reach the other nodes.
        var nodes: [String]
    }
    /// A page that arrives.
    struct MoveBody: Decodable {
        var ticket: String
        var from: String
    }
}
