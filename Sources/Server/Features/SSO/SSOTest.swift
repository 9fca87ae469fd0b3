import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import OpenID
import Routing
import Wire

/// Ends a set-up test. It takes the steps of a sign-in and of a periodic check, and reports their
/// results instead of storing them.
struct SSOTest: ContextUser {
    let context: APIContext
    let flow: SSOFlow
    let accounts: SSOAccounts
    let visit: SSOFlow.Visit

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
        var currentClaims: [String]
        var warnings: [Warning]
        @Null var refusal: Warning?
        var proof: String
    }
    private struct Tested: Encodable {
        var returnTo: String
        var test: Report
    }

    private var claims: Claims { visit.person.claims }

    func report(_ tested: TestedProvider, _ exchange: Exchange) throws(Problem) {
        guard context.caller(exchange)?.agent == tested.administrator else { throw .ssoExpired }
        check { current, warnings in
            let report = Report(
                provider: .init(tested.provider), subject: claims.subject.string,
                login: claims.login.string, name: claims.name.string, claims: claims.usable,
                currentClaims: current, warnings: warnings + signInWarnings, refusal: refusal,
                proof: tested.sealed(with: secrets, at: logTime))
            context.send(
                .json(Tested(returnTo: visit.attempt.returnTo.string, test: report)), to: exchange)
        }
    }

    /// Why this person could not sign in with the present rules and links.
    private var refusal: Warning? {
        do throws(Problem) {
            _ = try accounts.account(for: try accounts.applicant(of: visit), visit.person)
            return nil
        } catch {
            return Warning(code: error.code, detail: error.detail)
        }
    }

    /// What could refuse other people.
    private var signInWarnings: [Warning] {
        var warnings: [Warning] = []
        if let failure = visit.person.userInfoFailure {
            let detail =
                "With access rules, anybody whose ID token lacks their claim is refused, because "
                + "\(failure.detail)."
            warnings.append(Warning(code: "userinfo_failed", detail: detail))
        }
        if let claim = [state.ssoSettings.claim.string, "groups"].first(where: claims.isOmitted) {
            warnings.append(Warning(code: "group_overage", detail: Problem.overage(of: claim)))
        }
        return warnings
    }

    /// Tries the refresh token. Passes on the names of the claims that a check can read.
    private func check(_ completion: @escaping ([String], [Warning]) -> Void) {
        guard let token = visit.person.refreshToken, !sealed(token).isEmpty else {
            return completion([], [Self.noRefreshToken])
        }
        refresh(token) { result in
            switch result {
            case .failure(let failure):
                let detail = "The refresh token does not work: \(failure.detail)."
                completion([], [Warning(code: "refresh_failed", detail: detail)])
            case .success(let tokens):
                let next = sealed(tokens.refreshToken ?? token)
                keep(next)
                guard !next.isEmpty else { return completion([], [Self.noRefreshToken]) }
                flow.client.currentClaims(
                    of: claims.subject, tokens, at: visit.registration, now: flow.now
                ) { compare($0.claims, completion) }
            }
        }
    }

    private func compare(_ current: Claims, _ completion: @escaping ([String], [Warning]) -> Void) {
        let (names, claim) = (current.usable.keys.sorted(), state.ssoSettings.claim.string)
        let (first, later) = (claims.values(of: claim), current.values(of: claim))
        var warnings = names.isEmpty || (first != nil && later == nil) ? [Self.noCurrentClaims] : []
        if let first, let later, Set(first) != Set(later) { warnings.append(Self.claimsDiffer) }
        refresh(Base64URL.string(SecureRandom.bytes(24))) { result in
            guard case .failure(let failure) = result, failure.kind == .refused else {
                return completion(names, warnings + [Self.refusalUnclear])
            }
            completion(names, warnings)
        }
    }

    private func refresh(
        _ token: String, _ completion: @escaping OpenIDClient.Completion<TokenResponse>
    ) {
        let uri = SSOProvider.redirectURI(at: visit.attempt.origin.string)
        flow.client.refresh(token, at: visit.registration, redirectURI: uri, completion)
    }

    private func sealed(_ token: String) -> [UInt8] {
        secrets.seal(refreshToken: token, of: claims.account, log)
    }

    /// Some providers keep one refresh token per person, so the test has ended the stored one.
    private func keep(_ sealed: [UInt8]) {
        let person = SSOPerson(issuer: visit.provider.issuer, subject: claims.subject)
        guard state.ssoSettings.provider?.clientID == visit.provider.clientID,
            let id = state.linkedAgent(of: person), let link = state.ssoIdentity(of: id)
        else { return }
        // If this is lost, the worst result is that the person must sign in again.
        node.submit(.sso(.renew(id, generation: link.generation, sealedToken: sealed))) { _ in }
    }

    private static let claimsDiffer = Warning(
        code: "claims_differ",
        detail: "The ID token and the user information have different values for the claim that "
            + "rules compare, so permissions would change minutes after each sign-in.")
    private static let noCurrentClaims = Warning(
        code: "no_current_claims",
        detail: "A periodic check cannot read the claim that rules compare, so a person keeps a "
            + "group's permissions until their next sign-in.")
    private static let refusalUnclear = Warning(
        code: "refusal_unclear",
        detail: "The provider did not clearly refuse an invalid refresh token, so Roundhouse may "
            + "not notice that it has disabled a person. Try that with a test person.")
    private static let noRefreshToken = Warning(
        code: "no_refresh_token",
        detail: "The provider issued no refresh token of up to 4,000 bytes, so Roundhouse cannot "
            + "notice that it has disabled a person. Allow refresh tokens for this client, or make "
            + "them shorter.")
}
