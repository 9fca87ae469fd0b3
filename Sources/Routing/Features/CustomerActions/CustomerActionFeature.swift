import Wire

/// Actions that tag, unsubscribe or hand over all customers of a filter.
///
/// Uses: Broadcasts, Profiles.
struct CustomerActionFeature: Feature {
    var all: [CustomerActionID: CustomerAction] = [:]

    static let commands: [any CommandFamily.Type] = [CustomerActionCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .customerAction: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            let action = try CustomerAction(alone: row.value)
            state.features.customerActions.all[action.id] = action
        }
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    /// An action drops its selection and its cursor when it ends.
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {
        for action in state.customerActions(of: project) {
            _ = state.endCustomerAction(action.id, by: nil)
        }
    }
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        state.forgetCustomerActions(of: project, keeping: 0)
    }
    /// A running action may have been cancelled in the lost time.
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {
        for action in state.runningCustomerActions {
            _ = state.endCustomerAction(action.id, by: nil)
        }
    }
    static func resetTime(in state: inout RoutingState) {}
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {}
    static func checkInvariants(of state: RoutingState) {
        let running = state.runningCustomerActions
        precondition(Set(running.map(\.project)).count == running.count)
        precondition(
            state.features.customerActions.all.values.allSatisfy {
                ($0.state == .running) == ($0.selection != nil)
            })
    }
}
