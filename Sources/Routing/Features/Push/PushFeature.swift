import Wire

/// Web Push: notifications to the devices of agents whose consoles are closed.
struct PushFeature: Feature {
    /// The cluster's VAPID key, encrypted; empty until it is first needed.
    var sealedKey: [UInt8] = []
    var devices: [PushDeviceID: PushDevice] = [:]
    /// Ascending. No list is empty.
    var ofAgent: [AgentID: [PushDeviceID]] = [:]
    /// Only for devices that have had a notification.
    var queues: [PushDeviceID: PushQueue] = [:]
    /// Oldest first, and only for agents with a device and a visible page. No list is empty.
    var held: [AgentID: [HeldNotice]] = [:]
    /// The queues that the current entry has changed.
    var changed = Touched<PushDeviceID>()

    static let commands: [any CommandFamily.Type] = [PushCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .pushKey: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.push.sealedKey = try Text(alone: row.value).utf8
        },
        .pushDevice: .owned(.major, journal: .redact(JournalBase.pushDevice), customerData: false) {
            state, row throws(WireError) in
            let device = try PushDevice(id: PushDeviceID(row.major), value: row.value)
            _ = try state.slot(ofOwner: device.agent)
            state.load(device)
        },
        .pushQueue: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            try state.loadPushQueue(row)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    /// A notification has no text, and `matters` drops it once its session is erased or deleted.
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        state.sessionsWithPendingPushes
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {}
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) { state.resetPushTimes() }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {
        if secret.owner == .cluster { _ = state.setPushKey(secret.new, replacing: secret.old) }
        guard secret.owner == .device, var device = state.pushDevice(PushDeviceID(secret.id)),
            device.registration.sealed == secret.old
        else { return }
        device.registration.sealed = secret.new
        state.store(device)
    }
    static func checkInvariants(of state: RoutingState) { state.checkPush() }
}
