import APIModels
import Base
import NodeRuntime
import Storage

/// `roundhouse key adopt`: lets a data directory be used with a new cluster key after the original
/// was lost.
public enum KeyAdoption {
    /// Prints what is lost; with `isForced` it records the configuration's key as the directory's.
    /// Returns the exit code: 0 done, 75 when nothing was changed. Throws while the node runs.
    public static func run(_ configuration: NodeConfiguration, isForced: Bool) throws -> Int32 {
        let (path, keyFile) = (configuration.dataDirectory, configuration.clusterKeyFile)
        let evidence = KeyEvidence(directory: path)
        let secrets = try evidence?.replacement(keyFile: keyFile) ?? Keyring(file: keyFile)
        guard let evidence, !evidence.proves(secrets) else {
            print("\(path) already accepts the key in \(keyFile); nothing to do.")
            return 0
        }
        let directory: DataDirectory
        do {
            directory = try DataDirectory.open(path)
        } catch {
            throw Roundhouse.StartFailure(description: error.description, code: 74)
        }
        report(evidence, secrets, keyFile: keyFile)
        guard isForced else {
            print(
                "Nothing was changed. If the original key is lost, repeat the command with --force."
            )
            return 75
        }
        try KeyEvidence.record(secrets, in: directory)
        print("Done: \(path) now uses the key in \(keyFile). Do the same on every other node.")
        return 0
    }

    /// Prints what a new key can't read.
    static func report(_ evidence: KeyEvidence, _ secrets: Keyring, keyFile: String) {
        print("With the key in \(keyFile):")
        print("  - start tokens of earlier clicks no longer attribute sessions to their links.")
        for name in evidence.unreadable(with: secrets) {
            print("  - the \(name) cannot be decrypted and must be set again.")
        }
    }
}
