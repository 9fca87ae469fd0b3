import APIModels
import Routing

/// Keeps the holder of an API token from removing a second factor or lifting the requirement. The
/// cluster restricts the accounts that a token set up; see `Agent.isTokenManaged`.
extension APICall {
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
        return account.isTokenManaged
    }
}
