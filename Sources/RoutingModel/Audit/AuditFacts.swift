import Wire

/// A field of something configured, with its value as text. A secret's value is compared and never
/// written anywhere.
package struct AuditFact: Equatable {
    package var field: Text
    package var value: Text
    package var isSecret = false

    package init(field: Text, value: Text, isSecret: Bool = false) {
        (self.field, self.value, self.isSecret) = (field, value, isSecret)
    }
}

/// Facts being collected.
package struct AuditFacts {
    package var list: [AuditFact] = []

    package init() {}

    package mutating func add(_ field: Text, _ value: Text) {
        if !value.isEmpty { list.append(AuditFact(field: field, value: value)) }
    }
    package mutating func add(_ field: Text, _ value: Bool) { add(field, value ? "yes" : "no") }
    package mutating func add(_ field: Text, _ value: some BinaryInteger) {
        add(field, Text("\(value)"))
    }
    package mutating func add(_ field: Text, seconds milliseconds: Int64?) {
        add(field, milliseconds.map { Text("\(Double($0) / 1000)") } ?? "never")
    }
    package mutating func add(_ field: Text, _ rule: MemberRule) {
        add(field, Text((rule.agents.map { "\($0)" } + rule.tags.map(\.string)).joined(" ")))
    }
    package mutating func add(_ field: Text, secret: [UInt8]) {
        guard !secret.isEmpty else { return }
        list.append(AuditFact(field: field, value: Text(secret), isSecret: true))
    }
}

extension [String] {
    package func joined(_ separator: String) -> String { joined(separator: separator) }
}

extension AuditFacts {
    package mutating func add(_ settings: ProjectSettings, at level: FeatureLevel) {
        add("name", settings.name)
        add("botUsername", settings.botUsername)
        add("token", secret: settings.sealedToken)
        add("webhookSecret", secret: settings.sealedSecret)
        for field in ProjectSettings.fields where field.since <= level {
            let name = Text(field.name)
            switch field.kind {
            case .flag(let path): add(name, settings[keyPath: path])
            case .word(_, let get, _): add(name, Text(get(settings)))
            case .count(let path, _, _): add(name, settings[keyPath: path])
            case .optionalCount(let path, _): add(name, settings[keyPath: path] ?? 0)
            case .seconds(let path, _): add(name, seconds: settings[keyPath: path])
            case .timeout(let path, _, _): add(name, seconds: settings[keyPath: path])
            case .text(let path, _): add(name, settings[keyPath: path])
            case .assignOffline:
                switch settings.assignOffline {
                case .never: add(name, "never")
                case .after(let milliseconds): add(name, seconds: milliseconds)
                case nil: add(name, "default")
                }
            case .hours:
                for fact in settings.hours?.auditFacts(at: level) ?? [] {
                    add(fact.field, fact.value)
                }
            case .botProgram:
                let program = settings.botProgram
                let standard = level.has(.protectiveDefaults) ? .standard : BotProgramSettings()
                guard program != standard else { continue }
                add(name, program.enabled)
                add(
                    "handoverCommands", Text(program.handoverCommands.map { "\($0)" }.joined(" ")))
                add("unreachableSeconds", program.unreachableSeconds)
                add("duringHandover", Text(program.duringHandover.word))
                add("idleSeconds", program.idleSeconds)
            case .ratings:
                let ratings = settings.ratings
                guard ratings != RatingSettings() else { continue }
                add(name, ratings.enabled)
                add("askComment", ratings.askComment)
                add("poorAtMost", ratings.poorAtMost)
                add("ratingDelaySeconds", ratings.delaySeconds)
                add("ratingQuestion", ratings.question.auditText)
                add("ratingCommentPrompt", ratings.commentPrompt.auditText)
                add("ratingThanks", ratings.thanks.auditText)
            case .optionalFeatures:
                guard !settings.optionalFeatures.isEmpty else { continue }
                add(name, Text(settings.optionalFeatures.map(\.word).joined(", ")))
            case .chats:
                let kinds = [
                    ("business", settings.chats.business), ("groups", settings.chats.groups),
                ]
                add(name, Text(kinds.filter(\.1).map(\.0).joined(", ")))
            }
        }
    }

    package mutating func add(_ book: DeskBook) {
        add("tags", Text(book.tags.map(\.string).joined(", ")))
        for reply in book.canned {
            add(Text("cannedReply \(reply.name)"), reply.text)
            add(
                Text("cannedFiles \(reply.name)"), Text(reply.files.map { "\($0)" }.joined(" ")))
        }
        for message in AutomaticMessage.allCases {
            add(Text(message.rawValue), book[message].standard)
            for version in book[message].versions {
                add(Text("\(message.rawValue) \(version.language)"), version.text)
            }
            add(formattingOf: book[message], as: Text("\(message.rawValue)Formatting"))
        }
    }

    /// A fact for each formatted version. Link targets come first, because long values are cut.
    package mutating func add(formattingOf text: Localized, as field: Text) {
        for (language, version) in text.formattedTexts {
            let ranges = version.entities.map { "\($0.kind.word) \($0.offset)+\($0.length)" }
            let values = version.entities.map(\.value.string).filter { !$0.isEmpty }
            add(
                language == Localized.defaultKey ? field : Text("\(field) \(language)"),
                Text((values + ranges).joined(", ")))
        }
    }

    package mutating func add(_ pool: Pool) {
        add("project", pool.project.rawValue)
        add("name", pool.settings.name)
        add("only", pool.settings.only)
        add("untilSeconds", seconds: pool.settings.untilMilliseconds)
        if pool.settings.acceptsTransfers { add("acceptsTransfers", true) }
    }

    package mutating func add(_ link: Link) {
        let settings = link.settings
        add("code", settings.code)
        add("name", settings.name)
        add("project", settings.project.rawValue)
        add("enabled", settings.isEnabled)
        add("expires", settings.expires.map { Text("\($0.milliseconds)") } ?? "never")
        add("open", settings.opensApp ? "app" : "web")
        settings.pool.map { add("pool", $0.rawValue) }
        add("prefer", settings.prefer)
        add("language", settings.language)
        for (name, value) in zip(LinkTerms.utmNames, link.terms.utm) { add(name, value) }
        add(
            "rules",
            Text(
                link.terms.rules.map { rule in
                    let pool = rule.pool.map { " pool \($0)" } ?? ""
                    let language = rule.language.isEmpty ? "" : " language \(rule.language)"
                    let variants = rule.matchesLanguage ? " and variants" : ""
                    let ahead =
                        rule.headStartSeconds > 0 ? " headStart \(rule.headStartSeconds)" : ""
                    return "\(rule.name)=\(rule.value)\(variants): \(rule.project)\(pool)"
                        + language + ahead
                }.joined(", ")))
        add("addresses", Text("\(link.terms.addresses)"))
        add("programStart", link.terms.programStart)
        if link.terms.headStartSeconds > 0 {
            add("headStartSeconds", Int64(link.terms.headStartSeconds))
        }
    }
}

extension Permissions {
    /// As the API names them.
    package var auditWords: [String] {
        let all: [(Permissions, String)] = [
            (.view, "view"), (.reply, "reply"), (.transfer, "transfer"), (.manage, "manage"),
            (.broadcast, "broadcast"),
        ]
        return all.filter { contains($0.0) }.map(\.1)
    }
}

extension Localized {
    /// The default text, then a line for each version.
    package var auditText: Text {
        versions.reduce(standard) { Text("\($0)\n\($1.language): \($1.text)") }
    }
}
