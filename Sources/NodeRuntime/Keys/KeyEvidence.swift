import APIModels
import Base
import Foundation
import Replica
import Routing
import Storage
import Wire

/// Tells which cluster key a data directory or a backup was written with.
///
/// The recorded fingerprint decides. Release 0.1.0 recorded none, so for its data a key is right
/// if it decrypts a stored secret.
package struct KeyEvidence {
    /// The directory or the backup, for messages.
    private let place: String
    /// What to do when the key is lost, for messages.
    private let remedy: String
    private let recorded: [UInt8]?
    private let rotation: KeyRotation?
    private let current: [SealedSecret]
    /// Secrets in the log; read only when there is no other evidence.
    private var logged: [SealedSecret] = []

    /// The evidence in a data directory; nil if it has no data, so that any key is right. A node
    /// with a wrong key gets no entries from its peers, and must start once the key is corrected.
    package init?(directory path: String) {
        let directory = DirectoryInspection(path)
        guard directory.hasData else { return nil }
        place = "the data in \(path)"
        remedy = "run `roundhouse key adopt --config FILE` with a new key"
        recorded = KeyEvidence.fingerprint(inDirectory: path)
        let state = SealedSecret.state(inFile: directory.statePath)
        (rotation, current) = (state.keyRotation, SealedSecret.all(in: state))
        if fingerprint == nil, current.isEmpty { logged = SealedSecret.all(inLogOf: directory) }
    }

    /// The evidence in a backup.
    package init(backup file: String) throws(StorageError) {
        place = "the backup \(file)"
        remedy = "restore with a new key and --adopt-key"
        recorded = try StateBackup.keyFingerprint(of: file)
        let state = SealedSecret.state(inFile: file)
        (rotation, current) = (state.keyRotation, SealedSecret.all(in: state))
    }

    /// The evidence in the state that a replay of the log archive restores.
    package init(_ replay: ArchiveReplay) {
        place = "the data at the target time"
        remedy = "restore with a new key and --adopt-key"
        recorded = replay.restoredKey
        let state = replay.restored.state.routing
        (rotation, current) = (state.keyRotation, SealedSecret.all(in: state))
    }

    /// The key that the data needs: the recorded one, unless a rotation has replaced it.
    private var fingerprint: [UInt8]? {
        guard let rotation,
            recorded == nil || rotation.retired.contains(where: { $0.fingerprint == recorded })
        else { return recorded }
        return rotation.fingerprint
    }

    /// Reads the key file; throws if it is missing or holds another key than the data's.
    package func verifiedSecrets(keyFile: String) throws(ConfigurationError) -> Keyring {
        func refusal(_ problem: String) -> ConfigurationError {
            ConfigurationError(
                file: keyFile, path: "",
                detail: "\(problem) the cluster key that \(place) was written with; restore the "
                    + "original key file. If that key is lost, \(remedy) (see "
                    + "docs/operating/backup-and-recovery.md)")
        }
        guard !ClusterKey.isMissing(keyFile) else { throw refusal("is missing; it must contain") }
        let secrets = try Keyring(file: keyFile, preferring: fingerprint, rotation: rotation)
        let sealed = current + logged
        let isRight =
            fingerprint.map(secrets.lists)
            ?? (sealed.isEmpty || sealed.contains { $0.opens(with: secrets) })
        guard isRight else { throw refusal("does not contain") }
        return secrets
    }

    /// Whether the key is known to be the data's, rather than just not known to be wrong.
    package func proves(_ secrets: Keyring) -> Bool {
        if let fingerprint { return secrets.lists(fingerprint) }
        let sealed = current + logged
        return !sealed.isEmpty && sealed.allSatisfy { $0.opens(with: secrets) }
    }

    /// The key that is to replace a lost one. A key that was rotated out is refused.
    package func replacement(keyFile: String) throws(ConfigurationError) -> Keyring {
        let secrets = try Keyring(file: keyFile)
        guard !proves(secrets),
            rotation?.retired.contains(where: { secrets.lists($0.fingerprint) }) == true
        else { return secrets }
        throw ConfigurationError(
            file: keyFile, path: "",
            detail: "contains a cluster key that was rotated out; use the current key, or create "
                + "one with `roundhouse key new`")
    }

    /// The names of the secrets that this key can't decrypt.
    package func unreadable(with secrets: Keyring) -> [String] {
        current.filter { !$0.opens(with: secrets) }.map(\.name)
    }

    // MARK: The fingerprint file

    private static func file(inDirectory path: String) -> String { path + "/key-fingerprint" }

    /// The fingerprint that a data directory records; nil if it has none that can be read.
    package static func fingerprint(inDirectory path: String) -> [UInt8]? {
        guard let text = try? String(contentsOfFile: file(inDirectory: path), encoding: .utf8),
            let bytes = Hex.decode(text.trimmingCharacters(in: .whitespacesAndNewlines)),
            !bytes.isEmpty
        else { return nil }
        return bytes
    }

    /// Records that the directory's data belongs to this key.
    package static func record(_ secrets: Keyring, in directory: DataDirectory)
        throws(ConfigurationError)
    {
        guard fingerprint(inDirectory: directory.path) != secrets.active.fingerprint else { return }
        try DurableFile.write(
            Hex.string(secrets.active.fingerprint) + "\n", to: file(inDirectory: directory.path))
    }
}
