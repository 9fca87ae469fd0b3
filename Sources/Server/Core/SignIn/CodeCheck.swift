import APIModels
import Base
import Crypto
import Foundation
import HTTPService
import NodeRuntime
import Routing
import Wire

/// Checks the codes of a second factor. A node compares the code, and the replicated state decides
/// whether it counts, so that single use and the limit on guesses hold across the cluster.
struct CodeCheck: ContextUser {
    let context: APIContext

    /// Calls `proceed` if the account has no second factor or the code is accepted, and refuses
    /// the request otherwise. The argument is whether a code was accepted.
    ///
    /// Call it only after the password or a one-time link was verified: wrong codes delay the
    /// account's sign-ins.
    func verify(
        code: String?, of agent: Agent, _ exchange: Exchange,
        _ proceed: @escaping (_ hasSecondFactor: Bool) -> Void
    ) {
        guard let factor = state.twoFactor(of: agent.id) else { return proceed(false) }
        guard let code, !code.isEmpty else { return refuse(exchange, .codeRequired) }
        let reject = { (problem: Problem) in
            context.reject(exchange, of: agent.login.string, "two-factor code rejected", problem)
        }
        let typed = TypedCode.normalized(code)
        let hash = TypedCode.recoveryHash(typed)
        let command: SecurityCommand
        if factor.recoveryHashes.contains(hash) {
            command = .useRecoveryCode(agent.id, hash)
        } else if let delay = factor.delay(at: logTime) {
            return reject(.tooManyCodes(delay))
        } else if let secret = secrets.open(factor.sealedSecret, for: .twoFactorSecret) {
            command = .tryCode(agent.id, step: step(of: typed, secret: secret.utf8))
        } else {
            return reject(.secretUnreadable)
        }
        context.commit(.security(command), exchange) { outcome in
            switch outcome {
            case .done(id: agent.id.rawValue): proceed(true)
            case .refused(.forbidden):
                reject(.tooManyCodes(state.twoFactor(of: agent.id)?.delay(at: logTime) ?? 0))
            case .done, .duplicate, .refused, .blocked: reject(.wrongCode)
            }
        }
    }

    /// The time step of a code. Apps follow real time, so this uses the wall clock that a majority
    /// of the nodes agrees on: log time can lag behind it after a downtime.
    func step(of code: String, secret: [UInt8]) -> Int64? {
        TOTP(secret: secret).step(
            of: Array(code.utf8), atMilliseconds: node.clusterTime.milliseconds)
    }
}

/// Codes and secrets as people read and type them.
enum TypedCode {
    /// 120 random bits cannot be found from their hash, so the hash needs no salt or key.
    private static let recoveryBytes = 15
    private static let maxBytes = 256

    /// In upper case, without spaces and punctuation, and with digits of any script made ASCII.
    /// Empty if the text is too long to be a code.
    static func normalized(_ text: String) -> String {
        guard text.utf8.count <= maxBytes else { return "" }
        return text.precomposedStringWithCompatibilityMapping.plain.uppercased()
            .filter { $0.isLetter || $0.isNumber }
    }

    /// The stored form of a normalized recovery code. Base32 has no 0 or 1, so those digits are
    /// misread letters.
    static func recoveryHash(_ code: String) -> Text {
        Text(SHA256.hash(Array(code.replacing("0", with: "O").replacing("1", with: "L").utf8)))
    }

    /// A new set of recovery codes, such as `k7qd-2mxa-...`, and their hashes.
    static func newRecoveryCodes() -> (codes: [String], hashes: [Text]) {
        let codes = (0..<TwoFactor.recoveryCodes).map { _ in
            let letters = Array(Base32.string(SecureRandom.bytes(recoveryBytes)).lowercased())
            return stride(from: 0, to: letters.count, by: 4).map { String(letters[$0..<$0 + 4]) }
                .joined(separator: "-")
        }
        return (codes, codes.map { recoveryHash(normalized($0)) })
    }
}

extension Problem {
    static let codeRequired = Problem(
        403, "code_required", "Two-factor code required",
        detail: "This account uses two-factor sign-in, and the request has no code.",
        hint: "Repeat the request with a code from the authenticator app, or a recovery code.")
    static let wrongCode = Problem(
        403, "wrong_code", "Code not accepted",
        detail: "The code is incorrect, has expired or was already used.",
        hint: "Enter the authenticator app's next code, and check the device's clock.")
    fileprivate static let secretUnreadable = Problem(
        403, "secret_unreadable", "Authenticator codes unavailable",
        detail: "The account's two-factor secret was encrypted with another cluster key.",
        hint: "Use a recovery code, then set up the authenticator app again.")

    fileprivate static func tooManyCodes(_ milliseconds: Int64) -> Problem {
        let seconds = milliseconds / 1000 + 1
        var problem = Problem(
            429, "too_many_codes", "Too many wrong codes",
            detail: "This account accepts no code from its authenticator app for \(seconds) s.",
            hint: "Wait, or use a recovery code. If you did not enter the wrong codes, change "
                + "your password.")
        problem.retryAfter = seconds
        return problem
    }
}
