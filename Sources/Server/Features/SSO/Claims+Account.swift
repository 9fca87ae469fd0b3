import APIModels
import Base
import Crypto
import OpenID
import Routing
import Wire

/// What an account takes from a person's claims.
extension Claims {
    private static let maxNameBytes = 100

    /// See `SSOIdentity.label`.
    var label: Text {
        Text(texts("email", "preferred_username").first ?? "")
            .characterPrefix(bytes: SSOSettings.Limits.text)
    }

    /// The login of a new account: the first of the person's names that is a valid login.
    var login: Text {
        texts("preferred_username", "email", "sub").lazy.compactMap { try? API.checkedLogin($0) }
            .first ?? Text("user-" + Base32.string(SHA256.hash(subject.utf8)).prefix(10))
    }

    /// The name of a new account. Customers can see it, so it is never a whole email address.
    var name: Text {
        let names = texts("name", "given_name") + [login.string]
        let name = names.map { $0.prefix { $0 != "@" }.unpadded }.first { !$0.isEmpty }
        return Text(name ?? login.string).characterPrefix(bytes: Self.maxNameBytes)
    }
}
