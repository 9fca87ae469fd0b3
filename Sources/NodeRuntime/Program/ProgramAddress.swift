import APIModels
import Base
import Routing
import Wire

/// The encrypted part of a `ProgramWebhook`.
package struct ProgramAddress: Equatable {
    /// A valid `HookURL`, so it has no line break.
    package var url: String
    /// Sent in `X-Telegram-Bot-Api-Secret-Token`; empty for none.
    package var secret: String

    package init(url: String, secret: String) { (self.url, self.secret) = (url, secret) }

    /// Nil if these keys cannot decrypt it.
    package init?(_ webhook: ProgramWebhook, _ secrets: Keyring) {
        guard let text = secrets.open(webhook.sealed, for: .programWebhook)?.string else {
            return nil
        }
        let url = String(text.prefix { $0 != "\n" })
        self.init(url: url, secret: String(text.dropFirst(url.count + 1)))
    }

    package func sealed(with secrets: Keyring) -> [UInt8] {
        secrets.seal(Text(url + "\n" + secret), for: .programWebhook)
    }
}
