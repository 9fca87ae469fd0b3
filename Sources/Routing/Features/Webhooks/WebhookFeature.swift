import Wire

/// Outgoing webhooks: events that wait to be posted to a project's endpoints.
struct WebhookFeature: Feature {
    var all: [HookID: Hook] = [:]
    /// By project, in order of creation.
    var ofProject: [ProjectID: [HookID]] = [:]
    /// Nothing waits for a hook that is not here.
    var queues: [HookID: HookQueue] = [:]
    /// From level 4, the latest attempts of each hook that has had any.
    var histories: [HookID: DeliveryHistory] = [:]
    /// In the current entry: the changed hooks, those with new deliveries, and their number.
    var changed: [HookID] = []
    var woken: [HookID] = []
    var queuedCount: Int64 = 0

    mutating func add(_ hook: Hook) {
        all[hook.id] = hook
        ofProject[hook.project, default: []].append(hook.id)
    }

    static let commands: [any CommandFamily.Type] = [HookCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .hook: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.hooks.add(try Hook(id: HookID(row.major), value: row.value))
        },
        .hookDelivery: .loaded(.majorAndMinor, journal: .omit, customerData: true) {
            state, row throws(WireError) in
            try state.features.hooks.loadDelivery(
                of: HookID(row.major), minor: row.minor, value: row.value)
            state.scheduleCustomerEvents(of: HookID(row.major))
        },
        .hookContent: .loaded(.majorAndMinor, journal: .omit, customerData: true) {
            state, row throws(WireError) in
            state.features.hooks.queues[HookID(row.major), default: HookQueue()].contents.insert(
                try HookContent(alone: row.value), for: row.minor)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {
        state.removeHookContent(writtenBy: chat)
        state.tellHooks(erased: chat)
    }
    static func erase(_ session: inout Session, in state: inout RoutingState) {
        state.removeHookContent(of: session)
    }
    static func delete(_ session: Session, in state: inout RoutingState) {
        state.removeHookContent(of: session)
    }
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        state.sessionsWithPendingHooks(in: project)
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    /// `removeHooks` follows over several entries.
    static func delete(_ project: ProjectID, in state: inout RoutingState) {}
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) { state.resetHookTimes() }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {
        let id = HookID(secret.id)
        guard secret.owner == .hook, state.hook(id)?.sealedSecret == secret.old else { return }
        state.features.hooks.all[id]?.sealedSecret = secret.new
        state.features.hooks.changed.note(id)
    }
    static func checkInvariants(of state: RoutingState) { state.checkHooks() }
}
