import Base
import Crypto
import Foundation
import Wire

/// `roundhouse reset-password`: a new password for an account when no administrator can sign in any
/// more, by an operator who can read the cluster's key file. The password is hashed here.
public enum PasswordReset {
    /// Resets it; one that is made here is told when it counts. Gives the exit code.
    public static func run(
        _ login: String, passwordFile: String?, resetTwoFactor: Bool, _ command: OperatorCommand
    ) throws -> Int32 {
        let password =
            try passwordFile.map { (file) throws(Arguments.Problem) in
                try AdminSettings.firstLine(of: file)
            } ?? Base64URL.string(SecureRandom.bytes(12))
        guard (8...Agreed.maxPasswordBytes).contains(password.utf8.count) else {
            throw Arguments.Problem(
                description: "the password must be 8 to \(Agreed.maxPasswordBytes) bytes long")
        }
        let hash = Scrypt().hash(password: Array(password.utf8))
        let code = try command.run(
            .resetPassword(login: login, hash: hash, resetTwoFactor: resetTwoFactor))
        if code == 0, passwordFile == nil { print("new password: \(password)") }
        return code
    }
}
