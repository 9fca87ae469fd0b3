import Wire

/// What a provider says about a person.
package struct Claims {
    /// Claims about the token itself, which no rule would use.
    private static let technical: Set<String> = [
        "iss", "aud", "azp", "exp", "iat", "nbf", "jti", "sid", "nonce", "at_hash", "c_hash",
        "s_hash", "auth_time", "session_state", "_claim_names", "_claim_sources", "hasgroups",
    ]
    private static let maxDepth = 4
    private static let maxNameBytes = 256

    /// The claim `sub`.
    package let subject: Text
    /// By name. The names of nested claims are joined with dots.
    private var all: [String: [String]] = [:]

    init(_ object: JSONValue) {
        subject = object["sub"]?.text ?? ""
        add(object)
    }

    /// Adds the claims that are not present yet.
    mutating func add(_ object: JSONValue, prefix: String = "", depth: Int = 1) {
        for member in object.members ?? [] where member.name.utf8.count <= Self.maxNameBytes {
            let name = prefix + member.name.string
            if member.value.members != nil {
                if depth < Self.maxDepth { add(member.value, prefix: name + ".", depth: depth + 1) }
            } else if all[name] == nil, member.value != .null {
                all[name] = (member.value.elements ?? [member.value]).compactMap {
                    $0.string ?? $0.int.map(String.init) ?? $0.bool.map(String.init)
                }
            }
        }
    }

    /// A claim's values; nil if it is absent.
    package func values(of name: String) -> [String]? {
        guard name == "email" else { return all[name] }
        // At some providers, anybody can enter any address.
        return all["email_verified"].flatMap { $0 == ["true"] ? all[name] : [] }
    }

    /// Whether the provider says that it left a claim out. Entra ID does so for a person with many
    /// groups, and calls it an overage.
    package func isOmitted(_ name: String) -> Bool {
        let hasGroups = name == "groups" && all["hasgroups"] == ["true"]
        return all[name] == nil && (hasGroups || all["_claim_names.\(name)"] != nil)
    }

    /// The person's email address or user name, or else their subject.
    package var account: String { texts("email", "preferred_username").first ?? subject.string }

    /// The claims that a rule could use.
    package var usable: [String: [String]] {
        all.filter { name, _ in
            !Self.technical.contains(String(name.prefix { $0 != "." }))
                && values(of: name)?.isEmpty == false
        }
    }

    /// The non-empty values of these claims, in this order.
    package func texts(_ names: String...) -> [String] {
        names.compactMap { all[$0]?.first }.filter { !$0.isEmpty }
    }
}
