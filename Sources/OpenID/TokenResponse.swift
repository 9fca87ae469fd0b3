import HTTP
import Wire

/// A response of the token endpoint.
package struct TokenResponse {
    /// Errors about the person or their code or token. Glewlwyd says `invalid_code`.
    private static let refusals: Set<String> = [
        "invalid_grant", "invalid_code", "interaction_required", "login_required",
        "consent_required",
    ]
    /// Errors about the client's registration.
    private static let clientErrors: Set<String> = [
        "invalid_client", "unauthorized_client", "unsupported_grant_type", "invalid_scope",
    ]
    private static let outages: Set<String> = ["server_error", "temporarily_unavailable"]
    private static let maxErrorBytes = 32

    private let status: Int
    private let body: JSONValue
    private let isEmpty: Bool

    init(_ response: HTTPResponse) {
        (status, isEmpty) = (response.status, response.body.isEmpty)
        // `failure` reports a body that is not JSON.
        body = (try? JSONValue.parse(response.body)) ?? .null
    }

    package var refreshToken: String? { token("refresh_token") }

    /// Whether the provider itself has rejected the request, and not a proxy in its place.
    var isProvidersRejection: Bool { isRejection && (status != 403 || isEmpty || body != .null) }

    /// Nil unless the field has a token that can go into a header.
    func token(_ name: String) -> String? {
        guard let text = body[name]?.text, !text.isEmpty,
            text.utf8.allSatisfy({ (0x20...0x7e).contains($0) })
        else { return nil }
        return text.string
    }

    /// Only the error's name is used, because a description can repeat the token.
    private var error: String {
        let name = body["error"]?.string ?? ""
        let isName = name.allSatisfy { $0.isLowercase || $0 == "_" }
        return isName && name.utf8.count <= Self.maxErrorBytes ? name : ""
    }

    private var isRejection: Bool {
        [400, 401, 403].contains(status) && !Self.outages.contains(error)
    }

    /// Whether the provider rejected the request without blaming either the client or the grant.
    /// A firewall's error page is not such a rejection.
    var isAmbiguous: Bool {
        guard !error.isEmpty else { return status == 400 && isEmpty }
        return isRejection && !Self.refusals.contains(error) && !Self.clientErrors.contains(error)
    }

    var summary: String {
        "the token endpoint responded with HTTP \(status)" + (error.isEmpty ? "" : " (\(error))")
    }

    /// Nil if tokens were issued.
    var failure: OpenIDFailure? {
        if status == 200 {
            return token("access_token") ?? token("id_token") != nil
                ? nil : OpenIDFailure(.unreachable, "\(summary), but without a token")
        }
        guard isRejection else { return OpenIDFailure(.unreachable, summary) }
        return Self.refusals.contains(error)
            ? OpenIDFailure(.refused, summary)
            : OpenIDFailure(
                .misconfigured,
                "\(summary); check the client ID, secret and grants, "
                    + "or try a secret of only letters and digits")
    }
}
