import Wire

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
}

extension RoutingState {
    /// A project's translation settings, key and budget use.
    public func translation(of project: ProjectID) -> ProjectTranslation {
        features.translation.all[project] ?? ProjectTranslation()
    }

    /// Whether a project's texts may be sent to its translation service.
    public func translates(_ project: ProjectID) -> Bool {
        features.translation.all[project]?.settings.isEnabled == true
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
        features.translation.all[project] = stored
        draft.applied.write(.translationSettings, project.rawValue, as: stored.configurationRow)
        draft.applied.events.append(.projectChanged(project))
        return .done(id: project.rawValue)
    }

    /// Replaces the API key with the same key under another cluster key.
    mutating func resealTranslationKey(_ secret: Resealing) {
        let project = ProjectID(secret.id)
        guard var stored = features.translation.all[project], stored.sealedKey == secret.old else {
            return
        }
        stored.sealedKey = secret.new
        features.translation.all[project] = stored
        draft.applied.write(.translationSettings, secret.id, as: stored.configurationRow)
    }

    /// Removes the settings, key, budget use and claims of a deleted project.
    mutating func removeTranslation(of project: ProjectID) {
        guard features.translation.all[project] != nil else { return }
        removeClaims(of: project) { _ in true }
        features.translation.all[project] = nil
        draft.applied.write(.translationSettings, project.rawValue, as: nil)
        draft.applied.write(.translationUsage, project.rawValue, as: nil)
    }
}
