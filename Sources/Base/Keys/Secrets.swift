import Crypto
import Wire

/// Keys derived from the cluster's key, and what they protect.
///
/// The cluster's key is 32 random bytes that all nodes share in a private file. The active key is
/// never stored in a database; each use has a key of its own derived with HKDF.
package struct Secrets: Sendable {
    /// Bytes of the cluster's key.
    static let keyBytes = 32

    let clusterKey: [UInt8]
    private let sealKey: [UInt8]
    /// Authenticates start tokens of magic links.
    package let tokenKey: [UInt8]
    /// Makes fingerprints of visitors.
    package let visitorKey: [UInt8]
    /// Authenticates what a console shows at another node to go on there.
    package let moveKey: [UInt8]
    /// Authenticates the one-time links that set a password.
    package let passwordLinkKey: [UInt8]
    /// Makes fingerprints of requests that have an idempotency key.
    package let requestKey: [UInt8]
    /// Authenticates nodes to each other.
    package let peerKey: [UInt8]
    /// Authenticates operators' tools, which read the key file, to the operations listener.
    package let operatorKey: [UInt8]
    /// Identifies the cluster key without revealing it; stored with the data and in backups.
    package let fingerprint: [UInt8]

    /// Secrets under this cluster key.
    package init(clusterKey: [UInt8]) {
        precondition(clusterKey.count == Secrets.keyBytes)
        func derive(_ purpose: String, length: Int = 32) -> [UInt8] {
            HKDF.derive(key: clusterKey, info: Array(purpose.utf8), length: length)
        }
        self.clusterKey = clusterKey
        sealKey = derive("roundhouse seal")
        tokenKey = derive("roundhouse token")
        visitorKey = derive("roundhouse visitor")
        moveKey = derive("roundhouse move")
        passwordLinkKey = derive("roundhouse password link")
        requestKey = derive("roundhouse request")
        operatorKey = derive("roundhouse operator")
        peerKey = derive("roundhouse peer")
        fingerprint = derive("roundhouse fingerprint", length: 16)
    }

    /// What a sealed secret is for; a secret sealed for one purpose does not open for another.
    package enum Purpose: String {
        case retiredKey = "retired key"
        case botToken = "bot token"
        case webhookSecret = "webhook secret"
        case hookSecret = "hook secret"
        case conversionSecret = "conversion secret"
        case programWebhook = "bot program webhook"
        case twoFactorSecret = "two-factor secret"
        case translationKey = "translation API key"
        case pushKey = "push key"
        case pushSubscription = "push subscription"
        case ssoSecret = "client secret"
        case refreshToken = "refresh token"
        case ssoAttempt = "company sign-in attempt"
        case ssoProof = "company sign-in test"
        case ssoConfirmation = "company sign-in confirmation"
    }

    /// Encrypts a secret before it enters the log.
    package func seal(_ secret: Text, for purpose: Purpose) -> [UInt8] {
        guard
            let sealed = try? Seal.seal(
                key: sealKey, plaintext: secret.utf8, context: Array(purpose.rawValue.utf8))
        else { preconditionFailure("the key has the right length and secrets are short") }
        return sealed
    }
    /// Another cluster key, encrypted with this one.
    package func seal(_ key: Secrets) -> [UInt8] { seal(Text(key.clusterKey), for: .retiredKey) }
    /// Decrypts a cluster key; nil if it was sealed under another one.
    package func openKey(_ sealed: [UInt8]) -> Secrets? {
        open(sealed, for: .retiredKey).map { Secrets(clusterKey: $0.utf8) }
    }
    /// Decrypts a secret from the log; nil if it was sealed under another cluster key.
    package func open(_ sealed: [UInt8], for purpose: Purpose) -> Text? {
        guard
            let bytes = try? Seal.open(
                key: sealKey, sealed: sealed, context: Array(purpose.rawValue.utf8))
        else { return nil }
        return Text(bytes)
    }
}
