import Base
import Routing
import Wire

/// A project's wallet rule, prepared for checking texts.
package struct WalletCheck: Sendable {
    package let rule: WalletRule
    private let approved: Set<WalletAddress>

    package init(_ rule: WalletRule) {
        self.rule = rule
        approved = Set(rule.approved.compactMap(WalletAddress.init))
    }

    /// The network of the first address in a text that is not approved.
    package func unapproved(in text: Text) -> WalletAddress.Network? {
        WalletSearch.addresses(in: text).first { !approved.contains($0) }?.network
    }

    /// Whether the rule keeps a message from being sent. `fileName` is that of its stored document.
    func blocks(_ message: OutboxMessage, fileName: Text? = nil) -> Bool {
        guard applies(to: message) else { return false }
        let buttons = message.keyboard?.buttons.flatMap { $0 } ?? []
        let links = message.entities.filter { $0.kind == .textLink }.map(\.value)
        // The customer reads the labels as further lines of the text.
        let shown = buttons.reduce(message.text) { Text($0.utf8 + [0x0a] + $1.text.utf8) }
        let texts =
            [shown] + links + buttons.map(\.url) + [message.file?.name, fileName].compactMap { $0 }
            + Self.formatted(message.text, message.entities)
        return texts.contains { unapproved(in: $0) != nil }
    }

    /// An agent's text was marked or confirmed when it was submitted, and a manager has written
    /// the automatic messages. Nobody would read the marks of a broadcast.
    private func applies(to message: OutboxMessage) -> Bool {
        switch rule.action {
        case nil: false
        case .flag, .confirm: message.origin != nil
        case .block: true
        }
    }

    /// What formatting shows besides the plain text and its link targets.
    package static func formatted(_ text: Text, _ entities: [TextEntity]) -> [Text] {
        guard !entities.isEmpty else { return [] }
        // Telegram shows the language of a code block as its title.
        return entities.filter { $0.kind == .pre }.map(\.value) + [text.spaced(atEdgesOf: entities)]
    }
}
