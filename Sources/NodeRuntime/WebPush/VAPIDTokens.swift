import Base
import Crypto
import Wire

/// Makes the `Authorization` header by which a push service recognises the cluster (RFC 8292).
struct VAPIDTokens {
    enum Limits {
        /// Services accept at most a day, by their own clocks.
        static let lifetimeSeconds: Int64 = 12 * 3600
        /// Apple asks senders not to change tokens more than once an hour.
        static let reuseSeconds: Int64 = 6 * 3600
        /// Push services whose tokens are remembered.
        static let origins = 256
    }

    private struct Claims: Encodable {
        let aud: String
        let exp: Int64
        let sub: String
    }

    private static let header = Base64URL.string(Array(#"{"typ":"JWT","alg":"ES256"}"#.utf8))

    private let key: P256Key
    private let contact: String
    private var issued: [String: (value: String, at: Int64)] = [:]

    /// `contact` is the `mailto:` or `https:` URL at which a service can reach the operator.
    init(key: P256Key, contact: String) { (self.key, self.contact) = (key, contact) }

    /// The header's value for a service's origin, at a time in seconds since 1970.
    mutating func authorization(for origin: String, at now: Int64) -> String {
        if let known = issued[origin], (0..<Limits.reuseSeconds).contains(now - known.at) {
            return known.value
        }
        let claims = Claims(aud: origin, exp: now + Limits.lifetimeSeconds, sub: contact)
        let signed = "\(Self.header).\(Base64URL.string(JSON.encode(claims)))"
        let signature = Base64URL.string(key.sign(Array(signed.utf8)))
        let value = "vapid t=\(signed).\(signature), k=\(Base64URL.string(key.publicKey))"
        if issued.count == Limits.origins { issued = [:] }
        issued[origin] = (value, now)
        return value
    }
}
