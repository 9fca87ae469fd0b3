import Crypto
import Wire

/// The checks of an ID token (OpenID Connect Core, section 3.1.3.7).
struct IDTokenCheck {
    /// How far the provider's clock may differ from the cluster's.
    static let leewaySeconds = 60.0
    /// The most keys that are tried for a token without a key ID.
    private static let maxKeys = 8
    private static let subjectBytes = 1...255

    var issuer: String
    var clientID: String
    /// A JSON Web Key Set.
    var keySet: JSONValue
    /// Seconds since 1970.
    var now: Double

    /// The payload of a valid ID token. One that comes with a refresh needs no nonce.
    func payload(of token: String, nonce: String?) throws(OpenIDFailure) -> JSONValue {
        let payload = try Self.signedPayload(of: token, "the ID token", keySet: keySet)
        let claims = Claims(payload)
        guard payload["iss"]?.text == Text(issuer) else {
            throw Self.invalid("has the issuer \(OpenIDFailure.quote(payload["iss"]?.string))")
        }
        let audiences = claims.values(of: "aud") ?? []
        // Only the authorized party can use a token that has further audiences.
        let party = payload["azp"]?.string ?? (audiences.count == 1 ? clientID : nil)
        guard audiences.contains(clientID), party == clientID else {
            throw Self.invalid("is for another audience than this client ID")
        }
        guard let expiry = payload["exp"]?.double, now < expiry + Self.leewaySeconds else {
            throw Self.invalid("has expired; compare the clocks of the provider and the nodes")
        }
        guard payload["nbf"]?.double ?? now <= now + Self.leewaySeconds else {
            throw Self.invalid("is not valid yet; compare the clocks of the provider and the nodes")
        }
        guard payload["iat"]?.double != nil else { throw Self.invalid("lacks the claim iat") }
        guard nonce == nil || payload["nonce"]?.string == nonce else {
            throw Self.invalid("does not have the nonce of this sign-in")
        }
        guard Self.subjectBytes.contains(claims.subject.utf8.count) else {
            throw Self.invalid("has no subject of 1 to 255 bytes")
        }
        return payload
    }

    /// The claims in a UserInfo response, which is a JSON object or a signed JWT (section 5.3.2).
    func userInfo(_ body: [UInt8], about subject: Text) throws(OpenIDFailure) -> JSONValue {
        let name = "the user information"
        // A body that is not JSON is reported by the check of its signature.
        var info = (try? JSONValue.parse(body)) ?? .null
        if info.members == nil {
            let token = Text(body.filter { $0 > 0x20 }).string
            info = try Self.signedPayload(of: token, name, keySet: keySet)
            guard info["iss"]?.string ?? issuer == issuer,
                Claims(info).values(of: "aud")?.contains(clientID) ?? true
            else { throw OpenIDFailure(.invalidToken, "\(name) has another issuer or audience") }
        }
        guard info["sub"]?.text == subject else {
            throw OpenIDFailure(.invalidToken, "\(name) is about another subject")
        }
        return info
    }

    private static func signedPayload(of token: String, _ name: String, keySet: JSONValue)
        throws(OpenIDFailure) -> JSONValue
    {
        func invalid(_ predicate: String) -> OpenIDFailure {
            OpenIDFailure(.invalidToken, "\(name) \(predicate)")
        }
        let parts = Array(token.utf8).split(
            separator: UInt8(ascii: "."), maxSplits: 3, omittingEmptySubsequences: false)
        let decoded = parts.compactMap { Base64URL.decode(Array($0)) }
        // Where the JSON is malformed is of no use to anybody.
        guard parts.count == 3, decoded.count == 3, let header = try? JSONValue.parse(decoded[0]),
            let payload = try? JSONValue.parse(decoded[1]), header["crit"] == nil
        else { throw invalid("is not a plain signed JWT; turn off its encryption at the provider") }
        guard let algorithm = header["alg"]?.string, ["RS256", "ES256"].contains(algorithm) else {
            throw invalid(
                "uses the algorithm \(OpenIDFailure.quote(header["alg"]?.string)); choose RS256 or "
                    + "ES256 at the provider")
        }
        let keys = (keySet["keys"]?.elements ?? [])
            .filter { header["kid"] == nil || $0["kid"] == header["kid"] }
            .compactMap { key($0, for: algorithm) }
        let message = Array(token.utf8.prefix(parts[1].endIndex))
        guard keys.prefix(maxKeys).contains(where: { $0.verifies(decoded[2], of: message) }) else {
            throw invalid(
                "has no valid signature by one of the provider's published keys (P-256, or RSA "
                    + "with at least 2,048 bits)")
        }
        return payload
    }

    private static func key(_ jwk: JSONValue, for algorithm: String) -> VerificationKey? {
        func number(_ name: String) -> [UInt8] {
            Base64URL.decode(jwk[name]?.string?.filter { $0 != "=" } ?? "") ?? []
        }
        guard jwk["use"]?.string ?? "sig" == "sig", jwk["alg"]?.string ?? algorithm == algorithm
        else { return nil }
        return switch (algorithm, jwk["kty"]?.string, jwk["crv"]?.string) {
        case ("RS256", "RSA", _): .rsa(modulus: number("n"), exponent: number("e"))
        case ("ES256", "EC", "P-256"): .p256(x: number("x"), y: number("y"))
        default: nil
        }
    }

    private static func invalid(_ predicate: String) -> OpenIDFailure {
        OpenIDFailure(.invalidToken, "the ID token \(predicate)")
    }
}
