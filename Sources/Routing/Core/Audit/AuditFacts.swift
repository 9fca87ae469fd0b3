import Wire

/// Facts being collected.
private struct Facts {
    var list: [AuditFact] = []

    mutating func add(_ field: Text, _ value: Text) {
        if !value.isEmpty { list.append(AuditFact(field: field, value: value)) }
    }
    mutating func add(_ field: Text, _ value: Bool) { add(field, value ? "yes" : "no") }
    mutating func add(_ field: Text, _ value: some BinaryInteger) { add(field, Text("\(value)")) }
    mutating func add(_ field: Text, seconds milliseconds: Int64?) {
        add(field, milliseconds.map { Text("\(Double($0) / 1000)") } ?? "never")
    }
    mutating func add(_ field: Text, _ rule: MemberRule) {
        add(field, Text((rule.agents.map { "\($0)" } + rule.tags.map(\.string)).joined(" ")))
    }
    mutating func add(_ field: Text, secret: [UInt8]) {
        guard !secret.isEmpty else { return }
        list.append(AuditFact(field: field, value: Text(secret), isSecret: true))
    }
}

extension [String] {
    fileprivate func joined(_ separator: String) -> String { joined(separator: separator) }
}

extension RoutingState {
    /// Everything that is configured of a subject and that an act may change; nothing of what is
    /// not there.
    func facts(of subject: AuditSubject, changedBy act: AuditLine.Act) -> [AuditFact] {
        var facts = Facts()
        if AuditLine.Act.ofLifecycle.contains(act), let state = lifecycle(ofSubject: subject) {
            facts.add("status", Text(state.word))
        }
        switch subject {
        case .agent(let id?) where act.isAboutSignIn:
            let factor = twoFactor(of: id)
            facts.add("twoFactor", factor != nil)
            facts.add("authenticator", secret: factor?.sealedSecret ?? [])
            if act == .replacedRecoveryCodes {
                facts.add("recoveryCodes", secret: factor?.recoveryHashes.flatMap(\.utf8) ?? [])
            }
            factor.map { facts.add("recoveryCodesLeft", $0.recoveryHashes.count) }
            facts.add("signIns", signIns(of: id).count)
        case .agent(let id?) where act == .changedPushDevices:
            let devices = pushDevices(of: id)
            facts.add("pushDevices", devices.count)
            facts.add("pushDevicesWithText", devices.count(where: \.registration.showsText))
        case .cluster where act.isAboutSignIn: facts.add("twoFactorRequired", isTwoFactorRequired)
        case .agent(let id): id.flatMap { agent($0) }.map { add($0, to: &facts) }
        case .project(let id?) where act == .changedMenuDraft:
            guard let draft = menu(of: id).draft else { break }
            facts.add("menuDraft", Text(draft.encodedAlone()).masked)
            facts.add("menuSteps", draft.steps.count)
        case .project(let id?) where act == .publishedMenu || act == .unpublishedMenu:
            facts.add("enabled", hasMenu(id))
            facts.add("menuVersion", menu(of: id).version)
            facts.add("menuSteps", menu(of: id).published?.steps.count ?? 0)
        case .project(let id?) where act == .storedFile || act == .deletedFile:
            for file in storedFiles(of: id) { facts.add(Text("file \(file.id)"), file.name) }
        case .project(let id?) where act == .changedCustomerSchema:
            add(customerSchema(of: id), to: &facts)
        case .project(let id?)
        where [.createdSegment, .changedSegment, .removedSegment].contains(act):
            for segment in segments(of: id) {
                facts.add(Text("segment \(segment.name)"), segment.filter.summary)
            }
        case .project(let id?) where act == .changedOutcomeTypes:
            add(outcomeTypes(of: id), to: &facts)
        case .project(let id?) where act == .changedTranslation:
            facts.list = translation(of: id).auditFacts
        case .outcome(let id, let sessionID):
            guard let session = sessions[sessionID], let outcome = session.outcome(id) else {
                break
            }
            let key = outcomeTypes(of: session.project).type(number: outcome.type)?.key.string
            let words = [key, outcome.amount?.description, outcome.isVoided ? "voided" : nil]
            facts.add(Text("outcome \(id)"), Text(words.compactMap { $0 }.joined(", ")))
        case .project where act == .exportedCustomers: break
        case .project(let id):
            id.flatMap { project($0) }.map { project in
                if act.changesSettings { add(project.settings, to: &facts) }
                add(project, to: &facts)
                facts.add("programWebhook", programs[project.id]?.webhook?.origin ?? "")
            }
        case .pool(let id): id.flatMap { pool($0) }.map { add($0, to: &facts) }
        case .link(let id): id.flatMap { link($0) }.map { add($0, to: &facts) }
        case .token(let id):
            tokens.values.first { $0.id == id }.map { token in
                facts.add("name", token.name)
                facts.add("agent", token.agent.rawValue)
                facts.add("scopes", token.scopes.rawValue)
                token.ends.map { facts.add("ends", Text("\($0.milliseconds)")) }
                facts.add("token", secret: token.tokenHash)
            }
        case .hook(let id): id.flatMap { hook($0) }.map { add($0, to: &facts) }
        case .destination where act == .exportedConversions: break
        case .destination(let id):
            facts.list += id.flatMap { conversionDestination($0) }.map(auditFacts) ?? []
        case .broadcast(let id): facts.list = id.flatMap { broadcast($0) }?.auditFacts ?? []
        case .erasure(let id):
            id.flatMap { erasure($0) }.map { facts.add("customer", $0.pseudonym.rawValue) }
        case .cluster:
            facts.add("level", level.rawValue)
            keyRotation.map { facts.add("clusterKey", secret: $0.fingerprint) }
        }
        return facts.list
    }

    private func lifecycle(ofSubject subject: AuditSubject) -> Lifecycle? {
        switch subject {
        case .agent(let id): id.flatMap { agent($0) }?.lifecycle
        case .project(let id): id.flatMap { project($0) }?.lifecycle
        case .link(let id): id.flatMap { link($0) }?.lifecycle
        case .pool, .token, .hook, .destination, .erasure, .outcome, .cluster: nil
        case .broadcast: nil
        }
    }

    private func add(_ agent: Agent, to facts: inout Facts) {
        facts.add("login", agent.login)
        facts.add("name", agent.name)
        facts.add("password", secret: agent.passwordHash.utf8)
        facts.add("isAdmin", agent.isAdmin)
        facts.add("isActive", agent.isActive)
        facts.add("openLimit", agent.openLimit)
        facts.add("newPerMinute", agent.newPerMinute)
        facts.add("signIns", signIns(of: agent.id).count)
    }

    private func add(_ settings: ProjectSettings, to facts: inout Facts) {
        facts.add("name", settings.name)
        facts.add("botUsername", settings.botUsername)
        facts.add("token", secret: settings.sealedToken)
        facts.add("webhookSecret", secret: settings.sealedSecret)
        for field in ProjectSettings.fields where field.since <= level {
            let name = Text(field.name)
            switch field.kind {
            case .flag(let path): facts.add(name, settings[keyPath: path])
            case .word(_, let get, _): facts.add(name, Text(get(settings)))
            case .count(let path, _, _): facts.add(name, settings[keyPath: path])
            case .optionalCount(let path, _): facts.add(name, settings[keyPath: path] ?? 0)
            case .seconds(let path, _): facts.add(name, seconds: settings[keyPath: path])
            case .timeout(let path, _, _): facts.add(name, seconds: settings[keyPath: path])
            case .text(let path, _): facts.add(name, settings[keyPath: path])
            case .assignOffline:
                switch settings.assignOffline {
                case .never: facts.add(name, "never")
                case .after(let milliseconds): facts.add(name, seconds: milliseconds)
                case nil: facts.add(name, "default")
                }
            case .hours:
                for fact in settings.hours?.auditFacts(at: level) ?? [] {
                    facts.add(fact.field, fact.value)
                }
            case .botProgram:
                let program = settings.botProgram
                guard program != BotProgramSettings() else { continue }
                facts.add(name, program.enabled)
                facts.add(
                    "handoverCommands", Text(program.handoverCommands.map { "\($0)" }.joined(" ")))
                facts.add("unreachableSeconds", program.unreachableSeconds)
                facts.add("duringHandover", Text(program.duringHandover.word))
                facts.add("idleSeconds", program.idleSeconds)
            case .ratings:
                let ratings = settings.ratings
                guard ratings != RatingSettings() else { continue }
                facts.add(name, ratings.enabled)
                facts.add("askComment", ratings.askComment)
                facts.add("poorAtMost", ratings.poorAtMost)
                facts.add("ratingDelaySeconds", ratings.delaySeconds)
                facts.add("ratingQuestion", ratings.question.auditText)
                facts.add("ratingCommentPrompt", ratings.commentPrompt.auditText)
                facts.add("ratingThanks", ratings.thanks.auditText)
            }
        }
    }

    /// What belongs to a project beside its settings.
    private func add(_ project: Project, to facts: inout Facts) {
        facts.add("members", Text(project.members.map { "\($0.agent)" }.joined(" ")))
        for member in project.members {
            let words = member.permissions.auditWords + (member.isInScope ? ["inScope"] : [])
            // Joined as bytes: a project can have tens of thousands of tags on its members.
            var value = Text(words.joined(" "))
            for tag in member.tags {
                if !value.isEmpty { value.utf8.append(UInt8(ascii: " ")) }
                value.utf8 += tag.utf8
            }
            facts.add(Text("member \(member.agent)"), value)
        }
        webhookPoint(of: project.id).map { facts.add("webhook", $0.url) }
        records.books[project.id].map { add($0, to: &facts) }
        for rule in moderation(of: project.id).rules {
            let words = "\(rule.form), \(rule.way), \(rule.action)"
            facts.add(Text("rule \(rule.text)"), Text(words))
        }
        let wallets = moderation(of: project.id).wallets
        wallets.action.map { facts.add("walletAction", Text("\($0)")) }
        for address in wallets.approved { facts.add(Text("wallet \(address)"), "approved") }
    }

    private func add(_ book: DeskBook, to facts: inout Facts) {
        facts.add("tags", Text(book.tags.map(\.string).joined(", ")))
        for reply in book.canned {
            facts.add(Text("cannedReply \(reply.name)"), reply.text)
            facts.add(
                Text("cannedFiles \(reply.name)"), Text(reply.files.map { "\($0)" }.joined(" ")))
        }
        for message in AutomaticMessage.allCases {
            facts.add(Text(message.rawValue), book[message].standard)
            for version in book[message].versions {
                facts.add(Text("\(message.rawValue) \(version.language)"), version.text)
            }
        }
    }

    private func add(_ schema: CustomerSchema, to facts: inout Facts) {
        facts.add("customerFields", Text(schema.fields.map(\.key.string).joined(", ")))
        for field in schema.fields {
            let words = [field.label.string, field.kind.word] + field.choices.map(\.string)
            facts.add(Text("customerField \(field.key)"), Text(words.joined(", ")))
        }
        facts.add("customerTags", Text(schema.tags.map(\.name.string).joined(", ")))
        for tag in schema.tags {
            tag.pool.map { facts.add(Text("customerTagPool \(tag.name)"), $0.rawValue) }
            facts.add(Text("customerTagPrefer \(tag.name)"), tag.prefer)
        }
    }

    private func add(_ outcomes: OutcomeTypes, to facts: inout Facts) {
        facts.add("outcomeTypes", Text(outcomes.types.map(\.key.string).joined(", ")))
        for type in outcomes.types {
            facts.add(Text("outcomeType \(type.key)"), Text("\(type.name), \(type.kind.word)"))
        }
        facts.add("attributionDays", outcomes.attributionDays)
        facts.add("paymentOutcome", outcomes.payment ?? "")
        facts.add("refundOutcome", outcomes.refund ?? "")
    }

    private func add(_ pool: Pool, to facts: inout Facts) {
        facts.add("project", pool.project.rawValue)
        facts.add("name", pool.settings.name)
        facts.add("only", pool.settings.only)
        facts.add("untilSeconds", seconds: pool.settings.untilMilliseconds)
    }

    private func add(_ hook: Hook, to facts: inout Facts) {
        facts.add("project", hook.project.rawValue)
        facts.add("url", hook.settings.url)
        facts.add("events", hook.settings.events.rawValue)
        facts.add("enabled", hook.settings.isEnabled)
        // Absent while off, because the entries of levels 2 and 3 do not have it.
        if hook.settings.includesContent { facts.add("includeContent", true) }
        facts.add("secret", secret: hook.sealedSecret)
    }

    private func add(_ link: Link, to facts: inout Facts) {
        let settings = link.settings
        facts.add("code", settings.code)
        facts.add("name", settings.name)
        facts.add("project", settings.project.rawValue)
        facts.add("enabled", settings.isEnabled)
        facts.add("expires", settings.expires.map { Text("\($0.milliseconds)") } ?? "never")
        facts.add("open", settings.opensApp ? "app" : "web")
        settings.pool.map { facts.add("pool", $0.rawValue) }
        facts.add("prefer", settings.prefer)
        facts.add("language", settings.language)
        for (name, value) in zip(LinkTerms.utmNames, link.terms.utm) { facts.add(name, value) }
        facts.add(
            "rules",
            Text(
                link.terms.rules.map { rule in
                    let pool = rule.pool.map { " pool \($0)" } ?? ""
                    let language = rule.language.isEmpty ? "" : " language \(rule.language)"
                    return "\(rule.name)=\(rule.value): \(rule.project)\(pool)\(language)"
                }.joined(", ")))
        facts.add("addresses", Text("\(link.terms.addresses)"))
        facts.add("programStart", link.terms.programStart)
    }
}

extension AuditLine.Act {
    /// Whether a project's settings may be otherwise afterwards: they are many facts.
    fileprivate var changesSettings: Bool {
        switch self {
        case .changedMembers, .changedDesk, .changedModeration, .changedWebhook: false
        default: true  // New and changed projects; whatever else is done is not done to one.
        }
    }
}

extension Permissions {
    /// As the API names them.
    fileprivate var auditWords: [String] {
        let all: [(Permissions, String)] = [
            (.view, "view"), (.reply, "reply"), (.transfer, "transfer"), (.manage, "manage"),
            (.broadcast, "broadcast"),
        ]
        return all.filter { contains($0.0) }.map(\.1)
    }
}

extension Localized {
    /// The default text, then a line for each version.
    var auditText: Text {
        versions.reduce(standard) { Text("\($0)\n\($1.language): \($1.text)") }
    }
}
