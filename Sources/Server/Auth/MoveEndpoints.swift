import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Wire

/// A console that loses its node goes on at another one; where that is another host for the
/// browser, the cookie does not follow. So the page fetches a ticket while its node lives, and
/// shows it where it arrives.
extension APIServer {
    func addMoveRoutes(_ routes: inout Router) {
        api(.post, "/api/v1/me/move", &routes) { server, call throws(Problem) in
            try server.giveTicket(call)
        }
        routes.add(.post, "/api/v1/sign-in/move") { [unowned self] exchange, _ in
            whenNewEnough(exchange) { [unowned self] result in
                if case .failure(let problem) = result { return refuse(exchange, problem) }
                do throws(Problem) {
                    try takeTicket(exchange)
                } catch {
                    refuse(exchange, error)
                }
            }
        }
    }

    private func giveTicket(_ call: APICall) throws(Problem) {
        guard call.caller.scopes == nil else { throw .needsScope }
        guard node.level >= .second else { throw .needsLevel }
        guard let origin = call.exchange.request.header("Origin") else { throw .crossSite }
        // A ticket renews itself only while its page cannot return to the node with its cookie.
        let isGuest = presentedTicket(call.exchange.request) != nil
        guard isGuest ? member(at: origin)?.isReady == false : isConsole(origin) else {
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
        try refuseCrossSite(exchange)
        let body = try exchange.body(API.MoveBody.self)
        guard let ticket = validTicket(body.ticket, from: Text(body.from)) else {
            throw .notSignedIn
        }
        if let caller = caller(exchange) {
            // The cookie followed, or another page of this browser was quicker.
            guard caller.agent == ticket.agent, caller.scopes == nil else { throw .notSignedIn }
            return respondSignedIn(caller.agent, nil, exchange)
        }
        if let refusal = node.refusalOfChanges { throw refusal }
        // The ticket's sign-in may be news from another node.
        whenCurrent(exchange) { [self] result in
            if case .failure(let problem) = result { return refuse(exchange, problem) }
            moveSignIn(of: ticket, exchange)
        }
    }

    /// The ticket in a text, if the cluster issued it to this origin and it has not expired.
    func validTicket(_ text: String, from origin: Text) -> MoveTicket? {
        let tickets = secrets.signers.compactMap { key, until in
            MoveTicket(text, key: HMACKey(key.moveKey)).flatMap {
                $0.ends.adding(milliseconds: -MoveTicket.milliseconds) <= until ? $0 : nil
            }
        }
        guard let ticket = tickets.first,
            // The upper bound ends tickets from before log time was set back.
            ticket.ends > logTime,
            ticket.ends < logTime.adding(milliseconds: 2 * MoveTicket.milliseconds),
            ticket.origin == origin
        else { return nil }
        return ticket
    }

    private func moveSignIn(of ticket: MoveTicket, _ exchange: Exchange) {
        guard state.signIn(tokenHash: ticket.tokenHash) != nil else {
            return refuse(exchange, .notSignedIn)
        }
        let token = SecureRandom.bytes(32)
        let command = Command.moveSignIn(from: ticket.tokenHash, to: SHA256.hash(token))
        node.submit(command) { [self] answer in
            switch answer {
            case .applied(_, .done(let id)): respondSignedIn(AgentID(id), token, exchange)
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
