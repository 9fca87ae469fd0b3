import Base
import Crypto
import HTTP
import HTTPService
import Transport
import Wire

/// Calls OpenID Connect providers. Callers limit how many calls run at once. Loop's thread only.
package final class OpenIDClient {
    package typealias Completion<Value> = (Result<Value, OpenIDFailure>) -> Void

    /// A provider, and this cluster's credentials there.
    package struct Registration {
        package let provider: ProviderMetadata
        fileprivate let clientID: String
        fileprivate let secret: String

        package init(provider: ProviderMetadata, clientID: String, secret: String) {
            (self.provider, self.clientID, self.secret) = (provider, clientID, secret)
        }
    }

    /// A person who has signed in.
    package struct Person {
        package fileprivate(set) var claims: Claims
        package let refreshToken: String?
    }

    /// How much a sign-in depends on the UserInfo endpoint, which some providers deny to clients.
    package enum Need { case unnecessary, optional, required }

    private static let maxResponseBytes = 256 << 10
    private static let cacheNanoseconds: Int64 = 60_000_000_000

    private let loop: EventLoop
    private let network: OutgoingNetwork
    /// Anybody can start a sign-in, which should not cost the provider a request each time.
    private var cached: (provider: ProviderMetadata, until: Int64)?

    package init(loop: EventLoop, network: OutgoingNetwork) {
        (self.loop, self.network) = (loop, network)
    }

    /// Reads an issuer's discovery document. Unless it `isFresh`, a recent copy will do.
    package func discover(
        _ issuer: String, isFresh: Bool, _ completion: @escaping Completion<ProviderMetadata>
    ) {
        if !isFresh, let cached, cached.provider.issuer == issuer, loop.now < cached.until {
            return completion(.success(cached.provider))
        }
        guard let url = ProviderMetadata.discoveryURL(of: issuer) else {
            return completion(.failure(.init(.misconfigured, "the issuer is not an https URL")))
        }
        let read = step(completion) { [self] (document: JSONValue) throws(OpenIDFailure) in
            let provider = try ProviderMetadata(document, of: issuer)
            cached = (provider, loop.now + Self.cacheNanoseconds)
            completion(.success(provider))
        }
        get(url, "the discovery document", read)
    }

    /// Exchanges a code, and verifies the ID token at `now`, in seconds since 1970. `userInfo` gets
    /// the token's claims, and decides whether those of the UserInfo endpoint are added.
    package func redeem(
        _ code: String, _ request: CodeRequest, at registration: Registration, now: Double,
        userInfo: @escaping (Claims) -> Need, _ completion: @escaping Completion<Person>
    ) {
        let provider = registration.provider
        let check = IDTokenCheck(
            issuer: provider.issuer, clientID: registration.clientID, nonce: request.nonce, now: now
        )
        let read = step(completion) { [self] (tokens: TokenResponse) throws(OpenIDFailure) in
            if let failure = tokens.failure { throw failure }
            guard let idToken = tokens.token("id_token") else {
                throw OpenIDFailure(.invalidToken, "there is no ID token; allow the scope openid")
            }
            let verify = step(completion) { [self] (keys: JSONValue) throws(OpenIDFailure) in
                let person = Person(
                    claims: try check.claims(of: idToken, keySet: keys),
                    refreshToken: tokens.token("refresh_token"))
                let need = userInfo(person.claims)
                guard need != .unnecessary, let url = provider.userInfo,
                    let access = tokens.token("access_token")
                else { return completion(.success(person)) }
                addUserInfo(to: person, from: url, access) { result in
                    guard need == .optional, case .failure(let failure) = result,
                        failure.kind == .misconfigured
                    else { return completion(result) }
                    completion(.success(person))
                }
            }
            // Sign-ins are rare, so each reads the keys again and no rotation can be missed.
            get(provider.keys, "the key set", verify)
        }
        post(Self.fields(code, request), to: registration, read)
    }

    /// Uses a refresh token. The result is its replacement, if the provider issued one. A failure
    /// is `refused` only if the provider accepts the client but not the token.
    package func refresh(
        _ token: String, at registration: Registration, redirectURI: String,
        _ completion: @escaping Completion<String?>
    ) {
        let read = step(completion) { [self] (tokens: TokenResponse) throws(OpenIDFailure) in
            guard let failure = tokens.failure else {
                let new = tokens.token("refresh_token")
                return completion(.success(new == token ? nil : new))
            }
            guard tokens.isAmbiguous else { throw failure }
            // Some providers reject a wrong secret and a revoked token alike. Their response to a
            // made-up code shows whether they accept the client.
            let compare = step(completion) { (probe: TokenResponse) throws(OpenIDFailure) in
                throw probe.failure?.kind == .refused
                    ? OpenIDFailure(.refused, tokens.summary) : failure
            }
            let request = CodeRequest(redirectURI: redirectURI, seed: SecureRandom.bytes(16))
            let code = Base64URL.string(SecureRandom.bytes(24))
            post(Self.fields(code, request), to: registration, compare)
        }
        post([("grant_type", "refresh_token"), ("refresh_token", token)], to: registration, read)
    }

    private func addUserInfo(
        to person: Person, from url: HookURL, _ accessToken: String,
        _ completion: @escaping Completion<Person>
    ) {
        let read = step(completion) { (info: JSONValue) throws(OpenIDFailure) in
            guard info["sub"]?.text == person.claims.subject else {
                throw OpenIDFailure(.invalidToken, "the user information is about another subject")
            }
            var person = person
            person.claims.add(info)
            completion(.success(person))
        }
        get(url, "the user information", headers: ["Authorization": "Bearer \(accessToken)"], read)
    }

    // MARK: Requests

    /// A completion that passes a value to `next`, and any failure to the final `completion`.
    private func step<Value, Final>(
        _ completion: @escaping Completion<Final>,
        _ next: @escaping (Value) throws(OpenIDFailure) -> Void
    ) -> Completion<Value> {
        { result in
            do throws(OpenIDFailure) { try next(result.get()) } catch {
                completion(.failure(error))
            }
        }
    }

    private static func fields(_ code: String, _ request: CodeRequest) -> [(String, String)] {
        [
            ("grant_type", "authorization_code"), ("code", code),
            ("redirect_uri", request.redirectURI), ("code_verifier", request.verifier),
        ]
    }

    private func post(
        _ fields: [(String, String)], to registration: Registration,
        _ completion: @escaping Completion<TokenResponse>
    ) {
        var fields = fields
        var headers: HTTPHeaders = ["Content-Type": "application/x-www-form-urlencoded"]
        if registration.provider.wantsSecretInBody {
            fields += [
                ("client_id", registration.clientID), ("client_secret", registration.secret),
            ]
        } else {
            let pair = [registration.clientID, registration.secret].map(URLEncoding.string)
            let encoded = Base64.encode(Array(pair.joined(separator: ":").utf8))
            headers.append("Authorization", "Basic \(Text(encoded))")
        }
        send(.post, registration.provider.token, headers, body: formEncoded(fields)) {
            completion($0.map(TokenResponse.init))
        }
    }

    private func get(
        _ url: HookURL, _ name: String, headers: HTTPHeaders = [:],
        _ completion: @escaping Completion<JSONValue>
    ) {
        let read = step(completion) { (response: HTTPResponse) throws(OpenIDFailure) in
            let (status, place) = (response.status, url.service.webOrigin + url.target)
            guard status == 200 else {
                throw OpenIDFailure(
                    status >= 500 || status == 429 ? .unreachable : .misconfigured,
                    "the request for \(name) at \(place) got HTTP \(status)")
            }
            // Where the JSON is malformed is of no use to anybody.
            guard let object = try? JSONValue.parse(response.body), object.members != nil else {
                throw OpenIDFailure(.misconfigured, "\(name) at \(place) is not a JSON object")
            }
            completion(.success(object))
        }
        send(.get, url, headers, body: "", read)
    }

    /// Each request has its own connection. A code or a rotating token works once, so it must not
    /// be lost on a kept connection that the server has just closed.
    private func send(
        _ method: HTTPMethod, _ url: HookURL, _ headers: HTTPHeaders, body: String,
        _ completion: @escaping Completion<HTTPResponse>
    ) {
        var all: HTTPHeaders = [
            "Host": url.service.authority, "User-Agent": "Roundhouse", "Accept": "application/json",
        ]
        all.append(contentsOf: headers)
        var limits = ServiceClient.Limits(connections: 1)
        limits.answerBytes = Self.maxResponseBytes
        let client = network.client(
            of: url.service, name: url.service.authority, limits: limits, loop: loop)
        let request = HTTPRequest(
            method: method, target: Array(url.target.utf8), headers: all, body: Array(body.utf8),
            keepAlive: false)
        client.send(request) { result in
            withExtendedLifetime(client) {
                switch result {
                case .success(let response): completion(.success(response))
                case .failure(.notSent(let reason)), .failure(.lost(let reason)):
                    completion(.failure(OpenIDFailure(.unreachable, reason)))
                }
            }
        }
    }
}
