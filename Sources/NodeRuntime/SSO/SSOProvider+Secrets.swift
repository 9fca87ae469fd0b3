import APIModels
import Base
import OpenID
import Routing
import Wire

extension SSOProvider {
    /// The path to which a provider sends the browser back.
    package static let callbackPath = "/api/v1/sign-in/sso/callback"

    /// The redirect URI of the console at a public URL.
    package static func redirectURI(at url: String) -> String {
        (ServiceURL(url)?.webOrigin ?? url) + callbackPath
    }

    /// Discovers the provider's endpoints, and decrypts the client secret.
    package func resolve(
        with client: OpenIDClient, _ secrets: Keyring, isFresh: Bool,
        _ completion: @escaping OpenIDClient.Completion<OpenIDClient.Registration>
    ) {
        guard let secret = secrets.open(sealedSecret, for: .ssoSecret) else {
            let detail = "the client secret was encrypted with another cluster key; enter it again"
            return completion(.failure(OpenIDFailure(.misconfigured, detail)))
        }
        client.discover(issuer, parameters: parameters, isFresh: isFresh) { result in
            completion(
                result.map { .init(provider: $0, clientID: clientID.string, secret: secret.string) }
            )
        }
    }
}

extension Keyring {
    /// Encrypts a refresh token; empty if there is none, or if it is too long to store.
    package func seal(refreshToken: String?, of account: String, _ log: Log) -> [UInt8] {
        let sealed = refreshToken.map { seal(Text($0), for: .refreshToken) } ?? []
        guard sealed.count > FieldLimits.secret else { return sealed }
        log.warning(
            "a refresh token is too long to keep, so its account cannot be checked",
            ["account": .text(account), "bytes": .count(refreshToken?.utf8.count ?? 0)])
        return []
    }
}

extension Claims {
    /// The values of the claim that the rules compare; nil if it is absent. Logs an overage.
    package func ruleValues(_ settings: SSOSettings, of account: String, _ log: Log) -> [Text]? {
        let name = settings.claim.string
        if isOmitted(name) {
            log.warning(
                "the sign-in provider left out a claim (group overage), so permissions stay",
                ["account": .text(account), "claim": .text(name)])
        }
        return values(of: name)?.map { Text($0) }
    }
}
