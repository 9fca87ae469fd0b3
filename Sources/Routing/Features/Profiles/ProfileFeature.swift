import Wire

/// Customer profiles: the fields and tags of a project's customers, and saved filters.
///
/// Uses: Revenue, Webhooks.
struct ProfileFeature: Feature {
    /// Only for the projects that ever had one.
    var schemas: [ProjectID: CustomerSchema] = [:]
    /// The tag numbers of the connected chats that have some, ascending.
    var chatTags: [ConnectedChatID: [UInt32]] = [:]
    private(set) var segments: [SegmentID: Segment] = [:]
    /// The size of `segments` by project, only for the projects that have any.
    private(set) var segmentCounts: [ProjectID: Int] = [:]

    mutating func put(_ segment: Segment) {
        guard segments.updateValue(segment, forKey: segment.id) == nil else { return }
        segmentCounts[segment.project, default: 0] += 1
    }

    mutating func remove(_ id: SegmentID) {
        let project = segments.removeValue(forKey: id)!.project
        let left = segmentCounts[project]! - 1
        segmentCounts[project] = left == 0 ? nil : left
    }

    static let commands: [any CommandFamily.Type] = [ProfileCommand.self, SegmentCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .customerSchema: .loaded(
            .major, journal: .redact(JournalBase.customerSchema), customerData: false
        ) {
            state, row throws(WireError) in
            state.features.profiles.schemas[ProjectID(row.major)] = try CustomerSchema(
                alone: row.value)
        },
        .chatTags: .loaded(.major, journal: .copy, customerData: false) {
            state, row throws(WireError) in
            let id = ConnectedChatID(row.major)
            state.features.profiles.chatTags[id] = try [UInt32](alone: row.value)
        },
        .segment: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            let id = SegmentID(row.major)
            state.features.profiles.put(try Segment(id: id, value: row.value))
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    /// A profile is part of its customer's latest session, and `Session.forget` removes it.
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
    static func checkInvariants(of state: RoutingState) {
        precondition(
            state.features.profiles.chatTags.keys.allSatisfy { state.connectedChat($0) != nil })
    }
}
