import Wire

/// What a link does with a click besides leading to its project. From the second level on.
public struct LinkTerms: Hashable, Sendable {
    /// What is kept of a visitor's address.
    public enum Addresses: UInt8, Hashable, Sendable, CaseIterable {
        /// All of it.
        case whole = 0
        /// The network: /24 of an IPv4 address, /48 of an IPv6 address.
        case truncated = 1
        /// Nothing.
        case dropped = 2
    }
    /// A query parameter of the click that leads to another project's bot, to a pool, or to a
    /// language. The first rule whose parameter the click has decides.
    public struct Rule: Hashable, Sendable {
        /// The parameter's name.
        public var name: Text
        /// Its value.
        public var value: Text
        /// Where such a click leads to.
        public var project: ProjectID
        /// The session is for this pool of that project; nil: as without the rule.
        public var pool: PoolID?
        /// The language of the customer; empty: as without the rule.
        public var language: Text
        /// Whether `value` is a language that also matches its variants (level 7).
        public var matchesLanguage: Bool
        /// The session's head start in the queue; 0: as without the rule (level 7).
        public var headStartSeconds: UInt32
        /// A rule of these parts.
        public init(
            name: Text, value: Text, project: ProjectID, pool: PoolID? = nil, language: Text = "",
            matchesLanguage: Bool = false, headStartSeconds: UInt32 = 0
        ) {
            self.headStartSeconds = headStartSeconds
            self.matchesLanguage = matchesLanguage
            self.name = name
            self.value = value
            self.project = project
            self.pool = pool
            self.language = language
        }

        /// Whether a query parameter matches. As in RFC 4647, the language `zh` matches `zh` and
        /// `zh-CN` in any case. Ad platforms also write that as `zh_CN`.
        public func matches(name: Text, value: Text) -> Bool {
            guard name == self.name else { return false }
            guard matchesLanguage else { return value == self.value }
            let hyphen = UInt8(ascii: "-")
            let found = value.lowercased.utf8.map { $0 == UInt8(ascii: "_") ? hyphen : $0 }
            return (found + [hyphen]).starts(with: self.value.lowercased.utf8 + [hyphen])
        }
    }
    /// UTM values of clicks that bring none: `utm_source`, `utm_medium`, `utm_campaign`,
    /// `utm_term`, `utm_content` in this order; empty is none.
    public var utm: [Text]
    /// Parameter rules, in order.
    public var rules: [Rule]
    /// What is kept of a visitor's address.
    public var addresses: Addresses
    /// The start value that a bot program receives in place of the click's token; empty for none.
    /// Needs level 4.
    public var programStart: Text = ""
    /// The head start of its sessions in the queue of its own project (level 7).
    public var headStartSeconds: UInt32 = 0
    /// Terms of these parts.
    public init(
        utm: [Text] = Array(repeating: "", count: 5), rules: [Rule] = [],
        addresses: Addresses = .whole
    ) {
        self.utm = utm
        self.rules = rules
        self.addresses = addresses
    }

    /// The names of the UTM parameters, in the order of `utm`.
    public static let utmNames: [Text] = [
        "utm_source", "utm_medium", "utm_campaign", "utm_term", "utm_content",
    ]
    /// The longest parameter name, parameter value or UTM value, in bytes.
    public static let maxBytes = 100
    /// How many rules a link may have.
    public static let maxRules = 32

    /// The lowest feature level that has these terms.
    package var level: FeatureLevel {
        if !languageRules.isEmpty || headStartSeconds > 0 || !ruleHeadStarts.isEmpty {
            return .seventh
        }
        return programStart.isEmpty ? .second : .fourth
    }

    private static let extras = ExtraFields<LinkTerms>([
        .init(1, \.programStart, default: ""), .init(2, \.languageRules, default: []),
        .init(3, \.headStartSeconds, default: 0), .init(4, \.ruleHeadStarts, default: []),
    ])

    /// The positions of the rules that match by language, for the encoding.
    private var languageRules: [UInt32] {
        get { rules.indices.filter { rules[$0].matchesLanguage }.map { UInt32($0) } }
        set {
            for place in rules.indices {
                rules[place].matchesLanguage = newValue.contains(UInt32(place))
            }
        }
    }
    /// The head start of each rule, for the encoding; empty if none has one.
    private var ruleHeadStarts: [UInt32] {
        get { rules.contains { $0.headStartSeconds > 0 } ? rules.map(\.headStartSeconds) : [] }
        set {
            for place in rules.indices {
                rules[place].headStartSeconds = newValue.count == rules.count ? newValue[place] : 0
            }
        }
    }
    /// The bit beside `addresses` that announces `extras`.
    private static let extrasFlag: UInt8 = 0x40

    /// What can't be as it is.
    package var refusal: Text? {
        guard programStart.utf8.count <= Self.maxBytes else { return "programStart" }
        guard (ruleHeadStarts + [headStartSeconds]).allSatisfy({ $0 <= HeadStart.maxSeconds })
        else { return "headStartSeconds" }
        guard utm.count == Self.utmNames.count,
            utm.allSatisfy({ $0.utf8.count <= Self.maxBytes })
        else { return "utm" }
        guard rules.count <= Self.maxRules,
            rules.allSatisfy({
                !$0.name.isEmpty && $0.name.utf8.count <= Self.maxBytes
                    && $0.value.utf8.count <= Self.maxBytes
                    && ($0.language.isEmpty || $0.language.isLanguage)
                    && (!$0.matchesLanguage || $0.value.lowercased.isLanguage)
            })
        else { return "rules" }
        return nil
    }
}

extension LinkTerms: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(utm)
        writer.put(rules)
        // Rules stand in a list: what came later stands behind it.
        let leads = rules.contains { $0.pool != nil || !$0.language.isEmpty }
        let hasExtras = !Self.extras.areDefault(in: self)
        writer.u8(addresses.rawValue | (hasExtras ? Self.extrasFlag : 0), isLonger: leads)
        if hasExtras { Self.extras.encode(self, into: &writer) }
        guard leads else { return }
        for rule in rules {
            writer.put(rule.pool)
            writer.text(rule.language)
        }
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(utm: try reader.take(), rules: try reader.take())
        let start = reader.offset
        let (number, isLonger) = try reader.u8OrLonger()
        guard let addresses = Addresses(rawValue: number & ~Self.extrasFlag) else {
            throw reader.unknown(number, at: start)
        }
        self.addresses = addresses
        if number & Self.extrasFlag != 0 {
            try Self.extras.decode(into: &self, from: &reader)
            if Self.extras.areDefault(in: self) {
                throw WireError(.badValue("link terms"), offset: start)
            }
        }
        guard isLonger else { return }
        for place in rules.indices {
            rules[place].pool = try reader.take()
            rules[place].language = try reader.text()
        }
        guard rules.contains(where: { $0.pool != nil || !$0.language.isEmpty }) else {
            throw WireError(.badValue("rules"), offset: start)
        }
    }
}

extension LinkTerms.Rule: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(name)
        writer.text(value)
        writer.put(project)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.text(), value: try reader.text(), project: try reader.take())
    }
}
