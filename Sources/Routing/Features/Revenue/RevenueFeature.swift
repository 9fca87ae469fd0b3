import Wire

/// Sales and other outcomes of conversations, and the conversions that ad platforms get.
///
/// Uses: Webhooks.
struct RevenueFeature: Feature {
    /// Only for the projects that ever set them.
    var outcomeTypes: [ProjectID: OutcomeTypes] = [:]
    /// Only for the projects that have any.
    var spend: [ProjectID: AdSpend] = [:]
    var campaigns: [ProjectID: [CampaignLink]] = [:]
    /// Hashes of transaction IDs and their sessions, for the projects that have some.
    var transactions: [ProjectID: PackedPairs] = [:]
    var destinations: [ConversionDestinationID: ConversionDestination] = [:]
    /// In order of creation, only for projects that have any.
    var ofProject: [ProjectID: [ConversionDestinationID]] = [:]
    /// Only those that are not empty.
    var queues: [ConversionDestinationID: ConversionQueue] = [:]
    var histories: [ConversionDestinationID: DeliveryHistory] = [:]
    /// By sequence number, only for the destinations that have any.
    var records: [ConversionDestinationID: [Int64: ConversionRecord]] = [:]
    /// In the current entry: the sessions that may have reached a person after a click, the number
    /// of queued conversions, and the destinations whose full queues refused one.
    var converting: [SessionID] = []
    var queuedCount: Int64 = 0
    var full: [ConversionDestinationID] = []

    mutating func add(_ destination: ConversionDestination) {
        destinations[destination.id] = destination
        ofProject[destination.project, default: []].append(destination.id)
    }

    static let commands: [any CommandFamily.Type] = [
        ConversionCommand.self, OutcomeCommand.self, SpendCommand.self,
    ]
    static let tables: [RowTable: TableDefinition] = [
        .outcomeTypes: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.revenue.outcomeTypes[ProjectID(row.major)] = try OutcomeTypes(
                alone: row.value)
        },
        .transactionIndex: .loaded(.majorAndMinor, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            try state.features.revenue.transactions[ProjectID(row.major), default: PackedPairs()]
                .load(firstKey: row.minor, bytes: row.value)
        },
        .adSpend: .loaded(.majorAndMinor, journal: .omit, customerData: false) {
            state, row throws(WireError) in try state.loadSpend(row)
        },
        .campaignLinks: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.revenue.campaigns[ProjectID(row.major)] = try [CampaignLink](
                alone: row.value)
        },
        .conversionDestination: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            let id = ConversionDestinationID(row.major)
            state.features.revenue.add(try ConversionDestination(id: id, value: row.value))
        },
        .conversion: .loaded(.majorAndMinor, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.revenue.queues[ConversionDestinationID(row.major), default: .init()]
                .put(try Conversion(sequence: row.minor, value: row.value))
        },
        .conversionRecord: .loaded(.majorAndMinor, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            let record = try ConversionRecord(sequence: row.minor, value: row.value)
            state.features.revenue.records[.init(row.major), default: [:]][row.minor] = record
        },
        .conversionHistory: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.revenue.histories[ConversionDestinationID(row.major)] =
                try DeliveryHistory(alone: row.value)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {
        state.forgetTransactions(of: &session)
    }
    static func delete(_ session: Session, in state: inout RoutingState) {
        state.unindexTransactions(of: session)
    }
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        state.sessionsWithPendingConversions(in: project)
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    /// `removeDestinations` and `removeSpend` follow over several entries.
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        state.storeCampaigns([], of: project)
    }
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) {
        for id in state.features.revenue.queues.keys.sorted() { state.endBackoffs(of: id) }
    }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {
        let id = ConversionDestinationID(secret.id)
        guard secret.owner == .destination,
            state.conversionDestination(id)?.sealedSecret == secret.old
        else { return }
        state.features.revenue.destinations[id]?.sealedSecret = secret.new
        state.writeDestination(id)
    }
    static func checkInvariants(of state: RoutingState) {
        state.checkConversions()
        for id in state.sessions.sortedKeys { state.checkOutcomes(of: state.sessions[id]!) }
    }
}
