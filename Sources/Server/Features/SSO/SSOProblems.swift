import APIModels
import OpenID
import Wire

/// The refusals of company sign-in. Their details are logged, so they contain no token or code.
extension Problem {
    init(_ failure: OpenIDFailure) {
        let detail = "Company sign-in failed: \(failure.detail)."
        let askAdministrator = "Ask an administrator to test the company sign-in settings."
        self =
            switch failure.kind {
            case .unreachable:
                Problem(
                    502, "sso_unreachable", "Sign-in provider unreachable", detail: detail,
                    hint: "Try again in a few minutes. A provider in a private network needs the "
                        + "node setting sso.allowPrivate, and one with a private CA hooks.caFile.")
            case .misconfigured:
                Problem(
                    502, "sso_misconfigured", "Company sign-in is not set up correctly",
                    detail: detail, hint: askAdministrator)
            case .refused:
                Problem(
                    403, "sso_code_rejected", "Sign-in not confirmed", detail: detail,
                    hint: "The provider's code has expired or was already used. Sign in again.")
            case .invalidToken:
                Problem(
                    403, "sso_invalid_token", "Provider's response not valid", detail: detail,
                    hint: askAdministrator)
            case .weakSignIn:
                Problem(
                    403, "sso_weak_sign_in", "Stronger sign-in required", detail: detail,
                    hint: "Sign in at the provider again, with your second factor. If that does "
                        + "not help, an administrator must check acr_values and max_age.")
            }
    }

    static let ssoOff = Problem(
        409, "sso_off", "Company sign-in is off", detail: "Company sign-in is not set up.",
        hint: "Sign in with a password, or ask an administrator to set it up.")
    static let ssoExpired = Problem(
        410, "sso_expired", "Sign-in attempt not valid",
        detail: "The attempt is over 15 minutes old, was already used, or began in another browser "
            + "or with other settings.",
        hint: "Start again in this browser, and allow cookies for this site.")
    static let ssoRequired = Problem(
        401, "sso_required", "Company sign-in required",
        detail: "The password was not accepted. Only emergency administrators can use one.",
        hint: "Sign in to the console with your company account. Programs and the command line "
            + "need an API token.")

    static func ssoWrongAddress(_ url: String) -> Problem {
        Problem(
            409, "sso_wrong_address", "Wrong address for company sign-in",
            detail: "Company sign-in works only at a node's public URL, such as \(url).",
            hint: "Open the console at that address.")
    }

    static func ssoPasswordNeeded(_ detail: String) -> Problem {
        Problem(
            409, "sso_password_needed", "Password needed", detail: detail,
            hint: "Choose a password first, with an invitation from another administrator.")
    }

    static func ssoDenied(_ error: String, _ description: String?) -> Problem {
        let reason = OpenIDFailure.quote(description.map { "\(error): \($0)" } ?? error)
        return Problem(
            403, "sso_denied", "Sign-in cancelled or denied",
            detail: "The provider returned the error \(reason).",
            hint: "Try again, or ask your IT team for access to this application.")
    }

    /// The problem with the company account that it is about.
    func naming(_ account: String) -> Problem {
        var problem = self
        problem.account = String(OpenIDFailure.quote(account).dropFirst().dropLast())
        return problem
    }

    static func ssoNoAccount(_ account: String) -> Problem {
        Problem(
            403, "sso_no_account", "No account for this person",
            detail: "No account is linked to \(OpenIDFailure.quote(account)), and no rule creates "
                + "one.", hint: linkingHint
        ).naming(account)
    }

    static func ssoOverage(_ account: String, claim: String) -> Problem {
        var problem = ssoNoAccount(account)
        problem.detail += " " + overage(of: claim)
        problem.omittedClaim = claim
        return problem
    }

    static func overage(of claim: String) -> String {
        "The provider left out the claim \(OpenIDFailure.quote(claim)), because it has too many "
            + "values (group overage). Have it send only the groups that are assigned to the "
            + "application, or use app roles."
    }

    static func ssoLoginTaken(_ login: Text, _ account: String) -> Problem {
        Problem(
            409, "sso_login_taken", "Account not linked",
            detail: "The login \(OpenIDFailure.quote(login.string)) belongs to an account that is "
                + "not linked to \(OpenIDFailure.quote(account)).", hint: linkingHint
        ).naming(account)
    }

    static func ssoAlreadyLinked(_ account: String) -> Problem {
        Problem(
            409, "sso_already_linked", "Already linked",
            detail: "Either \(OpenIDFailure.quote(account)) or this account already has another "
                + "link.",
            hint: "Choose another company account, or ask an administrator to remove the link."
        ).naming(account)
    }

    static func ssoAccountInactive(_ account: String) -> Problem {
        Problem(
            403, "sso_account_inactive", "Account archived",
            detail: "An administrator has archived the account of \(OpenIDFailure.quote(account)).",
            hint: "Ask an administrator to restore it."
        ).naming(account)
    }

    private static let linkingHint =
        "Ask an administrator for an invitation, and to restore your account if it is archived. If "
        + "you can sign in with a password, link your company account on the Account page."
}
