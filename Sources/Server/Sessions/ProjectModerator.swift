import Base
import Routing
import Wire

/// Checks texts against a project's word rules and its wallet rule.
struct ProjectModerator: Sendable {
    /// `Verdict.rule` of the wallet rule is this and the network. It leaves out the address, which
    /// may be a customer's and would outlast their erasure.
    static let walletPrefix = "wallet:"

    private let words: Moderator
    private let walletAction: ModerationRule.Action?
    private let approved: Set<WalletAddress>

    init(_ moderation: Moderation) {
        words = Moderator(moderation)
        walletAction = moderation.wallets.action
        approved = Set(moderation.wallets.approved.compactMap(WalletAddress.init))
    }

    /// Whether a customer's text can have a verdict.
    var hasWordRules: Bool { words.hasRules }

    /// The longest text to a customer that the event loop can check without stalling.
    var maxBytesOnLoop: Int { walletAction != nil ? 4 << 10 : hasWordRules ? 16 << 10 : .max }

    /// The verdict of the strictest rule that matches; nil if none does.
    func verdict(on text: Text, _ way: ModerationRule.Way) -> Verdict? {
        let verdict = words.verdict(on: text, way)
        guard way == .outbound, let walletAction,
            walletAction.rawValue >= verdict?.action.rawValue ?? 0,
            let address = WalletSearch.addresses(in: text).first(where: { !approved.contains($0) })
        else { return verdict }
        let rule = Text(Self.walletPrefix + address.network.rawValue)
        return Verdict(walletAction, version: words.version, rule: rule)
    }
}

extension Verdict {
    /// Says what the wallet rule found; nil for the verdict of another rule.
    var walletFinding: String? {
        let (name, prefix) = (rule.string, ProjectModerator.walletPrefix)
        guard name.hasPrefix(prefix),
            let network = WalletAddress.Network(rawValue: String(name.dropFirst(prefix.count)))
        else { return nil }
        return "The text has a wallet address (\(network.rawValue)) that is not approved."
    }
}
