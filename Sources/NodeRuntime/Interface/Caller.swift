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
}
