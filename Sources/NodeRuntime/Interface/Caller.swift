import HTTP
import Routing

/// Who asks: an agent whose sign-in is good, or an integration that acts for one.
package struct Caller {
    package var agent: AgentID
    package var isAdmin: Bool
    /// SHA-256 of the cookie, or of the API token.
    package var tokenHash: [UInt8]
    /// What the API token may be used for; nil for a sign-in.
    package var scopes: TokenScopes?
    /// The API token; nil for a sign-in.
    package var token: APITokenID?

    package init(
        agent: AgentID, isAdmin: Bool, tokenHash: [UInt8], scopes: TokenScopes? = nil,
        token: APITokenID? = nil
    ) {
        self.agent = agent
        self.isAdmin = isAdmin
        self.tokenHash = tokenHash
        self.scopes = scopes
        self.token = token
    }

    /// Whose private notes may be read here. An administrator makes tokens that act for anybody, so
    /// none reads any.
    package var noteReader: AgentID? { scopes == nil ? agent : nil }

    /// Whether a token's scopes allow a request; a sign-in may ask for anything.
    package func mayAsk(_ method: HTTPMethod, _ pattern: String) -> Bool {
        guard let scopes else { return true }
        if method == .get { return scopes.contains(.read) }
        let changesNothing =
            pattern == "/api/v1/dry-run" || pattern == "/api/v1/projects/*/data-loss"
        if changesNothing, scopes.contains(.read) { return true }
        if pattern == "/api/v1/projects/*/customers/*/profile"
            || pattern == "/api/v1/projects/*/customers/*/outcomes"
        {
            return !scopes.isDisjoint(with: [.sessions, .manage])
        }
        let isOfSessions = ["/api/v1/sessions/", "/api/v1/outbox/", "/api/v1/me/"]
            .contains { pattern.hasPrefix($0) }
        return scopes.contains(isOfSessions ? .sessions : .manage)
    }
}
