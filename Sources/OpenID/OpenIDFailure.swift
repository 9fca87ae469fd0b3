/// Why a step of OpenID Connect failed.
package struct OpenIDFailure: Error, Equatable {
    package enum Kind {
        /// There was no response, or the provider is overloaded or broken.
        case unreachable
        /// The provider's documents or the client's registration are not usable.
        case misconfigured
        /// The provider refused the code or refresh token.
        case refused
        /// The ID token failed a check.
        case invalidToken
        /// The person did not sign in as recently or as strongly as the request demanded.
        case weakSignIn
    }

    private static let maxQuotedCharacters = 200

    package let kind: Kind
    /// For people and logs. It contains no token, code or secret.
    package let detail: String

    package init(_ kind: Kind, _ detail: String) { (self.kind, self.detail) = (kind, detail) }

    /// A provider's text, shortened and without control characters, to be part of a detail.
    package static func quote(_ text: String?) -> String {
        let visible = (text ?? "").unicodeScalars.prefix(maxQuotedCharacters).map {
            $0.properties.generalCategory == .control ? " " : Character($0)
        }
        return "\"\(String(visible))\""
    }
}
