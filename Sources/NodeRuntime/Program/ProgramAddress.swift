import APIModels
import Base
import Routing
import Wire

/// The encrypted part of a `ProgramWebhook`.
package struct ProgramAddress: Equatable {
    /// As the program gave it. It has a `destination`, and so no line break.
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

    /// The `user:password` before the URL's host, which Telegram sends as basic authentication.
    package var credentials: Substring? {
        guard let slash = url.firstIndex(of: "/"), url[slash...].hasPrefix("//") else { return nil }
        let authority = url[slash...].dropFirst(2).prefix { !"/?#".contains($0) }
        return authority.lastIndex(of: "@").map { authority[..<$0] }
    }

    /// The URL without its credentials.
    package var urlWithoutCredentials: String {
        guard let credentials else { return url }
        return String(url[..<credentials.startIndex] + url[credentials.endIndex...].dropFirst())
    }

    /// Where updates are posted; nil if the URL is invalid.
    package var destination: HookURL? {
        url.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7f } ? HookURL(urlWithoutCredentials) : nil
    }

    package func sealed(with secrets: Keyring) -> [UInt8] {
        secrets.seal(Text(url + "\n" + secret), for: .programWebhook)
    }
}
