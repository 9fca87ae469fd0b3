import Wire

// An API token has no second factor, so it must not remove one or lift the requirement. A token's
// holder can sign in to an account that the token set up, so such accounts share the restriction.
extension RoutingState {
    /// Applies `Command.through`.
    mutating func perform(throughToken command: Command) -> Outcome {
        draft.isThroughToken = true
        defer { draft.isThroughToken = false }
        return perform(command)
    }

    /// Whether the command at hand may come from the holder of an API token.
    func mayBeTokenHolder(_ actor: AgentID?) -> Bool {
        level.has(.tokenManagedAccounts)
            && (draft.isThroughToken || actor.flatMap(agent)?.isTokenManaged == true)
    }

    /// Whether an account is token-managed after a change. A password from anybody else ends all
    /// sign-ins and links of the token's holder, and with them the restriction.
    func isTokenManaged(_ account: Agent, after change: AgentChange, by actor: AgentID?) -> Bool {
        let setsPassword = change.passwordHash != nil
        // The reset that ended a restriction may have overtaken the holder's own password change.
        if level.has(.tokenManagedAccounts), let staying = change.staying,
            signIns[Text(staying)] == nil
        {
            return true
        }
        guard mayBeTokenHolder(actor) else {
            // The token's holder may have linked their own company account.
            return account.isTokenManaged && (!setsPassword || hasExternalIdentity(account.id))
        }
        return account.isTokenManaged || setsPassword || change.empowers(account)
    }
}

extension AgentChange {
    /// Whether the change promotes the account, or activates it as an administrator.
    public func empowers(_ account: Agent) -> Bool {
        (isAdmin ?? account.isAdmin) && (!account.isAdmin || !account.isActive && isActive == true)
    }
}
