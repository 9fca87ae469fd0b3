import Crypto
import Foundation
import Glibc
import Wire

/// The file with the cluster's key.
public enum ClusterKey {
    /// A new key as the file holds it: 64 hexadecimal characters and a line end.
    public static func make() -> String { Hex.string(SecureRandom.bytes(Secrets.keyBytes)) + "\n" }

    /// Reads a key; only its owner and its group may read the file.
    package static func read(_ file: String) throws(ConfigurationError) -> [UInt8] {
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
        guard let key = Hex.decode(saved.text.unpadded), key.count == Secrets.keyBytes else {
            throw problem(
                "line \(saved.firstLine): must contain 64 hexadecimal characters and nothing else; "
                    + "copy the key from another node, or create one with `roundhouse key new`")
        }
        return key
    }

    /// Whether there is no such file. A file that exists but can't be read is not missing.
    package static func isMissing(_ file: String) -> Bool {
        var status = stat()
        return lstat(file, &status) != 0 && errno == ENOENT
    }
}
