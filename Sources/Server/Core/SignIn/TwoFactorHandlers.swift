import APIModels
import Base
import Crypto
import Foundation
import HTTP
import Routing
import Wire

/// Enrols, replaces and removes second factors, and sets whether they are required.
struct TwoFactorHandlers: Handlers {
    let context: APIContext
    let passwords: Passwords
    let codeCheck: CodeCheck

    /// For this long after a sign-in, its code also confirms changes to the second factor.
    private static let recentSignInMilliseconds: Int64 = 5 * 60_000
    /// The longest account name in an authenticator app, so that the URI fits into a QR code.
    private static let maxLabelBytes = 96

    private struct Status: Encodable {
        var enabled: Bool
        var required: Bool
        var recoveryCodesLeft: Int
    }
    private struct NewSecret: Encodable {
        var secret: String
        var uri: String
        /// The rows of the URI's QR code, with 1 for a dark module.
        var qr: [String]
    }
    private struct Enrolment: Decodable {
        var password: String
        var secret: String
        var code: String
        /// Of the second factor that is being replaced.
        var currentCode: String?
    }
    private struct Confirmation: Decodable {
        var password: String
        var code: String?
    }
    private struct RecoveryCodes: Encodable { var recoveryCodes: [String] }
    private struct PolicyChange: Decodable, HasReadOnlyFields {
        static let readOnlyFields: Set<String> = ["notEnrolled"]

        var required: Bool
    }
    private struct Policy: Encodable {
        var required: Bool
        /// Active accounts without a second factor, except those that use only company sign-in.
        var notEnrolled: Int
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/me/two-factor", scope: .read, beforeEnrolment: true, showStatus)
        routes.api(
            .post, "/me/two-factor/secret", scope: .sessions, hasBody: false, beforeEnrolment: true,
            suggestSecret)
        routes.api(.post, "/me/two-factor", scope: .sessions, beforeEnrolment: true, enrol)
        routes.api(.post, "/me/two-factor/disable", scope: .sessions, disableTwoFactor)
        routes.api(.post, "/me/recovery-codes", scope: .sessions, replaceRecoveryCodes)
        routes.api(.delete, "/agents/*/two-factor", scope: .manage, resetTwoFactor)
        routes.api(.get, "/two-factor", scope: .read) { call throws(Problem) in
            guard call.caller.isAdmin else { throw .forbidden }
            call.respond(policy)
        }
        routes.api(.put, "/two-factor", scope: .manage, setPolicy)
    }

    // MARK: The caller's own second factor

    private func showStatus(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let factor = state.twoFactor(of: call.caller.agent)
        call.respond(
            Status(
                enabled: factor != nil, required: state.isTwoFactorRequired,
                recoveryCodesLeft: factor?.recoveryHashes.count ?? 0))
    }

    /// Nothing is stored until `enrol` gets the secret back, with the password and a code.
    private func suggestSecret(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        guard let agent = state.agent(call.caller.agent) else { throw .notSignedIn }
        let secret = Base32.string(SecureRandom.bytes(TOTP.secretBytes))
        // A colon would end the issuer's name.
        let account = Text("\(agent.login)@\(configuration.cluster)".filter { $0 != ":" })
        let unreserved = CharacterSet(charactersIn: "-._@").union(.alphanumerics)
        let label = account.prefix(bytes: Self.maxLabelBytes).string
            .addingPercentEncoding(withAllowedCharacters: unreserved)
        let uri = "otpauth://totp/Roundhouse:\(label ?? "")?secret=\(secret)&issuer=Roundhouse"
        call.offLoop { () -> [String] in
            guard let symbol = QRCode(Array(uri.utf8)) else { return [] }
            return (0..<symbol.size).map { y in
                (0..<symbol.size).map { symbol.isDark($0, y) ? "1" : "0" }.joined()
            }
        } completion: { rows in
            call.respond(NewSecret(secret: secret, uri: uri, qr: rows))
        }
    }

    private func enrol(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let body = try call.body(Enrolment.self)
        guard let secret = Base32.decode(TypedCode.normalized(body.secret)),
            secret.count == TOTP.secretBytes
        else { throw .invalidField("secret", .format, "must be 32 Base32 characters.") }
        guard let step = codeCheck.step(of: TypedCode.normalized(body.code), secret: secret) else {
            throw .wrongCode
        }
        confirm(body.password, code: body.currentCode, call) { replaces in
            let (codes, hashes) = TypedCode.newRecoveryCodes()
            let factor = TwoFactor(
                sealedSecret: secrets.seal(Text(secret), for: .twoFactorSecret),
                recoveryHashes: hashes, step: step)
            let command = SecurityCommand.enableTwoFactor(
                call.caller.agent, factor, tokenHash: Text(call.caller.tokenHash),
                replaces: replaces)
            context.commit(.security(command), call.exchange) { outcome in
                switch outcome {
                case .done: call.respond(RecoveryCodes(recoveryCodes: codes))
                case .refused(.alreadyExists): call.respond(Problem.codeRequired)
                case .refused, .duplicate, .blocked: call.respond(Problem.notSignedIn)
                }
            }
        }
    }

    private func disableTwoFactor(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let body = try call.body(Confirmation.self)
        guard !state.isTwoFactorRequired else { throw .twoFactorRequired }
        let id = call.caller.agent
        confirm(body.password, code: body.code, call) { hasFactor in
            guard hasFactor else { return call.respondNothing() }
            context.commit(.security(.removeTwoFactor(id, by: id)), call.exchange) { outcome in
                guard case .done = outcome else { return call.respond(Problem.twoFactorRequired) }
                call.respondNothing()
            }
        }
    }

    private func replaceRecoveryCodes(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let body = try call.body(Confirmation.self)
        confirm(body.password, code: body.code, call) { hasFactor in
            guard hasFactor else { return call.respond(Problem.notEnrolled) }
            let (codes, hashes) = TypedCode.newRecoveryCodes()
            let command = SecurityCommand.replaceRecoveryCodes(call.caller.agent, hashes)
            context.commit(.security(command), call.exchange) { outcome in
                guard case .done = outcome else { return call.respond(Problem.notEnrolled) }
                call.respond(RecoveryCodes(recoveryCodes: codes))
            }
        }
    }

    /// Verifies the caller's password and, unless the sign-in is recent, a code. The argument of
    /// `proceed` is whether the account has a second factor.
    func confirm(
        _ password: String, code: String?, _ call: APICall, _ proceed: @escaping (Bool) -> Void
    ) {
        passwords.verifyOwn(password, call) { agent in
            guard let signIn = state.signIn(tokenHash: call.caller.tokenHash) else {
                return call.respond(Problem.notSignedIn)
            }
            let isRecent = logTime < signIn.at.adding(milliseconds: Self.recentSignInMilliseconds)
            if code == nil, isRecent { return proceed(state.twoFactor(of: agent.id) != nil) }
            codeCheck.verify(code: code, of: agent, call.exchange, proceed)
        }
    }

    // MARK: Administration

    private func resetTwoFactor(_ call: APICall) throws(Problem) {
        try call.requireIndependentSignIn()
        guard call.caller.isAdmin else { throw .forbidden }
        let id = try call.id(0, as: AgentID.self)
        guard id != call.caller.agent else {
            throw .invalid(
                "An account cannot reset its own second factor.", .state,
                hint: "Replace it or turn it off on the Account page.")
        }
        call.perform(.security(.removeTwoFactor(id, by: call.caller.agent)))
    }

    private var policy: Policy {
        let state = state
        return Policy(
            required: state.isTwoFactorRequired,
            notEnrolled: state.agents.count {
                $0.isActive && state.twoFactor(of: $0.id) == nil
                    && state.mayUsePassword($0.id)
                    && ($0.hasChosenPassword || state.ssoIdentity(of: $0.id) == nil)
            })
    }

    private func setPolicy(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        let isRequired = try call.body(PolicyChange.self).required
        if !isRequired { try call.requireIndependentSignIn() }
        call.submit(
            .security(.requireTwoFactor(isRequired, by: call.caller.agent)),
            refused: { $0 == .wrongState ? .notEnrolled : nil },
            done: { _ in call.respond(policy) })
    }
}

extension Problem {
    fileprivate static let notEnrolled = Problem(
        409, "not_enrolled", "Two-factor sign-in is off",
        detail: "This request needs two-factor sign-in to be on for your own account.",
        hint: "Turn it on first, on the Account page or with `roundhouse two-factor enable`.")
    fileprivate static let twoFactorRequired = Problem(
        409, "two_factor_required", "Two-factor sign-in is required",
        detail: "An administrator requires two-factor sign-in, so it cannot be turned off.",
        hint: "To use another device, replace the authenticator app instead.")
}
