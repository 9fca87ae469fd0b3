import Base
import Routing
import Wire

extension API {
    /// A provider without its client secret.
    package struct SSOProviderView: Encodable {
        var issuer: String
        var clientId: String
        var scopes: String
        var parameters: String

        package init(_ provider: SSOProvider) {
            (issuer, clientId) = (provider.issuer.string, provider.clientID.string)
            (scopes, parameters) = (provider.scopes.string, provider.parameters.string)
        }
    }

    struct SSORuleBody: Codable {
        var value: String
        var project: String
        var permissions: [String]
    }

    /// `GET /api/v1/sso`.
    package struct SSOView: Encodable {
        struct Failure: Encodable {
            var since: String
            var detail: String
        }
        @Null var provider: SSOProviderView?
        var redirectUris: [String]
        var name: String
        var passwords: Bool
        var emergencyAdmins: [String]
        var claim: String
        var rules: [SSORuleBody]
        var linked: Int
        var unlinked: Int
        var unchecked: Int
        @Null var checkFailure: Failure?

        package init(_ state: RoutingState, redirectURIs: [String]) {
            let (settings, active) = (state.ssoSettings, state.agents.filter(\.isActive).map(\.id))
            (redirectUris, name) = (redirectURIs, settings.name.string)
            (passwords, claim) = (settings.allowsPasswords, settings.claim.string)
            emergencyAdmins = settings.emergencyAdmins.map { "\($0)" }
            rules = settings.rules.map {
                SSORuleBody(
                    value: $0.value.string, project: "\($0.grant.project)",
                    permissions: $0.grant.permissions.words)
            }
            linked = state.ssoIdentities.count
            unlinked = active.count {
                state.ssoIdentity(of: $0) == nil && !settings.emergencyAdmins.contains($0)
            }
            unchecked = active.count { state.ssoIdentity(of: $0)?.sealedToken.isEmpty == true }
            provider = settings.provider.map(SSOProviderView.init)
            checkFailure = state.ssoCheckFailure.map {
                Failure(since: $0.since.text, detail: $0.detail.string)
            }
        }
    }

    /// `PUT /api/v1/sso`. An absent field stays as it is.
    package struct SSOBody: Decodable {
        private typealias Limits = SSOSettings.Limits

        /// The result of a test, which names the provider.
        package var proof: String?
        var name: String?
        var passwords: Bool?
        var emergencyAdmins: [String]?
        var claim: String?
        var rules: [SSORuleBody]?

        /// The stored settings with these changes, except for the provider.
        package func settings(in state: RoutingState) throws(Problem) -> SSOSettings {
            var new = state.ssoSettings
            if let name { new.name = try checked(name.unpadded, "name", 0...Limits.name) }
            if let claim { new.claim = try checked(claim.unpadded, "claim", 0...Limits.text) }
            if let passwords { new.allowsPasswords = passwords }
            if let emergencyAdmins {
                try Self.checkCount(emergencyAdmins, "emergencyAdmins", Limits.emergencyAdmins)
                let ids = emergencyAdmins.map { AgentID(Int64($0) ?? 0) }
                new.emergencyAdmins = Set(ids).sorted()
            }
            if emergencyAdmins != nil || passwords == false,
                !new.emergencyAdmins.allSatisfy({ state.agent($0)?.hasChosenPassword == true })
            {
                throw .invalidField(
                    "emergencyAdmins", .reference,
                    "must contain the IDs of administrators who have chosen a password.")
            }
            if let rules {
                try Self.checkCount(rules, "rules", Limits.rules)
                new.rules = try checkEach(of: rules, "rules") { rule throws(Problem) in
                    try Self.rule(rule, in: state)
                }
            }
            guard new.rules.isEmpty || !new.claim.isEmpty else {
                throw .invalidField("claim", .required, "must name the claim that rules compare.")
            }
            return new
        }

        private static func checkCount(_ list: some Collection, _ field: String, _ most: Int)
            throws(Problem)
        {
            guard list.count > most else { return }
            throw .invalidField(field, .count, "must have at most \(most) entries.")
        }

        private static func rule(_ body: SSORuleBody, in state: RoutingState) throws(Problem)
            -> SSORule
        {
            guard let project = Int64(body.project).flatMap({ state.project(ProjectID($0)) }),
                project.lifecycle != .deleted
            else { throw .invalidField("project", .reference, "must be a project ID.") }
            guard let permissions = Permissions(words: body.permissions), !permissions.isEmpty
            else {
                let names = Permissions.names.map(\.1).joined(separator: ", ")
                throw .invalidField("permissions", .choice, "must contain one or more of \(names).")
            }
            return SSORule(
                value: try checked(body.value.unpadded, "value", 1...Limits.text),
                grant: SSOGrant(permissions, in: project.id))
        }
    }

    /// An account's link, as administrators see it.
    struct SSOLink: Encodable {
        var subject: String
        var label: String
        var status: String

        init(_ identity: SSOIdentity) {
            (subject, label) = (identity.person.subject.string, identity.label.string)
            let check = identity.sealedToken.isEmpty ? "unchecked" : "checked"
            status = identity.isSuspended ? "suspended" : check
        }
    }

    /// An account's link to a provider that is not in use.
    struct FormerSSOLink: Encodable {
        var issuer: String
        var subject: String
        var label: String

        init(_ identity: SSOIdentity) {
            (issuer, subject) = (identity.person.issuer.string, identity.person.subject.string)
            label = identity.label.string
        }
    }

    /// How the caller can sign in.
    struct OwnSSO: Encodable {
        var name: String
        var linked: Bool
        var hasPassword: Bool
        var mayUsePassword: Bool

        /// Nil while company sign-in is off.
        init?(_ agent: Agent, in state: RoutingState) {
            guard state.ssoSettings.provider != nil else { return nil }
            (name, linked) = (state.ssoSettings.name.string, state.ssoIdentity(of: agent.id) != nil)
            // An unlinked account can have signed in with a generated password.
            hasPassword = agent.hasChosenPassword || !linked
            mayUsePassword = state.mayUsePassword(agent.id)
        }
    }
}
