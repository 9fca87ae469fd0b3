import Wire

/// Translation: a project's service and budget, and the translations that are being fetched.
struct TranslationFeature: Feature {
    /// Only for the projects that ever saved translation settings.
    var all: [ProjectID: ProjectTranslation] = [:]

    static let commands: [any CommandFamily.Type] = [TranslationCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .translationSettings: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            try state.features.translation.all[ProjectID(row.major), default: ProjectTranslation()]
                .load(configurationRow: row.value)
        },
        .translationUsage: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.translation.all[ProjectID(row.major), default: ProjectTranslation()]
                .usage = try TranslationUsage(alone: row.value)
        },
        .translationClaim: .loaded(.majorAndMinor, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.translation.all[ProjectID(row.major), default: ProjectTranslation()]
                .claims.append(try TranslationClaim(id: row.minor, value: row.value))
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    /// A claim has no text, and its result is refused once the session is erased.
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        state.removeTranslation(of: project)
    }
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) {}
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {
        if secret.owner == .translation { state.resealTranslationKey(secret) }
    }
    static func checkInvariants(of state: RoutingState) { state.checkTranslations() }
}
