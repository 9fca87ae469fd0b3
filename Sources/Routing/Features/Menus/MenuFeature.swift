import Wire

/// Menus: buttons and questions that answer a customer before an agent does.
///
/// Uses: Profiles, Programs.
struct MenuFeature: Feature {
    /// Only for projects that have saved a menu.
    var all: [ProjectID: ProjectMenu] = [:]
    /// In the current entry: the slots of the projects with conversations that are due to reach a
    /// person, and the deliveries that a what-if repeats.
    var due: [Int] = []
    var replayed: [ReplayedPrompt] = []

    static let commands: [any CommandFamily.Type] = [MenuCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .menu: .loaded(.major, journal: .redact(JournalBase.menu), customerData: false) {
            state, row throws(WireError) in
            state.features.menus.all[ProjectID(row.major), default: ProjectMenu()].head =
                try ProjectMenu.Head(alone: row.value)
        },
        .menuVersion: .loaded(
            .majorAndMinor, journal: .redact(JournalBase.menuVersion), customerData: false
        ) { state, row throws(WireError) in
            state.features.menus.all[ProjectID(row.major), default: ProjectMenu()].versions[
                row.minor] =
                try Menu(alone: row.value)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {
        session.lastMenuAnswer = nil
    }
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        state.removeMenus(of: project)
    }
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    /// `didResetIdleTime` follows for each conversation.
    static func resetTime(in state: inout RoutingState) {}
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {}
    static func checkInvariants(of state: RoutingState) { state.checkMenus() }
}
