import Base
import Routing
import Wire

/// Finds accounts by `Login.key`. Keys depend on the system's Unicode tables, so the index is not
/// part of the replicated state. Accounts are never removed or renamed, so it only grows.
struct LoginIndex {
    private var logins: [Text: [Text]] = [:]
    private var count = 0

    /// The logins that have the same key as `login`.
    mutating func lookAlikes(of login: String, in state: RoutingState) -> [Text] {
        for new in state.logins(droppingFirst: count) {
            logins[Login.key(new.string), default: []].append(new)
            count += 1
        }
        return logins[Login.key(login)] ?? []
    }
}

extension APIServer {
    /// The account that a typed login means; nil if there is none, or more than one.
    func account(typed login: String) -> Agent? {
        let candidates = loginIndex.lookAlikes(of: login, in: node.state)
        let found = Login.matches(login, among: candidates, by: \.string)
        return found.count == 1 ? state.agent(login: found[0]) : nil
    }
}
