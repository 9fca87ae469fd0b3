import Crypto
import Foundation
import Glibc
import Wire

/// The file with the cluster's key.
public enum ClusterKey {
    /// During a rotation, the file has the old and the new key on a line each.
    private static let maxKeys = 2
    private static let expectation =
        "must contain 64 hexadecimal characters and nothing else; copy the key from another node, "
        + "or create one with `roundhouse key new`"

    /// A new key as the file holds it: 64 hexadecimal characters and a line end.
    public static func make() -> String { Hex.string(SecureRandom.bytes(Secrets.keyBytes)) + "\n" }

    /// Reads a key; only its owner and its group may read the file.
    package static func read(_ file: String) throws(ConfigurationError) -> [Secrets] {
        func problem(_ detail: String) -> ConfigurationError {
            ConfigurationError(file: file, path: "", detail: detail)
        }
        guard access(file, F_OK) == 0, let bytes = try? TextFile.bytes(of: file) else {
            throw problem(
                "cannot be read; create a key with `roundhouse key new > \(file)` and copy it to "
                    + "every node")
        }
        if let fault = KeyPermissions.problem(with: file) { throw problem(fault) }
        let saved: TextFile
        do {
            saved = try TextFile(file, bytes: bytes)
        } catch {
            throw ConfigurationError(error)
        }
        var keys: [Secrets] = []
        let lines = saved.text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (offset, line) in lines.enumerated() where !line.unpadded.isEmpty {
            guard let key = Hex.decode(line.unpadded), key.count == Secrets.keyBytes else {
                throw problem("line \(offset + 1): \(expectation)")
            }
            if keys.contains(where: { $0.clusterKey == key }) { continue }
            guard keys.count < maxKeys else {
                throw problem(
                    "line \(offset + 1): is a third key; remove the key that was rotated out")
            }
            keys.append(Secrets(clusterKey: key))
        }
        guard !keys.isEmpty else { throw problem("line \(saved.firstLine): \(expectation)") }
        return keys
    }

    /// Whether there is no such file. A file that exists but can't be read is not missing.
    package static func isMissing(_ file: String) -> Bool {
        var status = stat()
        return lstat(file, &status) != 0 && errno == ENOENT
    }
}
