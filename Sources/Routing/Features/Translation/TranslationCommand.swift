import Wire

/// The commands for translation. None of them affects routing.
public enum TranslationCommand: Hashable, Sendable {
    /// Replaces a project's settings. An empty key removes the stored one. A nil key keeps it,
    /// unless the service or its server changes.
    case configure(ProjectID, by: AgentID?, TranslationSettings, sealedKey: [UInt8]?)
    /// Claims messages and charges the budget for them. The outcome has the `TranslationGrant`s.
    case claim(TranslationRequest, by: AgentID)
    /// Adds the translation of a claimed message to the history. One entry stores one translation,
    /// because the search index identifies a text by its log index.
    case store(TranslationItem, in: SessionID)
    /// Ends the claims of messages that were not translated, and refunds them.
    case release([Int64], in: ProjectID, token: UInt64)
    /// Charges the budget for an agent's draft. The outcome has the day that was charged.
    case charge(ProjectID, by: AgentID, characters: UInt32)
    /// Takes back the charge for a draft that was not translated.
    case refund(ProjectID, day: Int64, characters: UInt32)
    /// Stores the language that a node has derived from the session's translations.
    case detectLanguage(Text, of: SessionID)
    /// Sets `ReplyLanguage.chosen`.
    case chooseLanguage(Text, of: SessionID, by: AgentID)
}

extension Command {
    /// A command for translation.
    public static func translation(_ command: TranslationCommand) -> Command { Command(command) }
}

extension TranslationCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .configure(let project, let by, _, _):
            CommandTraits(
                .fourth, by: by, audit: (.changedTranslation, .translation(of: project)),
                on: .setting(Setting(.translation, of: project)))
        case .claim(_, let by), .charge(_, let by, _): CommandTraits(.fourth, by: by)
        case .store, .release: CommandTraits(.fourth, isIdempotent: true)
        case .refund: CommandTraits(.fourth)
        case .detectLanguage: CommandTraits(.fifth)
        case .chooseLanguage(_, _, let by): CommandTraits(.fifth, by: by)
        }
    }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .store(_, let id), .detectLanguage(_, let id), .chooseLanguage(_, let id, _):
            [.session(id)]
        case .configure, .claim, .release, .charge, .refund: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        switch self {
        case .claim(let request, _): [request.session].filter(state.isEvicted)
        case .store(_, let id), .detectLanguage(_, let id), .chooseLanguage(_, let id, _):
            [id].filter(state.isEvicted)
        case .configure, .release, .charge, .refund: []
        }
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .configure(let project, let by, let settings, let key):
            return state.configureTranslation(of: project, by: by, settings, sealedKey: key)
        case .claim(let request, let by): return state.claimTranslations(request, by: by)
        case .store(let item, let id): return state.storeTranslation(item, in: id)
        case .release(let ordinals, let project, let token):
            return state.releaseTranslations(ordinals, in: project, token: token)
        case .charge(let project, let by, let characters):
            return state.chargeDraft(in: project, by: by, characters)
        case .refund(let project, let day, let characters):
            state.refund(characters, of: day, to: project)
            return .done(id: 0)
        case .detectLanguage(let language, let id): return state.detectLanguage(language, of: id)
        case .chooseLanguage(let choice, let id, let by):
            return state.chooseLanguage(choice, of: id, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case configure = 89
        case claim = 90
        case store = 91
        case release = 92
        case charge = 93
        case refund = 94
        case detectLanguage = 246
        case chooseLanguage = 247
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .configure(let project, let by, let settings, let key):
            put(.configure, project, by, settings, key.map { Text($0) }, into: &writer)
        case .claim(let request, let by): put(.claim, request, by, into: &writer)
        case .store(let item, let id): put(.store, item, id, into: &writer)
        case .release(let ordinals, let project, let token):
            put(.release, ordinals, project, token, into: &writer)
        case .charge(let project, let by, let characters):
            put(.charge, project, by, characters, into: &writer)
        case .refund(let project, let day, let characters):
            put(.refund, project, day, characters, into: &writer)
        case .detectLanguage(let language, let id):
            put(.detectLanguage, language, id, into: &writer)
        case .chooseLanguage(let choice, let id, let by):
            put(.chooseLanguage, choice, id, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .configure:
            self = .configure(
                try r.take(), by: try r.take(), try r.take(),
                sealedKey: try r.bool() ? try r.blob() : nil)
        case .claim: self = .claim(try r.take(), by: try r.take())
        case .store: self = .store(try r.take(), in: try r.take())
        case .release: self = .release(try r.take(), in: try r.take(), token: try r.take())
        case .charge: self = .charge(try r.take(), by: try r.take(), characters: try r.take())
        case .refund: self = .refund(try r.take(), day: try r.take(), characters: try r.take())
        case .detectLanguage: self = .detectLanguage(try r.take(), of: try r.take())
        case .chooseLanguage:
            self = .chooseLanguage(try r.take(), of: try r.take(), by: try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func translation(of project: ProjectID) -> AuditSubject {
        .part(of: project) { state, facts in
            let stored = state.translation(of: project)
            facts.add("enabled", stored.settings.isEnabled)
            facts.add("translationService", Text(stored.settings.service.word))
            facts.add("url", stored.settings.url)
            facts.add("translationModel", stored.settings.model)
            facts.add("dailyCharacters", stored.settings.dailyCharacters)
            facts.add("apiKey", secret: stored.sealedKey)
        }
    }
}
