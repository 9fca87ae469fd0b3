import Wire

/// Bot programs: the updates that wait for a project's own bot code, and the record of its calls.
///
/// Uses: Ratings.
struct ProgramFeature: Feature {
    /// Only for the projects that have or had a program.
    var all: [ProjectID: Program] = [:]

    static let commands: [any CommandFamily.Type] = [BotCallCommand.self, ProgramCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .program: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            try state.loadProgram(of: ProjectID(row.major), value: row.value)
        },
        .programUpdate: .loaded(.majorAndMinor, journal: .omit, customerData: true) {
            state, row throws(WireError) in
            let queued = try QueuedUpdate(id: row.minor, value: row.value)
            state.features.programs.all[ProjectID(row.major), default: Program()].backlog.put(
                queued)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool {
        state.hasProgramUpdates(of: chat) || state.isNamedInBacklog(chat)
    }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {
        state.eraseFromBacklog(chat, latest)
    }
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    /// The program may still empty its backlog.
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        state.removeProgram(of: project)
    }
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {
        state.skipUpdateIDs(lost: lost)
    }
    static func resetTime(in state: inout RoutingState) { state.resetProgramTimes() }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {
        let id = ProjectID(secret.id)
        guard secret.owner == .program, state.program(of: id).webhook?.sealed == secret.old else {
            return
        }
        state.changeProgram(of: id) { $0.webhook?.sealed = secret.new }
    }
    static func checkInvariants(of state: RoutingState) { state.checkPrograms() }
}
