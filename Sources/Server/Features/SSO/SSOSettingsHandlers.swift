import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import OpenID
import Routing
import Wire

/// Lets administrators test and configure company sign-in, and unlink accounts.
struct SSOSettingsHandlers: Handlers {
    let context: APIContext
    let flow: SSOFlow

    private static let maxSecretBytes = 512

    private struct Test: Decodable {
        var issuer: String?
        var clientId: String?
        var clientSecret: String?
        var scopes: String?
        var parameters: String?
        var returnTo: String?
    }
    private struct Warning: Encodable {
        var code: String
        var detail: String
    }
    private struct Report: Encodable {
        var provider: API.SSOProviderView
        var subject: String
        var login: String
        var name: String
        var claims: [String: [String]]
        var warnings: [Warning]
        var proof: String
    }
    private struct Tested: Encodable {
        var returnTo: String
        var test: Report
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/sso", scope: .read) { call throws(Problem) in
            try requireAdministrator(call)
            respondSettings(call)
        }
        routes.api(.put, "/sso", scope: .manage, update)
        routes.api(.delete, "/sso", scope: .manage, turnOff)
        routes.api(.post, "/sso/test", scope: .manage, test)
        routes.api(.delete, "/agents/*/sso", scope: .manage) { call throws(Problem) in
            try call.requireSignIn()
            try requireAdministrator(call)
            call.perform(.sso(.unlink(try call.id(0, as: AgentID.self), by: call.caller.agent)))
        }
    }

    private func requireAdministrator(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        guard node.level >= .fifth else { throw .needsLevel }
    }

    /// Whoever chooses the provider could avoid the two-factor requirement, which a token may not.
    private func authorizeChange(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        try requireAdministrator(call)
        try call.requireIndependentSignIn()
    }

    private func respondSettings(_ call: APICall) {
        let uris = flow.publicURLs.map(SSOProvider.redirectURI)
        call.respond(API.SSOView(state, redirectURIs: uris), setting: .sso)
    }

    private func update(_ call: APICall) throws(Problem) {
        try authorizeChange(call)
        let body = try call.body(API.SSOBody.self)
        // Absent fields are taken from this node's state.
        context.catchUp(call.exchange) { () throws(Problem) in
            var settings = try body.settings(in: state)
            if let proof = body.proof {
                let tested = try TestedProvider(sealed: proof, with: secrets, at: logTime)
                guard tested.administrator == call.caller.agent else { throw .ssoExpired }
                settings.provider = tested.provider
            }
            guard settings.provider != nil else {
                throw .invalidField(
                    "proof", .required, "is required to turn company sign-in on.",
                    hint: "Test the provider first, and send the proof from its result.")
            }
            try checkCallerKeepsAccess(under: settings, call)
            call.submit(.sso(.configure(settings, by: call.caller.agent))) { _ in
                respondSettings(call)
            }
        }
    }

    private func turnOff(_ call: APICall) throws(Problem) {
        try authorizeChange(call)
        context.catchUp(call.exchange) { () throws(Problem) in
            var settings = state.ssoSettings
            (settings.provider, settings.allowsPasswords) = (nil, true)
            try checkCallerKeepsAccess(under: settings, call)
            call.perform(.sso(.configure(settings, by: call.caller.agent)))
        }
    }

    private func checkCallerKeepsAccess(under new: SSOSettings, _ call: APICall) throws(Problem) {
        guard let link = state.ssoIdentity(of: call.caller.agent),
            link.person.issuer != new.provider?.issuer,
            state.agent(call.caller.agent)?.hasChosenPassword == false
        else { return }
        throw .ssoPasswordNeeded("You have no password, so you could not sign in afterwards.")
    }

    // MARK: The test

    private func test(_ call: APICall) throws(Problem) {
        try authorizeChange(call)
        let body = try call.body(Test.self)
        var provider = try candidate(body)
        let start = try flow.step(call.exchange) { (metadata: ProviderMetadata) throws(Problem) in
            provider.issuer = try API.checked(
                metadata.issuer, "issuer", 1...SSOSettings.Limits.text)
            if provider.scopes.isEmpty { provider.scopes = Text(metadata.defaultScopes) }
            let tested = TestedProvider(provider: provider, administrator: call.caller.agent)
            try flow.start(.test(tested), returnTo: body.returnTo, call.exchange)
        }
        flow.client.discover(provider.issuer.string, isFresh: true, start)
    }

    private func candidate(_ body: Test) throws(Problem) -> SSOProvider {
        let most = SSOSettings.Limits.text
        let issuer = try API.checked(body.issuer?.unpadded, "issuer", 1...most)
        guard let url = ProviderMetadata.discoveryURL(of: issuer.string) else {
            throw .invalidField(
                "issuer", .format, "must be an https URL such as https://login.example.com.")
        }
        guard !url.isPrivate || configuration.ssoAllowsPrivate else {
            throw .privateAddress(
                "Nodes send no sign-in requests", setting: "sso.allowPrivate", field: "issuer")
        }
        let clientID = try API.checked(body.clientId?.unpadded, "clientId", 1...most)
        let scopes = try API.checked(body.scopes ?? "", "scopes", 0...most).string
            .split { $0.isWhitespace || $0 == "," }
        guard scopes.isEmpty || scopes.contains("openid") else {
            throw .invalidField("scopes", .choice, "must include openid.")
        }
        let parameters = try API.checked(body.parameters?.unpadded ?? "", "parameters", 0...most)
        for (name, _) in URLEncoding.items(parameters.utf8)
        where ProviderMetadata.reservedParameters.contains(name) {
            throw .invalidField("parameters", .choice, "must not set \(name).")
        }
        return SSOProvider(
            issuer: issuer, clientID: clientID,
            sealedSecret: try sealedSecret(body.clientSecret?.unpadded, issuer, clientID),
            scopes: Text(scopes.joined(separator: " ")), parameters: parameters)
    }

    /// The stored secret is never sent to another issuer.
    private func sealedSecret(_ typed: String?, _ issuer: Text, _ clientID: Text) throws(Problem)
        -> [UInt8]
    {
        if typed?.isEmpty ?? true, let stored = state.ssoSettings.provider,
            stored.clientID == clientID,
            ProviderMetadata.base(of: stored.issuer.string)
                == ProviderMetadata.base(of: issuer.string)
        {
            return stored.sealedSecret
        }
        let secret = try API.checked(typed, "clientSecret", 1...Self.maxSecretBytes)
        return secrets.seal(secret, for: .ssoSecret)
    }

    /// Ends a test whose sign-in worked: tries its refresh token, and responds with the findings.
    func report(_ tested: TestedProvider, _ visit: SSOFlow.Visit, _ exchange: Exchange)
        throws(Problem)
    {
        guard context.caller(exchange)?.agent == tested.administrator else { throw .ssoExpired }
        let respond = { (warnings: [Warning]) in
            let claims = visit.person.claims
            let report = Report(
                provider: .init(tested.provider), subject: claims.subject.string,
                login: claims.login.string, name: claims.name.string, claims: claims.usable,
                warnings: warnings, proof: tested.sealed(with: secrets, at: logTime))
            context.send(
                .json(Tested(returnTo: visit.attempt.returnTo.string, test: report)), to: exchange)
        }
        guard let token = visit.person.refreshToken, !secrets.seal(refreshToken: token).isEmpty
        else { return respond([Self.noRefreshToken]) }
        let uri = SSOProvider.redirectURI(at: visit.attempt.origin.string)
        flow.client.refresh(token, at: visit.registration, redirectURI: uri) { result in
            switch result {
            case .failure(let failure):
                let detail = "The refresh token does not work: \(failure.detail)."
                respond([Warning(code: "refresh_failed", detail: detail)])
            case .success(let new):
                keep(new ?? token, from: visit)
                let madeUp = Base64URL.string(SecureRandom.bytes(24))
                flow.client.refresh(madeUp, at: visit.registration, redirectURI: uri) {
                    guard case .failure(let failure) = $0, failure.kind == .refused else {
                        return respond([Self.refusalUnclear])
                    }
                    respond([])
                }
            }
        }
    }

    /// Some providers keep one refresh token per person, so the test has ended the stored one.
    private func keep(_ refreshToken: String, from visit: SSOFlow.Visit) {
        let person = SSOPerson(issuer: visit.provider.issuer, subject: visit.person.claims.subject)
        guard state.ssoSettings.provider?.clientID == visit.provider.clientID,
            let id = state.linkedAgent(of: person), let link = state.ssoIdentity(of: id)
        else { return }
        let sealed = secrets.seal(refreshToken: refreshToken)
        // If this is lost, the worst result is that the person must sign in again.
        node.submit(.sso(.renew(id, generation: link.generation, sealedToken: sealed))) { _ in }
    }

    private static let refusalUnclear = Warning(
        code: "refusal_unclear",
        detail: "The provider did not clearly refuse an invalid refresh token, so Roundhouse may "
            + "not notice that it has disabled a person. Try that with a test person.")
    private static let noRefreshToken = Warning(
        code: "no_refresh_token",
        detail: "The provider issued no refresh token of up to 4,000 bytes, so Roundhouse cannot "
            + "notice that it has disabled a person. Allow refresh tokens for this client.")
}
