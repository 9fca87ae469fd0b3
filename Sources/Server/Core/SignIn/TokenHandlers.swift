import APIModels
import Base
import Crypto
import HTTP
import Routing
import Wire

/// API tokens for integrations. Only a signed-in administrator makes, lists and revokes them; the
/// cluster keeps their hashes alone.
struct TokenHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/tokens", scope: .read) { call throws(Problem) in
            try requireAdministrator(call)
            try call.respondPage(state.apiTokens, id: { $0.id.rawValue }, view: tokenView)
        }
        routes.api(.post, "/tokens", scope: .manage, createToken)
        routes.api(.delete, "/tokens/*", scope: .manage) { call throws(Problem) in
            try requireAdministrator(call)
            let id = try call.id(0, as: APITokenID.self)
            call.perform(.revokeToken(id, by: call.caller.agent))
        }
    }

    /// Tokens do not make or show tokens.
    private func requireAdministrator(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        guard call.caller.isAdmin else { throw .forbidden }
    }

    private func createToken(_ call: APICall) throws(Problem) {
        try requireAdministrator(call)
        let body = try call.body(API.TokenBody.self)
        let name = try API.checked(body.name, "name", 1...100)
        var agent = call.caller.agent
        if let text = body.agent {
            guard let number = Int64(text), state.agent(AgentID(number)) != nil else {
                throw .invalidField("agent", .format, "must be an agent ID.")
            }
            agent = AgentID(number)
        }
        guard let scopes = TokenScopes(words: body.scopes), !scopes.isEmpty else {
            throw .invalidField(
                "scopes", .choice, "must contain one or more of read, sessions and manage.")
        }
        let ends = try tokenEnd(body.expiresAt)
        let secret = SecureRandom.bytes(32)
        let hash = SHA256.hash(secret)
        let command = Command.createToken(
            by: call.caller.agent, name: name, for: agent, tokenHash: hash, scopes: scopes,
            ends: ends)
        call.submit(command) { id in
            guard let token = state.apiTokens.first(where: { $0.id == APITokenID(id) }) else {
                return call.respond(Problem.notFound)
            }
            var view = tokenView(token)
            // A repetition under a key made no second token, and the first one's text is gone.
            if token.tokenHash == hash {
                view.token = Credential.tokenPrefix + Base64URL.string(secret)
            }
            call.respond(view, status: 201)
        }
    }

    /// When a new token ends; nil: when it is revoked.
    private func tokenEnd(_ text: String?) throws(Problem) -> LogTime? {
        guard let text else { return nil }
        guard let end = RFC3339.milliseconds(text).map({ LogTime(milliseconds: $0) }),
            logTime < end
        else {
            throw .invalidField(
                "expiresAt", .range, "must be a time in the future such as 2026-12-31T00:00:00Z.")
        }
        return end
    }

    private func tokenView(_ token: APIToken) -> API.TokenView {
        API.TokenView(
            id: "\(token.id)", name: token.name.string, agent: state.named(token.agent),
            scopes: token.scopes.words, createdAt: token.createdAt.text,
            expiresAt: token.ends?.text)
    }
}

extension API {
    /// An API token as administrators see it.
    struct TokenView: Encodable {
        var id: String
        var name: String
        var agent: Named
        var scopes: [String]
        var createdAt: String
        /// Null: when it is revoked.
        @Null var expiresAt: String?
        /// The token itself: in the answer that made it and never again.
        var token: String?
    }
    /// A new API token; without `agent` it acts for the one who makes it.
    struct TokenBody: Decodable {
        var name: String
        var agent: String?
        var scopes: [String]
        var expiresAt: String?
    }
}
