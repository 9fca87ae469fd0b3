import Base
import Bots
import Routing
import Wire

/// Checks texts against a project's word rules and its wallet rule.
struct ProjectModerator: Sendable {
    /// `Verdict.rule` of the wallet rule is this and the network. It leaves out the address, which
    /// may be a customer's and would outlast their erasure.
    static let walletPrefix = "wallet:"

    private let words: Moderator
    private let wallets: WalletCheck

    init(_ moderation: Moderation) {
        words = Moderator(moderation)
        wallets = WalletCheck(moderation.wallets)
    }

    var walletAction: ModerationRule.Action? { wallets.rule.action }

    /// Whether a customer's text can have a verdict.
    var hasWordRules: Bool { words.hasRules }

    /// The longest text to a customer that the event loop can check without stalling.
    var maxBytesOnLoop: Int { walletAction != nil ? 4 << 10 : hasWordRules ? 16 << 10 : .max }

    /// The verdict of the strictest rule that matches; nil if none does. Only the wallet rule
    /// reads `details`.
    func verdict(on text: Text, _ way: ModerationRule.Way, details: [Text] = []) -> Verdict? {
        let verdict = words.verdict(on: text, way)
        guard way == .outbound, let walletAction,
            walletAction.rawValue >= verdict?.action.rawValue ?? 0
        else { return verdict }
        return ([text] + details).lazy.compactMap(walletVerdict).first ?? verdict
    }

    /// The verdict of the wallet rule alone.
    func walletVerdict(on text: Text) -> Verdict? {
        guard let walletAction, let network = wallets.unapproved(in: text) else { return nil }
        let rule = Text(Self.walletPrefix + network.rawValue)
        return Verdict(walletAction, version: words.version, rule: rule)
    }

    /// Why a broadcast must not have a text: a rule that blocks it, or an unapproved address.
    func refusal(ofBroadcast text: Text) -> Verdict? {
        if let verdict = words.verdict(on: text, .outbound), verdict.action == .block {
            return verdict
        }
        return walletRefusal(of: text)
    }

    /// The wallet rule's verdict on a text that nobody can confirm.
    func walletRefusal(of text: Text) -> Verdict? {
        walletVerdict(on: text).map { Verdict(.block, version: $0.version, rule: $0.rule) }
    }

    /// What a message shows besides its text and link targets; empty without a wallet rule.
    func details(of text: Text, _ entities: [TextEntity], fileNames: [Text]) -> [Text] {
        walletAction == nil ? [] : fileNames + WalletCheck.formatted(text, entities)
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
