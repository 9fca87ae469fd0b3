import Wire

/// A project's translation service and budget (level 4).
public struct TranslationSettings: Hashable, Sendable {
    /// The bounds of the settings.
    public enum Limits {
        /// The bytes of a URL or an API key.
        public static let secret = 1_024
        /// The bytes of a model's name.
        public static let model = 200
        /// The daily budget.
        public static let dailyCharacters: ClosedRange<Int64> = 1...1_000_000_000
    }

    /// Whether texts are sent to the service.
    public var isEnabled = false
    /// The protocol.
    public var service = TranslationService.openAI
    /// The base URL. For DeepL, an empty one stands for the host that the key belongs to.
    public var url: Text = ""
    /// The model of an OpenAI-compatible service.
    public var model: Text = ""
    /// The most code points that are sent to the service in one UTC day.
    public var dailyCharacters: Int64 = 100_000

    /// The settings of a project that has never saved any.
    public init() {}

    /// Whether a key that was given for `other` would go to the same service and server.
    public func hasSameRecipient(as other: TranslationSettings) -> Bool {
        service == other.service && origin == other.origin
    }

    /// The URL's scheme, and its host with the port.
    private var origin: [ArraySlice<UInt8>] {
        Array(url.utf8.split(separator: UInt8(ascii: "/")).prefix(2))
    }

    var isWithinLimits: Bool {
        url.utf8.count <= Limits.secret && model.utf8.count <= Limits.model
            && Limits.dailyCharacters.contains(dailyCharacters)
    }
}

extension TranslationSettings: Coded {
    private static let extras = ExtraFields<TranslationSettings>([
        .init(1, \.url, default: ""), .init(2, \.model, default: ""),
    ])

    func encode(into writer: inout ByteWriter) {
        writer.put(isEnabled)
        writer.put(service)
        writer.put(dailyCharacters)
        Self.extras.encode(self, into: &writer)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        isEnabled = try reader.take()
        service = try reader.takeCase()
        dailyCharacters = try reader.take()
        try Self.extras.decode(into: &self, from: &reader)
    }
}

/// Everything that the state keeps about a project's translation.
public struct ProjectTranslation: Equatable, Sendable {
    /// The service and the budget.
    public internal(set) var settings = TranslationSettings()
    /// The encrypted API key; empty if there is none.
    public internal(set) var sealedKey: [UInt8] = []
    /// The part of the budget that is used.
    public internal(set) var usage = TranslationUsage()
    /// Ascending by ID.
    var claims: [TranslationClaim] = []

    /// The row of the settings and the key.
    var configurationRow: [UInt8] {
        var writer = ByteWriter()
        writer.put(settings)
        writer.blob(sealedKey)
        return writer.bytes
    }

    mutating func load(configurationRow row: [UInt8]) throws(WireError) {
        var reader = ByteReader(row)
        (settings, sealedKey) = (try reader.take(), try reader.blob())
        try reader.expectEnd()
    }

    /// The facts that the audit log compares.
    var auditFacts: [AuditFact] {
        [
            AuditFact(field: "enabled", value: settings.isEnabled ? "yes" : "no"),
            AuditFact(field: "translationService", value: Text(settings.service.word)),
            AuditFact(field: "url", value: settings.url),
            AuditFact(field: "translationModel", value: settings.model),
            AuditFact(field: "dailyCharacters", value: Text("\(settings.dailyCharacters)")),
            AuditFact(field: "apiKey", value: Text(sealedKey), isSecret: true),
        ].filter { !$0.value.isEmpty }
    }
}

extension RoutingState {
    /// A project's translation settings, key and budget use.
    public func translation(of project: ProjectID) -> ProjectTranslation {
        records.translations[project] ?? ProjectTranslation()
    }

    /// Whether a project's texts may be sent to its translation service.
    public func translates(_ project: ProjectID) -> Bool {
        records.translations[project]?.settings.isEnabled == true
            && lifecycle(of: .project(project)) == .active
    }

    /// Applies `TranslationCommand.configure`.
    mutating func configureTranslation(
        of project: ProjectID, by agent: AgentID?, _ settings: TranslationSettings,
        sealedKey: [UInt8]?
    ) -> Outcome {
        guard let lifecycle = lifecycle(of: .project(project)) else { return .refused(.notFound) }
        guard isAdministrator(agent) else { return .refused(.forbidden) }
        guard lifecycle != .deleted else { return .refused(.invalid("deleted")) }
        guard settings.isWithinLimits,
            sealedKey?.count ?? 0 <= 2 * TranslationSettings.Limits.secret
        else { return .refused(.invalid("translation")) }
        var stored = translation(of: project)
        // Otherwise a change of the URL would reveal the key to that URL's owner.
        if !settings.hasSameRecipient(as: stored.settings) { stored.sealedKey = [] }
        (stored.settings, stored.sealedKey) = (settings, sealedKey ?? stored.sealedKey)
        records.translations[project] = stored
        draft.applied.write(.translationSettings, project.rawValue, as: stored.configurationRow)
        draft.applied.events.append(.projectChanged(project))
        return .done(id: project.rawValue)
    }

    /// Replaces the API key with the same key under another cluster key.
    mutating func resealTranslationKey(_ secret: Resealing) {
        let project = ProjectID(secret.id)
        guard var stored = records.translations[project], stored.sealedKey == secret.old else {
            return
        }
        stored.sealedKey = secret.new
        records.translations[project] = stored
        draft.applied.write(.translationSettings, secret.id, as: stored.configurationRow)
    }

    /// Removes the settings, key, budget use and claims of a deleted project.
    mutating func removeTranslation(of project: ProjectID) {
        guard records.translations[project] != nil else { return }
        removeClaims(of: project) { _ in true }
        records.translations[project] = nil
        draft.applied.write(.translationSettings, project.rawValue, as: nil)
        draft.applied.write(.translationUsage, project.rawValue, as: nil)
    }
}
