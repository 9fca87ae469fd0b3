import APIModels
import Base
import Crypto
import NodeRuntime
import OpenID
import Routing
import Wire

/// A person whom the provider has confirmed. Sealed, it is a link that awaits confirmation.
struct SSOApplicant: SSOEnvelope {
    static let purpose = Secrets.Purpose.ssoConfirmation

    var attempt: SSOAttempt
    var person: SSOPerson
    var label: Text
    var sealedToken: [UInt8]
    /// The claim's values that have a rule; nil if the provider left the claim out.
    var values: [Text]?

    /// How refusals name the company account.
    var account: String { (label.isEmpty ? person.subject : label).string }
}

extension SSOApplicant {
    func encode(into writer: inout ByteWriter) {
        writer.put(attempt)
        writer.put(person)
        writer.put(label)
        writer.blob(sealedToken)
        writer.put(values)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            attempt: try reader.take(), person: try reader.take(), label: try reader.take(),
            sealedToken: try reader.blob(), values: try reader.take())
    }
}

/// Decides which account a person gets. A sign-in and the set-up test both use it.
struct SSOAccounts: ContextUser {
    let context: APIContext
    let passwords: Passwords

    /// A hash that no password matches.
    var noPassword: Text { Text(configuration.limits.scrypt.decoy(isProvisional: true)) }

    func applicant(of visit: SSOFlow.Visit) throws(Problem) -> SSOApplicant {
        let (claims, settings) = (visit.person.claims, state.ssoSettings)
        var values = claims.ruleValues(settings, of: claims.account, log)
        if values == nil, !claims.isOmitted(settings.claim.string) {
            if let failure = visit.person.userInfoFailure, !settings.rules.isEmpty {
                throw Problem(failure).naming(claims.account)
            }
            // Many providers send no claim for a person who has left their last group.
            values = []
        }
        let token = visit.person.refreshToken
        return SSOApplicant(
            attempt: visit.attempt,
            person: SSOPerson(issuer: visit.provider.issuer, subject: claims.subject),
            label: claims.label,
            sealedToken: secrets.seal(refreshToken: token, of: claims.account, log),
            values: values.map { Array(Set(settings.rules.map(\.value)).intersection($0)) })
    }

    /// The account that is linked to the person, or that a rule creates.
    func account(for applicant: SSOApplicant, _ person: OpenIDClient.Person) throws(Problem)
        -> SSOSignIn.Account
    {
        if let id = state.linkedAgent(of: applicant.person) {
            guard
                state.agent(id)?.isActive == true || state.ssoIdentity(of: id)?.isSuspended == true
            else { throw .ssoAccountInactive(applicant.account) }
            return .linked(id)
        }
        guard let grants = state.ssoSettings.grants(for: applicant.values) else {
            throw .ssoOverage(applicant.account, claim: state.ssoSettings.claim.string)
        }
        guard !grants.isEmpty else { throw .ssoNoAccount(applicant.account) }
        // An outage must not leave the account with another login or name than the person has.
        if let failure = person.userInfoFailure, failure.kind == .unreachable,
            person.claims.texts("preferred_username", "name").count < 2
        {
            throw Problem(failure).naming(applicant.account)
        }
        let login = person.claims.login
        guard passwords.loginIndex.lookAlikes(of: login.string, in: node.state).isEmpty else {
            throw .ssoLoginTaken(login, applicant.account)
        }
        return .new(
            login: login, name: person.claims.name, passwordHash: noPassword,
            loginKey: LoginIndex.hash(of: login))
    }
}
