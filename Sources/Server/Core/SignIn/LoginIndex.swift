import Base
import Crypto
import Routing
import Wire

/// Finds accounts by `Login.key`. Keys depend on the system's Unicode tables, so the index is not
/// part of the replicated state. It only grows; lookups skip the logins of deleted accounts.
struct LoginIndex {
    private var logins: [Text: [Text]] = [:]
    private var count = 0

    /// See `Agent.loginKey`.
    static func hash(of login: Text) -> UInt64 {
        SHA256.hash(Login.key(login.string).utf8).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// The logins that have the same key as `login`.
    mutating func lookAlikes(of login: String, in state: RoutingState) -> [Text] {
        for new in state.logins(droppingFirst: count) {
            let key = Login.key(new.string)
            if logins[key]?.contains(new) != true { logins[key, default: []].append(new) }
            count += 1
        }
        return (logins[Login.key(login)] ?? []).filter { state.agent(login: $0) != nil }
    }
}
