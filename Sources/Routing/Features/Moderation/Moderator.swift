import Wire

/// Compares texts with a project's rules.
///
/// The time is one step per character and rule, whatever the text and the rules contain (see
/// `RuleGroup`). Case does not matter, nor do characters that nobody sees, such as joiners between
/// letters.
public struct Moderator: Sendable {
    /// The version of the rules.
    public let version: Int64

    /// Strictest first, then in the order of display, so the first match decides.
    private let rules: [ModerationRule]
    private let alphabet: RuleAlphabet
    /// `rules` in the same order, `RuleGroup.capacity` in each group.
    private let groups: [RuleGroup]

    /// Whether any text can have a verdict.
    public var hasRules: Bool { !rules.isEmpty }

    /// Of these rules.
    public init(_ moderation: Moderation) {
        version = moderation.version
        let valid = moderation.rules.filter { $0.text.utf8.count <= ModerationRule.maxBytes }
        rules = ModerationRule.Action.allCases.reversed().flatMap { action in
            valid.filter { $0.action == action }
        }
        let compiled = rules.map(CompiledRule.init)
        let alphabet = RuleAlphabet(compiled)
        self.alphabet = alphabet
        groups = stride(from: 0, to: compiled.count, by: RuleGroup.capacity).map {
            RuleGroup(compiled[$0...].prefix(RuleGroup.capacity), alphabet)
        }
    }

    /// What the rules say of a text that goes this way; nil: nothing.
    public func verdict(on text: Text, _ way: ModerationRule.Way) -> Verdict? {
        guard !rules.isEmpty, !text.isEmpty else { return nil }
        let symbols = alphabet.symbols(of: text)
        for (number, group) in groups.enumerated() {
            for lane in group.matches(in: symbols) {
                let rule = rules[number * RuleGroup.capacity + lane]
                if rule.way == way || rule.way == .both {
                    return Verdict(rule.action, version: version, rule: rule.text)
                }
            }
        }
        return nil
    }

    /// Whether a rule can be kept: it says something, and not everything.
    public static func takes(_ rule: ModerationRule) -> Bool {
        guard rule.text.utf8.count <= ModerationRule.maxBytes else { return false }
        let named = CompiledRule(rule).glyphs.count { $0 != .any && $0 != .digit }
        return named >= (rule.form == .word ? 1 : ModerationRule.fewestNamed)
    }
}
