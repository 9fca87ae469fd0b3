import Base
import Routing
import Wire

/// Checks texts against a project's word rules and its wallet rule.
struct ProjectModerator: Sendable {
    /// `Verdict.rule` of the wallet rule is this and the network. It leaves out the address, which
    /// may be a customer's and would outlast their erasure.
    static let walletPrefix = "wallet:"

    private let words: Moderator
    let walletAction: ModerationRule.Action?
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
        guard let walletAction,
            let address = WalletSearch.addresses(in: text).first(where: { !approved.contains($0) })
        else { return nil }
        let rule = Text(Self.walletPrefix + address.network.rawValue)
        return Verdict(walletAction, version: words.version, rule: rule)
    }

    /// Why a broadcast must not have a text: a rule that blocks it, or an unapproved address.
    func refusal(ofBroadcast text: Text) -> Verdict? {
        if let verdict = words.verdict(on: text, .outbound), verdict.action == .block {
            return verdict
        }
        return walletVerdict(on: text).map { Verdict(.block, version: $0.version, rule: $0.rule) }
    }

    /// What a message shows besides its text and link targets; empty without a wallet rule.
    func details(of text: Text, _ entities: [TextEntity], fileNames: [Text]) -> [Text] {
        guard walletAction != nil else { return [] }
        guard !entities.isEmpty else { return fileNames }
        // Telegram shows the language of a code block as its title.
        let titles = entities.filter { $0.kind == .pre }.map(\.value)
        return fileNames + titles + [text.spaced(atEdgesOf: entities)]
    }
}

extension Text {
    /// The text with a space wherever formatting begins or ends. Formatting can set an Ethereum
    /// address apart from further digits that make it look like a transaction hash.
    fileprivate func spaced(atEdgesOf entities: [TextEntity]) -> Text {
        let edges = Set(entities.flatMap { [Int($0.offset), Int($0.offset) + Int($0.length)] })
        var (spaced, offset) = ("", 0)
        for scalar in string.unicodeScalars {
            if edges.contains(offset) { spaced += " " }
            spaced.unicodeScalars.append(scalar)
            offset += scalar.utf16.count
        }
        return Text(spaced)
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
