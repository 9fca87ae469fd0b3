import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import OpenID
import Routing
import Wire

/// The authorization code flow: sends a browser to the provider, and verifies what it brings back.
/// Sign-ins, links and tests share it. Loop's thread only.
final class SSOFlow: ContextUser {
    /// The query with which the provider sent the browser back.
    struct Return: Decodable {
        var state: String
        var code: String?
        var error: String?
        var errorDescription: String?
        var iss: String?
    }

    /// A visit that the provider has confirmed.
    struct Visit {
        var attempt: SSOAttempt
        var provider: SSOProvider
        var registration: OpenIDClient.Registration
        var person: OpenIDClient.Person
    }

    private struct Started: Encodable { var url: String }

    private static let secretBytes = 16
    private static let maxReturnBytes = 256
    private static let maxCodeBytes = 8192
    /// Per network and node. This only spares the provider, and a whole office can share a network.
    private static let rejectedCodesPerMinute = 60

    let context: APIContext
    let client: OpenIDClient
    private let calls = Quota("company sign-ins", each: 32, total: 64)
    private var gate = PasswordGate(perMinute: rejectedCodesPerMinute)

    init(context: APIContext, client: OpenIDClient) {
        (self.context, self.client) = (context, client)
    }

    /// The public URLs of all nodes, including those that are down.
    var publicURLs: [String] {
        Set([configuration.publicListener.baseURL] + node.knownPeers.map(\.url))
            .filter { !$0.isEmpty }.sorted()
    }

    func activeProvider() throws(Problem) -> SSOProvider {
        guard let provider = state.ssoSettings.provider else { throw .ssoOff }
        return provider
    }

    /// Runs a step of a request. If it throws, the refusal is logged and sent.
    func run(_ exchange: Exchange, _ step: () throws(Problem) -> Void) {
        guard !node.isRetired else { return refuse(exchange, .ending) }
        do {
            try step()
        } catch {
            context.failedSignIns.count(exchange)
            log.info(
                "company sign-in refused",
                [
                    "problem": .text(error.code), "reason": .text(error.detail),
                    "account": .text(error.account ?? ""),
                    "address": .text(exchange.clientAddress.string),
                ])
            refuse(exchange, error)
        }
    }

    /// The completion of a call to the provider, which holds a share of the node's calls.
    func step<Value>(_ exchange: Exchange, _ next: @escaping (Value) throws(Problem) -> Void)
        throws(Problem) -> OpenIDClient.Completion<Value>
    {
        var ticket = calls.take(for: .client(at: exchange.clientAddress))
        guard ticket != nil else { throw .overloaded }
        return { [self] result in
            ticket = nil
            run(exchange) { () throws(Problem) in try next(result.mapError(Problem.init).get()) }
        }
    }

    // MARK: To the provider

    /// Responds with the URL of the provider's page. If the sign-in `isFresh`, the provider is
    /// asked not to reuse its session.
    func start(
        _ goal: SSOAttempt.Goal, returnTo: String?, isFresh: Bool, needsConfirmation: Bool = false,
        _ exchange: Exchange
    ) throws(Problem) {
        let provider = try provider(for: goal)
        var attempt = SSOAttempt(
            goal: goal, seed: SecureRandom.bytes(Self.secretBytes), origin: try origin(exchange),
            returnTo: try Self.page(returnTo ?? "#/"), startedAt: node.clusterTime,
            needsConfirmation: needsConfirmation)
        // An existing cookie stays, so that the attempts of several tabs all work.
        let secret = cookie(of: attempt, exchange) ?? SecureRandom.bytes(Self.secretBytes)
        attempt.binding = Self.binding(of: attempt, to: secret, provider)
        let respond = try step(exchange) { [self] (metadata: ProviderMetadata) in
            let url = metadata.authorizationURL(
                clientID: provider.clientID.string, scopes: provider.scopes.string,
                parameters: provider.parameters, state: attempt.sealed(with: secrets, at: logTime),
                isFresh: isFresh, attempt.codeRequest)
            var response = HTTPResponse.json(Started(url: url))
            response.headers.append(
                "Set-Cookie",
                "\(attempt.cookieName)=\(Base64URL.string(secret)); Path=/; HttpOnly; SameSite=Lax"
                    + "; Max-Age=\(SSOAttempt.lifetimeMilliseconds / 1000)"
                    + (attempt.isSecure ? "; Secure" : ""))
            context.send(response, to: exchange)
        }
        client.discover(provider.issuer, parameters: provider.parameters, isFresh: false, respond)
    }

    /// The sender chooses `Host` and `Origin`, so only a configured address becomes a redirect URI.
    private func origin(_ exchange: Exchange) throws(Problem) -> Text {
        let own = configuration.publicListener.baseURL
        guard let asked = ServiceURL(exchange.request.header("Origin")?.string ?? own),
            publicURLs.contains(where: { ServiceURL($0)?.webOrigin == asked.webOrigin })
        else { throw .ssoWrongAddress(own) }
        return Text(asked.webOrigin)
    }

    private static func page(_ address: String) throws(Problem) -> Text {
        guard address.hasPrefix("#/"), address.utf8.count <= maxReturnBytes,
            address.utf8.allSatisfy({ (0x20...0x7e).contains($0) })
        else {
            throw .invalidField(
                "returnTo", .format,
                "must be a page of the console: #/ and printable ASCII, at most \(maxReturnBytes) "
                    + "bytes in all.")
        }
        return Text(address)
    }

    private func provider(for goal: SSOAttempt.Goal) throws(Problem) -> SSOProvider {
        if case .test(let tested) = goal { tested.provider } else { try activeProvider() }
    }

    private func cookie(of attempt: SSOAttempt, _ exchange: Exchange) -> [UInt8]? {
        let secret = exchange.request.cookie(attempt.cookieName).flatMap {
            Base64URL.decode($0.utf8)
        }
        return secret?.count == Self.secretBytes ? secret : nil
    }

    private static func binding(of attempt: SSOAttempt, to secret: [UInt8], _ provider: SSOProvider)
        -> [UInt8]
    {
        let bound = [Text(attempt.seed), provider.issuer, provider.clientID].encodedAlone()
        return Array(HMACKey(secret).mac(bound).prefix(secretBytes))
    }

    // MARK: Back from the provider

    /// Throws unless this browser began the attempt, with the provider that is now in effect.
    func provider(of attempt: SSOAttempt, _ exchange: Exchange) throws(Problem) -> SSOProvider {
        let provider = try provider(for: attempt.goal)
        guard let secret = cookie(of: attempt, exchange),
            constantTimeEqual(attempt.binding, Self.binding(of: attempt, to: secret, provider))
        else { throw .ssoExpired }
        return provider
    }

    /// The cluster's wall clock, in seconds since 1970.
    var now: Double { Double(node.clusterTime.milliseconds) / 1000 }

    /// Calls `proceed` if this browser began the attempt and the provider confirms the person.
    func finish(
        _ body: Return, _ exchange: Exchange, _ proceed: @escaping (Visit) throws(Problem) -> Void
    ) throws(Problem) {
        let attempt = try SSOAttempt(sealed: body.state, with: secrets, at: logTime)
        let provider = try provider(of: attempt, exchange)
        guard Text(body.iss ?? provider.issuer.string) == provider.issuer else {
            throw Problem(OpenIDFailure(.invalidToken, "the response came from another issuer"))
        }
        if let error = body.error { throw .ssoDenied(error, body.errorDescription) }
        let code = try API.checked(body.code, "code", 1...Self.maxCodeBytes).string
        // The code works once, so it is kept for a retry if the sign-in could not be stored.
        if let refusal = node.refusalOfChanges { throw refusal }
        let guess = PasswordGate.Attempt(
            login: "", network: ClientNetwork(exchange.clientAddress), isKnown: true)
        guard gate.verdict(on: guess, now: loop.now) != .refused else {
            throw Passwords.tooManySignIns
        }
        let redeem = try step(exchange) {
            [self] (registration: OpenIDClient.Registration) throws(Problem) in
            let next = try step(exchange) { (person: OpenIDClient.Person) throws(Problem) in
                if let shortfall = person.shortfall {
                    throw Problem(shortfall).naming(person.claims.account)
                }
                try proceed(
                    Visit(
                        attempt: attempt, provider: provider, registration: registration,
                        person: person))
            }
            let demands = SignInDemands(
                parameters: provider.parameters,
                startedAt: attempt.startedAt.map { Double($0.milliseconds) / 1000 } ?? now)
            client.redeem(code, attempt.codeRequest, demands, at: registration, now: now) {
                [self] result in
                if case .failure(let failure) = result, failure.kind == .refused {
                    gate.end(guess, isRight: false, now: loop.now)
                }
                next(result)
            }
        }
        provider.resolve(with: client, secrets, isFresh: false, redeem)
    }
}

extension SSOAttempt {
    fileprivate var isSecure: Bool { origin.string.hasPrefix("https://") }
    fileprivate var cookieName: Text { isSecure ? "__Host-roundhouse-sso" : "roundhouse-sso" }
}
