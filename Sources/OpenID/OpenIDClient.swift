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
        /// The ID token's claims, and those that the UserInfo endpoint adds.
        package fileprivate(set) var claims: Claims
        package let refreshToken: String?
        /// Why the sign-in does not meet the request's demands, and must be refused.
        package let shortfall: OpenIDFailure?
        /// Why the UserInfo endpoint added nothing. Some providers deny it to clients.
        package fileprivate(set) var userInfoFailure: OpenIDFailure?
    }

    /// What a provider says about a person at a refresh.
    package struct CurrentClaims {
        package fileprivate(set) var claims = Claims(.null)
        /// Those of the UserInfo endpoint alone; nil if the provider has none.
        fileprivate var userInfo: Claims?
        /// Why claims may be missing that the provider usually gives.
        package fileprivate(set) var failure: OpenIDFailure?

        /// Whether only the ID token has a claim. It can then be older than what the UserInfo
        /// endpoint said at an earlier check.
        package func mayBeStale(_ name: String) -> Bool {
            userInfo.map { $0.values(of: name) == nil } ?? false
        }
    }

    private static let maxResponseBytes = 256 << 10
    private static let cacheNanoseconds: Int64 = 60_000_000_000

    private let loop: EventLoop
    private let network: OutgoingNetwork
    /// Anybody can start a sign-in, which should not cost the provider a request each time.
    private var cached: (url: HookURL, provider: ProviderMetadata, until: Int64)?
    /// The key set, until the next discovery. A round of checks thus reads it once.
    private var cachedKeys: (url: HookURL, keys: JSONValue)?

    package init(loop: EventLoop, network: OutgoingNetwork) {
        (self.loop, self.network) = (loop, network)
    }

    /// Reads an issuer's discovery document. Unless it `isFresh`, a recent copy will do.
    package func discover(
        _ issuer: Text, parameters: Text, isFresh: Bool,
        _ completion: @escaping Completion<ProviderMetadata>
    ) {
        guard let url = ProviderMetadata.discoveryURL(of: issuer.string, parameters: parameters)
        else {
            return completion(.failure(.init(.misconfigured, "the issuer is not an https URL")))
        }
        if !isFresh, let cached, cached.url == url, loop.now < cached.until {
            return completion(.success(cached.provider))
        }
        let read = step(completion) { [self] (document: JSONValue) throws(OpenIDFailure) in
            let provider = try ProviderMetadata(document, of: issuer.string)
            (cached, cachedKeys) = ((url, provider, loop.now + Self.cacheNanoseconds), nil)
            completion(.success(provider))
        }
        getObject(url, "the discovery document", read)
    }

    /// Exchanges a code, and verifies the ID token at `now`, in seconds since 1970.
    package func redeem(
        _ code: String, _ request: CodeRequest, _ demands: SignInDemands,
        at registration: Registration, now: Double, _ completion: @escaping Completion<Person>
    ) {
        let read = step(completion) { [self] (tokens: TokenResponse) throws(OpenIDFailure) in
            if let failure = tokens.failure { throw failure }
            guard let idToken = tokens.token("id_token") else {
                throw OpenIDFailure(.invalidToken, "there is no ID token; allow the scope openid")
            }
            let verify = step(completion) { [self] (check: IDTokenCheck) throws(OpenIDFailure) in
                let payload = try check.payload(of: idToken, nonce: request.nonce)
                var person = Person(
                    claims: Claims(payload), refreshToken: tokens.refreshToken,
                    shortfall: demands.shortfall(of: payload))
                userInfo(about: person.claims.subject, tokens, at: registration, check) { result in
                    switch result {
                    case .success(let info): person.claims.add(info)
                    case .failure(let failure): person.userInfoFailure = failure
                    }
                    completion(.success(person))
                }
            }
            // Sign-ins are rare, so each reads the keys again and no rotation can be missed.
            cachedKeys = nil
            tokenCheck(for: registration, now: now, verify)
        }
        post(Self.fields(code, request), to: registration, read)
    }

    /// Uses a refresh token. A failure is `refused` only if the provider accepts the client but not
    /// the token.
    package func refresh(
        _ token: String, at registration: Registration, redirectURI: String,
        _ completion: @escaping Completion<TokenResponse>
    ) {
        let read = step(completion) { [self] (tokens: TokenResponse) throws(OpenIDFailure) in
            guard let failure = tokens.failure else { return completion(.success(tokens)) }
            guard tokens.isAmbiguous else { throw failure }
            // Some providers reject a wrong secret and a revoked token alike. Their response to a
            // made-up code shows whether they accept the client.
            let compare = step(completion) { (probe: TokenResponse) throws(OpenIDFailure) in
                throw probe.failure?.kind == .refused
                    ? OpenIDFailure(.refused, tokens.summary) : failure
            }
            postMadeUpCode(to: registration, redirectURI, compare)
        }
        post([("grant_type", "refresh_token"), ("refresh_token", token)], to: registration, read)
    }

    /// Finds out whether the token endpoint's responses arrive, without risking anybody's token.
    package func probe(
        _ registration: Registration, redirectURI: String,
        _ completion: @escaping Completion<Registration>
    ) {
        let read = step(completion) { (response: TokenResponse) throws(OpenIDFailure) in
            guard response.isProvidersRejection else {
                throw OpenIDFailure(.unreachable, response.summary)
            }
            completion(.success(registration))
        }
        postMadeUpCode(to: registration, redirectURI, read)
    }

    /// Reads a person's claims after a refresh. The UserInfo endpoint takes precedence,
    /// because some providers copy the claims of the first ID token into later ones.
    package func currentClaims(
        of subject: Text, _ tokens: TokenResponse, at registration: Registration, now: Double,
        _ completion: @escaping (CurrentClaims) -> Void
    ) {
        let finish: Completion<CurrentClaims> = { result in
            switch result {
            case .success(let current): completion(current)
            case .failure(let failure): completion(CurrentClaims(failure: failure))
            }
        }
        let read = step(finish) { [self] (check: IDTokenCheck) in
            userInfo(about: subject, tokens, at: registration, check) { result in
                var current = CurrentClaims()
                switch result {
                case .success(let info): current.claims.add(info)
                // A stale ID token must not bring back a group during an outage.
                case .failure(let failure):
                    guard failure.kind == .misconfigured else { return finish(.failure(failure)) }
                }
                if registration.provider.userInfo != nil { current.userInfo = current.claims }
                guard let token = tokens.token("id_token") else { return completion(current) }
                do throws(OpenIDFailure) {
                    let payload = try check.payload(of: token, nonce: nil)
                    guard payload["sub"]?.text == subject else {
                        throw OpenIDFailure(.invalidToken, "the ID token is about another subject")
                    }
                    current.claims.add(payload)
                } catch {
                    current.failure = error
                }
                completion(current)
            }
        }
        tokenCheck(for: registration, now: now, read)
    }

    private func tokenCheck(
        for registration: Registration, now: Double,
        _ completion: @escaping Completion<IDTokenCheck>
    ) {
        let provider = registration.provider
        let read = step(completion) { [self] (keys: JSONValue) in
            cachedKeys = (provider.keys, keys)
            let check = IDTokenCheck(
                issuer: provider.issuer, clientID: registration.clientID, keySet: keys, now: now)
            completion(.success(check))
        }
        if let known = cachedKeys, known.url == provider.keys { return read(.success(known.keys)) }
        getObject(provider.keys, "the key set", read)
    }

    /// The result is null if the provider has no UserInfo endpoint.
    private func userInfo(
        about subject: Text, _ tokens: TokenResponse, at registration: Registration,
        _ check: IDTokenCheck, _ completion: @escaping Completion<JSONValue>
    ) {
        guard let url = registration.provider.userInfo, let access = tokens.token("access_token")
        else { return completion(.success(.null)) }
        let read = step(completion) { (body: [UInt8]) throws(OpenIDFailure) in
            completion(.success(try check.userInfo(body, about: subject)))
        }
        get(url, "the user information", headers: ["Authorization": "Bearer \(access)"], read)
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

    private func postMadeUpCode(
        to registration: Registration, _ redirectURI: String,
        _ completion: @escaping Completion<TokenResponse>
    ) {
        let request = CodeRequest(redirectURI: redirectURI, seed: SecureRandom.bytes(16))
        let code = Base64URL.string(SecureRandom.bytes(24))
        post(Self.fields(code, request), to: registration, completion)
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
        _ completion: @escaping Completion<[UInt8]>
    ) {
        let read = step(completion) { (response: HTTPResponse) throws(OpenIDFailure) in
            let (status, place) = (response.status, url.service.webOrigin + url.target)
            guard status == 200 else {
                throw OpenIDFailure(
                    status >= 500 || status == 429 ? .unreachable : .misconfigured,
                    "the request for \(name) at \(place) got HTTP \(status)")
            }
            completion(.success(response.body))
        }
        send(.get, url, headers, body: "", read)
    }

    private func getObject(
        _ url: HookURL, _ name: String, _ completion: @escaping Completion<JSONValue>
    ) {
        let read = step(completion) { (body: [UInt8]) throws(OpenIDFailure) in
            // Where the JSON is malformed is of no use to anybody.
            guard let object = try? JSONValue.parse(body), object.members != nil else {
                let place = url.service.webOrigin + url.target
                throw OpenIDFailure(.misconfigured, "\(name) at \(place) is not a JSON object")
            }
            completion(.success(object))
        }
        get(url, name, read)
    }

    /// Each request has its own connection. A code or a rotating token works once, so it must not
    /// be lost on a kept connection that the server has just closed.
    private func send(
        _ method: HTTPMethod, _ url: HookURL, _ headers: HTTPHeaders, body: String,
        _ completion: @escaping Completion<HTTPResponse>
    ) {
        var all: HTTPHeaders = [
            "Host": url.service.authority, "User-Agent": "Roundhouse",
            "Accept": "application/json, application/jwt;q=0.9",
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
