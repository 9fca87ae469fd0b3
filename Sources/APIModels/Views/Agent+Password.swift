import Crypto
import Routing
import Wire

extension Agent {
    /// False while the account has a generated password, or waits for a one-time link to be used.
    package var hasChosenPassword: Bool { !Scrypt.isProvisional(passwordHash.utf8) }
}
