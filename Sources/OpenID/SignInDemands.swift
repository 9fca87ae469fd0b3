import HTTP
import Wire

/// How strongly and how recently the parameters of an authorization request ask a person to sign
/// in. A provider may ignore them, and the person can delete them from the URL, so the ID token
/// must confirm them.
package struct SignInDemands {
    /// The acceptable values of `acr`; empty if any will do.
    private var classes: [String] = []
    private var maxAge: Double?
    /// When the request was made, in seconds since 1970.
    private let startedAt: Double

    package init(parameters: Text, startedAt: Double) {
        self.startedAt = startedAt
        for (name, value) in URLEncoding.items(parameters.utf8) where !value.isEmpty {
            if name == "acr_values" {
                classes += value.string.split(separator: " ").map(String.init)
            } else if name == "max_age" {
                maxAge = Double(UInt64(value.string) ?? 0)
            } else if name == "claims",
                // The provider refuses a parameter that is not JSON.
                let acr = (try? JSONValue.parse(value.utf8))?["id_token"]?["acr"]
            {
                classes += (acr["values"]?.elements ?? [acr["value"] ?? .null]).compactMap(\.string)
            }
        }
    }

    /// Why an ID token's payload does not meet the demands; nil if it does.
    func shortfall(of payload: JSONValue) -> OpenIDFailure? {
        let acr = payload["acr"]?.string
        guard classes.isEmpty || classes.contains(acr ?? "") else {
            let wanted = classes.map(OpenIDFailure.quote).joined(separator: " or ")
            let found = acr.map { "the acr \(OpenIDFailure.quote($0))" } ?? "no acr"
            return OpenIDFailure(
                .weakSignIn, "the ID token has \(found), but \(wanted) is required")
        }
        guard let maxAge else { return nil }
        guard let time = payload["auth_time"]?.double else {
            return OpenIDFailure(
                .weakSignIn, "the ID token has no auth_time, which max_age requires")
        }
        guard time <= (payload["iat"]?.double ?? 0) + IDTokenCheck.leewaySeconds else {
            return OpenIDFailure(.weakSignIn, "the ID token's auth_time is later than its iat")
        }
        return startedAt - time <= maxAge + IDTokenCheck.leewaySeconds
            ? nil : OpenIDFailure(.weakSignIn, "the ID token's auth_time is older than max_age")
    }
}
