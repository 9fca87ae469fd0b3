import Base
import Routing
import Wire

extension API {
    /// One thing not to be said, as managers write it.
    struct ModerationRule: Codable {
        var text: String
        var match: String
        var direction: String
        var action: String

        init(_ rule: Routing.ModerationRule) {
            text = rule.text.string
            match = rule.form.word
            direction = rule.way.word
            action = rule.action.word
        }

        func checked() throws(Problem) -> Routing.ModerationRule {
            typealias Rule = Routing.ModerationRule
            let form = try API.choice(match, "rules.match", Rule.Form.allCases, \.word)
            let way = try API.choice(direction, "rules.direction", Rule.Way.allCases, \.word)
            let action = try API.choice(action, "rules.action", Rule.Action.allCases, \.word)
            let text = try API.checked(text, "rules.text", 1...Rule.maxBytes)
            return Rule(text, form, way, action)
        }
    }

    /// The rule for wallet addresses.
    package struct WalletRule: Codable {
        var action: String
        var approved: [String]?

        /// Nil if the rule is off and has no addresses.
        init?(_ rule: Routing.WalletRule) {
            guard rule != Routing.WalletRule() else { return nil }
            action = rule.action?.word ?? "off"
            approved = rule.approved.map(\.string)
        }

        package func checked() throws(Problem) -> Routing.WalletRule {
            let actions: [Routing.ModerationRule.Action?] = [nil, .flag, .confirm, .block]
            let action = try API.choice(action, "wallets.action", actions) { $0?.word ?? "off" }
            let approved = (approved ?? []).map { Text($0) }
            guard approved.count <= Routing.WalletRule.limit else {
                throw .invalidField(
                    "wallets.approved", .count,
                    "can have at most \(Routing.WalletRule.limit) addresses.")
            }
            if let index = approved.firstIndex(where: { WalletAddress($0) == nil }) {
                throw .invalidField(
                    "wallets.approved[\(index)]", .format,
                    "is not a TRON, Ethereum, Bitcoin or TON address, or its checksum is wrong.")
            }
            return Routing.WalletRule(action: action, approved: approved)
        }
    }

    /// What a project does not want said.
    package struct ModerationView: Encodable {
        /// The log index of the last change; "0": there never was one.
        var version: String
        var rules: [ModerationRule]
        var wallets: WalletRule?
        var etag: String?

        package init(_ moderation: Moderation, etag: String?) {
            version = "\(moderation.version)"
            rules = moderation.rules.map(ModerationRule.init)
            wallets = WalletRule(moderation.wallets)
            self.etag = etag
        }
    }

    /// `PUT .../moderation`.
    package struct ModerationBody: Decodable {
        var rules: [ModerationRule]
        package var wallets: WalletRule?

        package func checked() throws(Problem) -> [Routing.ModerationRule] {
            guard rules.count <= Moderation.limit else {
                throw .invalid(
                    "A project can have at most \(Moderation.limit) moderation rules.", .count,
                    field: "rules")
            }
            return try checkEach(of: rules, "rules") { rule throws(Problem) in
                let rule = try rule.checked()
                guard Moderator.takes(rule) else {
                    throw .invalid(
                        "The rule \"\(rule.text)\" would match almost every message.", .format,
                        field: "rules.text",
                        hint: "Use at least two characters other than the wildcards * ? #.")
                }
                return rule
            }
        }
    }

    /// What rules said of a text, in a session's history.
    struct ModerationMark: Encodable {
        var action: String
        var rule: String
        var version: String

        init(_ verdict: Verdict) {
            action = verdict.action.word
            rule = verdict.rule.string
            version = "\(verdict.version)"
        }
    }

    /// The case with this word.
    static func choice<Case>(
        _ word: String, _ field: String, _ cases: [Case], _ name: (Case) -> String
    ) throws(Problem) -> Case {
        guard let found = cases.first(where: { name($0) == word }) else {
            let names = cases.map(name).joined(separator: ", ")
            throw .invalidField(field, .choice, "must be one of \(names).")
        }
        return found
    }
}

extension Routing.ModerationRule.Form {
    /// The API's word.
    var word: String {
        switch self {
        case .word: "word"
        case .pattern: "pattern"
        }
    }
}

extension Routing.ModerationRule.Way {
    /// The API's word.
    var word: String {
        switch self {
        case .inbound: "in"
        case .outbound: "out"
        case .both: "both"
        }
    }
}

extension Routing.ModerationRule.Action {
    /// The API's word.
    var word: String {
        switch self {
        case .flag: "flag"
        case .confirm: "confirm"
        case .block: "block"
        }
    }
}
