import Base
import Crypto
import HTTP
import Transport
import Wire

/// The parts of a provider's discovery document that the code flow needs.
package struct ProviderMetadata {
    private static let discoveryPath = "/.well-known/openid-configuration"
    private static let usefulScopes = ["openid", "profile", "email", "offline_access"]
    /// The parameters that the flow depends on, which an administrator cannot replace.
    package static let reservedParameters: Set<Text> = [
        "response_type", "response_mode", "client_id", "redirect_uri", "scope", "state", "nonce",
        "code_challenge", "code_challenge_method", "request", "request_uri",
    ]

    /// The issuer, exactly as the provider's ID tokens must name it.
    package let issuer: String
    /// The scopes to request unless an administrator lists others.
    package let defaultScopes: String
    private let authorization: HookURL
    let token: HookURL
    let keys: HookURL
    let userInfo: HookURL?
    /// Whether the client secret goes into the body, because HTTP Basic is not supported.
    let wantsSecretInBody: Bool

    /// Where an issuer's document is; nil if the text is no issuer. With the parameter `appid`,
    /// Entra ID's document leads to the application's own signing keys.
    package static func discoveryURL(of issuer: String, parameters: Text) -> HookURL? {
        let application = URLEncoding.items(parameters.utf8).last { $0.name == "appid" }
        let query = application.map { "?" + formEncoded([("appid", $0.value.string)]) } ?? ""
        return base(of: issuer).flatMap { secureURL($0 + discoveryPath + query) }
    }

    /// People paste an issuer with or without its last slash, or paste the document's URL.
    package static func base(of issuer: String) -> String? {
        ServiceURL.normalized(issuer).map {
            $0.hasSuffix(discoveryPath) ? String($0.dropLast(discoveryPath.count)) : $0
        }
    }

    /// Secrets and tokens travel without TLS only within this machine.
    private static func secureURL(_ text: String) -> HookURL? {
        guard let url = HookURL(text) else { return nil }
        let (host, port) = (url.service.host, url.service.port)
        let isLocal = host == "localhost" || SocketAddress(ip: host, port: port)?.isLoopback == true
        return url.service.isSecure || isLocal ? url : nil
    }

    init(_ document: JSONValue, of expected: String) throws(OpenIDFailure) {
        func endpoint(_ name: String) throws(OpenIDFailure) -> HookURL {
            guard let url = document[name]?.string.flatMap(Self.secureURL) else {
                throw OpenIDFailure(
                    .misconfigured, "the discovery document has no https URL in \(name)")
            }
            return url
        }
        func list(_ name: String) -> [String]? { document[name]?.elements?.compactMap(\.string) }

        issuer = document["issuer"]?.string ?? ""
        guard Self.base(of: issuer) == Self.base(of: expected) else {
            throw OpenIDFailure(
                .misconfigured,
                "the discovery document names another issuer, \(OpenIDFailure.quote(issuer))")
        }
        authorization = try endpoint("authorization_endpoint")
        token = try endpoint("token_endpoint")
        keys = try endpoint("jwks_uri")
        userInfo = document["userinfo_endpoint"]?.string.flatMap(Self.secureURL)
        let scopes = ["openid"] + (list("scopes_supported") ?? Self.usefulScopes)
        defaultScopes = Self.usefulScopes.filter(scopes.contains).joined(separator: " ")
        let methods = list("token_endpoint_auth_methods_supported") ?? []
        wantsSecretInBody =
            methods.contains("client_secret_post") && !methods.contains("client_secret_basic")
    }

    /// The provider's page to which the browser goes. `parameters` is a query string. If the
    /// sign-in `isFresh`, the provider is asked not to reuse its session.
    package func authorizationURL(
        clientID: String, scopes: String, parameters: Text, state: String, isFresh: Bool,
        _ request: CodeRequest
    ) -> String {
        var extra = URLEncoding.items(parameters.utf8).map { ($0.name.string, $0.value.string) }
        if isFresh {
            // Some providers take one value only, but others need consent for a refresh token.
            let asksConsent = extra.contains { $0 == "prompt" && $1.contains("consent") }
            extra.removeAll { name, _ in name == "prompt" }
            // Google does not list the value `login`, and rejects values that it does not know.
            let prompt = issuer == "https://accounts.google.com" ? "select_account" : "login"
            extra.append(("prompt", asksConsent ? "\(prompt) consent" : prompt))
        }
        let query = formEncoded(
            [
                ("response_type", "code"), ("client_id", clientID),
                ("redirect_uri", request.redirectURI), ("scope", scopes), ("state", state),
                ("nonce", request.nonce), ("code_challenge_method", "S256"),
                ("code_challenge", Base64URL.string(SHA256.hash(Array(request.verifier.utf8)))),
            ] + extra)
        let separator = authorization.target.contains("?") ? "&" : "?"
        return authorization.service.webOrigin + authorization.target + separator + query
    }
}

/// The values that tie an authorization code to the request for it.
package struct CodeRequest {
    let redirectURI: String
    let nonce: String
    /// The PKCE code verifier.
    let verifier: String

    /// Derives the values from a random seed, which must stay secret.
    package init(redirectURI: String, seed: [UInt8]) {
        self.redirectURI = redirectURI
        nonce = Base64URL.string(HMACKey(seed).mac(Array("nonce".utf8)))
        verifier = Base64URL.string(HMACKey(seed).mac(Array("verifier".utf8)))
    }
}

func formEncoded(_ fields: [(String, String)]) -> String {
    fields.map { "\(URLEncoding.string($0))=\(URLEncoding.string($1))" }.joined(separator: "&")
}
