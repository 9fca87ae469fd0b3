import Base
import Crypto
import Foundation
import Wire

/// The first administrator's password.
package enum Bootstrap {
    /// The first line of the password file, or a new password.
    package static func password(
        of first: NodeConfiguration.Bootstrap
    ) throws(ConfigurationError) -> String {
        guard let file = first.passwordFile else {
            return Base64URL.string(SecureRandom.bytes(12))
        }
        do throws(TextFile.Failure) {
            let saved = try TextFile(file)
            let password = try saved.secret()
            guard (8...Agreed.maxPasswordBytes).contains(password.utf8.count) else {
                throw TextFile.Failure(
                    path: file, line: saved.firstLine,
                    detail: "must contain the first administrator's password (at least 8 bytes, at "
                        + "most \(Agreed.maxPasswordBytes))")
            }
            return password
        } catch {
            throw ConfigurationError(error)
        }
    }

    /// The other readings of the password file, if `typed` is one of its readings. Release 0.1.0
    /// kept byte order marks, spaces and CRLF in the password, so an account may have such a hash.
    /// Reads the file; call it on a worker thread.
    package static func otherReadings(of typed: [UInt8], inFile file: String) -> [[UInt8]] {
        var status = stat()
        // The file is optional once the account exists, and reading a pipe could block.
        guard stat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            let saved = try? TextFile(file), let password = try? saved.secret()
        else { return [] }
        let released = String(decoding: saved.bytes, as: UTF8.self).prefix { $0 != "\n" }
        let readings = [Array(password.utf8), Array(released.utf8)]
        guard readings.map({ SHA256.hash($0) }).contains(SHA256.hash(typed)) else { return [] }
        return readings.filter { $0 != typed }
    }
}
