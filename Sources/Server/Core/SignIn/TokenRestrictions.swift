import APIModels
import Routing

/// Keeps the holder of an API token from removing a second factor or lifting the requirement. From
/// level 4 on, the cluster restricts the accounts that a token set up; see `Agent.isTokenManaged`.
/// Below that level it cannot record them, so a token may not set up an administrator while any
/// account has a second factor.
extension APICall {
    private var restrictsTokens: Bool {
        !node.level.has(.tokenManagedAccounts)
            && (state.isTwoFactorRequired || !state.sealedTwoFactorSecrets.isEmpty)
    }

    /// Throws unless the caller is signed in to an account that no API token has set up.
    func requireIndependentSignIn() throws(Problem) {
        try requireSignIn()
        guard state.agent(caller.agent)?.isTokenManaged == true else { return }
        throw Problem(
            403, "token_managed", "Account was set up by an API token",
            detail: "An account that an API token created, promoted or gave a password cannot "
                + "reset a second factor, lift the requirement or change company sign-in.",
            hint: "Ask another administrator to do it, or to reset this account's password.")
    }

    /// Whether the caller may see a one-time link for the account's present password.
    func mayKnowLink(of account: Agent) -> Bool {
        guard caller.scopes != nil || state.agent(caller.agent)?.isTokenManaged == true else {
            return true
        }
        return !node.level.has(.tokenManagedAccounts)
            ? !(account.isAdmin && restrictsTokens) : account.isTokenManaged
    }

    /// The check of a new account; nil if it needs none.
    func tokenCheck(creatingAdministrator isAdmin: Bool) -> Precheck? {
        guard isAdmin else { return nil }
        return tokenCheck { true }
    }

    /// The check of a change to an account; nil if it needs none.
    func tokenCheck(_ change: AgentChange, of id: AgentID) -> Precheck? {
        tokenCheck {
            guard let account = node.state.agent(id) else { return false }
            // A new password also ends the delay after wrong codes, which would allow guessing.
            let isProtected = account.isAdmin || node.state.twoFactor(of: id) != nil
            return change.empowers(account) || change.passwordHash != nil && isProtected
        }
    }

    private func tokenCheck(refuses: @escaping () -> Bool) -> Precheck? {
        guard caller.scopes != nil, !node.level.has(.tokenManagedAccounts) else { return nil }
        return { restrictsTokens && refuses() ? Self.needsSignIn : nil }
    }

    private static let needsSignIn = Problem(
        403, "needs_scope", "Sign-in required",
        detail: "Below feature level 4, while two-factor sign-in is in use, an API token cannot "
            + "create, promote or activate an administrator, or set the password of an "
            + "administrator or of an account with a second factor.",
        hint: "Sign in as an administrator, or run `roundhouse level raise`.")
}
