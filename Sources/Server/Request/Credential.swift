import APIModels
import Crypto
import HTTPService
import NodeRuntime
import Routing
import Wire

/// What a request shows to say who sent it, as the hash under which the cluster would know it.
enum Credential {
    /// The cookie of a sign-in.
    case cookie(hash: [UInt8])
    /// An API token, in `Authorization: Bearer`.
    case token(hash: [UInt8])

    /// What every token begins with, so that people and scanners know one when they see it.
    static let tokenPrefix = "rh_"
    /// How `Authorization` says that a token follows, in lower case.
    private static let bearerScheme = "bearer "

    /// Nil where there is none, or none of a form that a node gives out.
    init?(_ exchange: Exchange) {
        let header = exchange.request.header("Authorization")?.string ?? ""
        if !header.isEmpty, header.lowercased().hasPrefix(Self.bearerScheme) {
            let scheme = Self.bearerScheme + Self.tokenPrefix
            guard header.lowercased().hasPrefix(scheme),
                let hash = Self.hash(Array(header.utf8.dropFirst(scheme.utf8.count)))
            else { return nil }
            self = .token(hash: hash)
        } else {
            guard let cookie = exchange.request.cookie(exchange.cookieName),
                let hash = Self.hash(cookie.utf8)
            else { return nil }
            self = .cookie(hash: hash)
        }
    }

    private static func hash(_ encoded: [UInt8]) -> [UInt8]? {
        guard let secret = Base64URL.decode(encoded), secret.count == 32 else { return nil }
        return SHA256.hash(secret)
    }
}

extension Exchange {
    /// The name of a sign-in's cookie: over TLS one that no other host or path can set.
    var cookieName: Text { isSecure ? "__Host-roundhouse" : "roundhouse" }
}

extension APIContext {
    /// Who sent a request, by this node's state; nil without a good sign-in or API token.
    func caller(_ exchange: Exchange) -> Caller? { credential(exchange).flatMap(caller) }

    /// A ticket stands for the cookie of its sign-in, and replaces any other credential.
    func credential(_ exchange: Exchange) -> Credential? {
        guard presentedTicket(exchange.request) != nil else { return Credential(exchange) }
        return guestTicket(exchange.request).map { .cookie(hash: $0.tokenHash) }
    }

    /// The sender of a request, if the credential is valid for the route. `known` is the result
    /// of `whenCallerIsCertain`, which saves a second lookup.
    func authorizedCaller(
        _ exchange: Exchange, scope: TokenScopes, beforeEnrolment: Bool = false,
        known: Caller? = nil
    ) throws(Problem) -> Caller {
        guard let caller = known ?? caller(exchange) else { throw .notSignedIn }
        if let scopes = caller.scopes, scopes.isDisjoint(with: scope) { throw .needsScope }
        if known == nil, mustEnrol(caller), !beforeEnrolment {
            throw Problem(
                403, "enrolment_required", "Two-factor sign-in must be set up",
                detail: "An administrator requires two-factor sign-in, and this account has not "
                    + "set it up.",
                hint: "Set it up in the console, or run `roundhouse two-factor enable`.")
        }
        return caller
    }

    /// Goes on once a nil from `caller` can be believed. A credential that does not count here may
    /// have been given out by another node a moment ago, so this one catches up first. So does a
    /// sign-in that seems to lack a required second factor. The result has the caller if neither
    /// was the case.
    func whenCallerIsCertain(
        _ exchange: Exchange, _ proceed: @escaping (Result<Caller?, Problem>) -> Void
    ) {
        guard let credential = credential(exchange) else { return proceed(.success(nil)) }
        if let caller = caller(credential), !mustEnrol(caller) {
            return proceed(.success(caller))
        }
        whenCurrent(exchange) { proceed($0.map { nil }) }
    }

    private func mustEnrol(_ caller: Caller) -> Bool {
        caller.scopes == nil && read { $0.mustEnrol(caller.agent, tokenHash: caller.tokenHash) }
    }

    private func caller(_ credential: Credential) -> Caller? { read { caller(credential, in: $0) } }

    private func caller(_ credential: Credential, in state: RoutingState) -> Caller? {
        switch credential {
        case .cookie(let hash):
            guard let signIn = state.signIn(tokenHash: hash), signIn.expires > node.logTime,
                let agent = state.agent(signIn.agent), agent.isActive
            else { return nil }
            return Caller(agent: agent.id, isAdmin: agent.isAdmin, tokenHash: hash)
        case .token(let hash):
            guard let token = state.apiToken(hash: hash), token.counts(at: node.logTime),
                let agent = state.agent(token.agent), agent.isActive
            else { return nil }
            return Caller(
                agent: agent.id, isAdmin: agent.isAdmin, tokenHash: hash, scopes: token.scopes,
                token: token.id)
        }
    }
}
