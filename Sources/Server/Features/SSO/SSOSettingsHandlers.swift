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
        var fresh: Bool?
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
            try flow.start(
                .test(tested), returnTo: body.returnTo, isFresh: body.fresh == true, call.exchange)
        }
        flow.client.discover(provider.issuer, parameters: provider.parameters, isFresh: true, start)
    }

    private func candidate(_ body: Test) throws(Problem) -> SSOProvider {
        let most = SSOSettings.Limits.text
        var issuer = try API.checked(body.issuer?.unpadded, "issuer", 1...most)
        var query = body.parameters?.unpadded ?? ""
        // The query of Entra ID's discovery URL is kept among the parameters.
        if let start = issuer.string.firstRange(of: "?appid=")?.lowerBound {
            let others = query.split(separator: "&").filter { !$0.hasPrefix("appid=") }
            query = (others + [issuer.string[start...].dropFirst()]).joined(separator: "&")
            issuer = Text(String(issuer.string[..<start]))
        }
        let parameters = try API.checked(query, "parameters", 0...most)
        guard let url = ProviderMetadata.discoveryURL(of: issuer.string, parameters: parameters)
        else {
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
        for (name, value) in URLEncoding.items(parameters.utf8) {
            guard !ProviderMetadata.reservedParameters.contains(name) else {
                throw .invalidField("parameters", .choice, "must not set \(name).")
            }
            guard name != "max_age" || UInt64(value.string) != nil else {
                throw .invalidField("parameters", .format, "must give max_age in whole seconds.")
            }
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
}
