import RoutingModel
import Wire

/// The cluster keys that a node knows.
///
/// The active key encrypts and signs. Every key in the key file authenticates nodes and operators,
/// so that nodes can add and remove a key one at a time. Keys that were rotated out come from the
/// replicated state, and only read what they wrote while they were active.
package struct Keyring: Sendable {
    /// How long after a rotation a node that lags may still sign with the old key.
    private static let graceMilliseconds: Int64 = 10 * 60_000

    /// The keys in the key file.
    package private(set) var listed: [Secrets]
    package private(set) var active: Secrets
    /// The rotation that `active` and `retired` reflect.
    package private(set) var rotation: KeyRotation?
    private var retired: [(key: Secrets, at: LogTime)] = []

    /// The keys of a key file. Without a rotation, the active key is the one with this
    /// fingerprint, or else the first.
    package init(
        file: String, preferring fingerprint: [UInt8]? = nil, rotation: KeyRotation? = nil
    ) throws(ConfigurationError) {
        listed = try ClusterKey.read(file)
        active = listed.first { $0.fingerprint == fingerprint } ?? listed[0]
        follow(rotation)
    }

    /// Reads the key file again; it must still contain the active key.
    package mutating func reload(file: String) throws(ConfigurationError) {
        let next = try Keyring(file: file, preferring: active.fingerprint, rotation: rotation)
        guard next.lists(active.fingerprint) else {
            throw ConfigurationError(
                file: file, path: "",
                detail: "does not contain the active cluster key; keep that key in the file until "
                    + "`roundhouse key rotate` has succeeded")
        }
        self = next
    }

    /// Takes over a rotation. The active key stays if the key file lacks the rotation's key, as it
    /// does after a lost key was replaced or while an old part of the log is applied.
    package mutating func follow(_ rotation: KeyRotation?) {
        self.rotation = rotation
        guard let rotation,
            let key = listed.first(where: { $0.fingerprint == rotation.fingerprint })
        else { return }
        active = key
        retired = rotation.retired.compactMap { old in key.openKey(old.sealed).map { ($0, old.at) }
        }
    }

    /// The rotation that makes `key` the active one.
    package func rotation(to key: Secrets, at now: LogTime) -> KeyRotation {
        if let rotation, rotation.fingerprint == key.fingerprint { return rotation }
        let earlier = ([(key: active, at: now)] + retired).prefix(KeyRotation.maxRetired)
        return KeyRotation(
            number: (rotation?.number ?? 0) + 1, fingerprint: key.fingerprint,
            retired: earlier.map {
                .init(fingerprint: $0.key.fingerprint, sealed: key.seal($0.key), at: $0.at)
            })
    }

    /// Whether the key file has this key.
    package func lists(_ fingerprint: [UInt8]) -> Bool {
        listed.contains { $0.fingerprint == fingerprint }
    }

    /// Whether this key was rotated out.
    package func isRetired(_ fingerprint: [UInt8]) -> Bool {
        retired.contains { $0.key.fingerprint == fingerprint }
    }

    /// The keys that may have signed something, the active one first, each with the latest time at
    /// which it can have done so.
    package var signers: [(key: Secrets, until: LogTime)] {
        let pending = listed.filter {
            $0.fingerprint != active.fingerprint && !isRetired($0.fingerprint)
        }
        return ([active] + pending).map { ($0, LogTime(milliseconds: .max)) }
            + retired.map { ($0.key, $0.at.adding(milliseconds: Keyring.graceMilliseconds)) }
    }

    /// Encrypts a secret before it enters the log.
    package func seal(_ secret: Text, for purpose: Secrets.Purpose) -> [UInt8] {
        active.seal(secret, for: purpose)
    }

    /// Decrypts a stored secret; nil if no known key encrypted it.
    package func open(_ sealed: [UInt8], for purpose: Secrets.Purpose) -> Text? {
        if let secret = active.open(sealed, for: purpose) { return secret }
        return signers.dropFirst().compactMap { $0.key.open(sealed, for: purpose) }.first
    }

    /// A project's bot token; nil if the project or its token is missing, or cannot be decrypted.
    package func botToken(of project: Project?) -> Text? {
        guard let project else { return nil }
        return open(project.settings.sealedToken, for: .botToken)
    }
}
