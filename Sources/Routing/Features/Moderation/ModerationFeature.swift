import Wire

/// Moderation: a project's rules. A node checks a text, and its command carries the verdict.
struct ModerationFeature: Feature {
    /// Only for the projects that ever had rules.
    var all: [ProjectID: Moderation] = [:]

    static let commands: [any CommandFamily.Type] = [ModerationCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .moderation: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.moderation.all[ProjectID(row.major)] = try Moderation(alone: row.value)
        }
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {}
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) {}
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {}
    static func checkInvariants(of state: RoutingState) {}
}
