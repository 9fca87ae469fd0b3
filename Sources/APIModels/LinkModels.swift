import Routing
import Wire

extension API {
    /// The parts of a link's terms.
    enum LinkTermsBody {
        /// UTM values of clicks that bring none; absent ones stay, empty ones are none.
        struct UTM: Codable {
            var source: String?
            var medium: String?
            var campaign: String?
            var term: String?
            var content: String?

            init(_ values: [Text]) {
                source = values[0].string
                medium = values[1].string
                campaign = values[2].string
                term = values[3].string
                content = values[4].string
            }

            func values(before: [Text]) throws(Problem) -> [Text] {
                var values = before
                let given = [
                    (source, "utm.source"), (medium, "utm.medium"), (campaign, "utm.campaign"),
                    (term, "utm.term"), (content, "utm.content"),
                ]
                for (place, (text, field)) in given.enumerated() where text != nil {
                    values[place] = try API.checked(text, field, 0...LinkTerms.maxBytes)
                }
                return values
            }
        }

        /// Clicks with this parameter lead to a project's bot, to a pool of it or to a language.
        struct Rule: Codable {
            var name: String
            var value: String
            var project: String
            /// Empty or absent: as without the rule.
            var pool: String?
            /// Empty or absent: as without the rule.
            var language: String?
            /// `exact` or `language`. Responses leave out `exact`, which is the default.
            var match: String?
            /// 0 or absent: as without the rule.
            var headStartSeconds: Int?

            init(_ rule: LinkTerms.Rule) {
                name = rule.name.string
                value = rule.value.string
                project = "\(rule.project)"
                pool = rule.pool.map { "\($0)" }
                language = rule.language.unlessEmpty
                match = rule.matchesLanguage ? "language" : nil
                headStartSeconds = API.shown(headStart: rule.headStartSeconds)
            }
        }

        static func checked(_ rules: [Rule]) throws(Problem) -> [LinkTerms.Rule] {
            guard rules.count <= LinkTerms.maxRules else {
                throw .invalid(
                    "A link can have at most \(LinkTerms.maxRules) rules.", .count, field: "rules")
            }
            return try checkEach(of: rules, "rules") { rule throws(Problem) in
                let language = Text(rule.language ?? "").lowercased
                let project: ProjectID = try API.checkedID(
                    rule.project, "rules.project", "must be a project ID.")
                return LinkTerms.Rule(
                    name: try API.checked(rule.name, "rules.name", 1...LinkTerms.maxBytes),
                    value: try API.checked(rule.value, "rules.value", 0...LinkTerms.maxBytes),
                    project: project, pool: try checkedPool(rule.pool), language: language,
                    matchesLanguage: try matchesLanguage(rule),
                    headStartSeconds: try API.checked(
                        headStart: rule.headStartSeconds, "rules.headStartSeconds") ?? 0)
            }
        }

        private static func matchesLanguage(_ rule: Rule) throws(Problem) -> Bool {
            guard let match = rule.match, match != "exact" else { return false }
            guard match == "language" else {
                throw .invalidField("rules.match", .choice, "must be exact or language.")
            }
            guard Text(rule.value).lowercased.isLanguage else {
                throw .invalidField(
                    "rules.value", .format,
                    "must be a language such as zh or pt-BR, because match is language.")
            }
            return true
        }

        private static func checkedPool(_ id: String?) throws(Problem) -> PoolID? {
            guard let id, !id.isEmpty else { return nil }
            return try API.checkedID(id, "rules.pool", "must be a pool ID.") as PoolID
        }
    }
}

extension LinkTerms.Addresses {
    /// The API's word.
    var word: String {
        switch self {
        case .whole: "whole"
        case .truncated: "truncated"
        case .dropped: "dropped"
        }
    }
}
