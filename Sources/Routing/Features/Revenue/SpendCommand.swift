import Wire

/// The commands of ad spend.
public enum SpendCommand: Hashable, Sendable {
    /// Replaces what some links cost on some days. It returns the number of entries that changed.
    case set(ProjectID, by: AgentID?, [SpendEntry])
    /// Level 6: also sets or removes the links of campaigns.
    case mapCampaigns(ProjectID, by: AgentID?, [CampaignLink], [SpendEntry])

    /// The reason of the refusal when a project would exceed `AdSpend.maxEntries`.
    public static let full: Text = "too much spend"
    /// Likewise for `CampaignLink.maxCount`.
    public static let tooManyCampaigns: Text = "too many campaigns"
}

extension Command {
    /// A command of ad spend.
    public static func adSpend(_ command: SpendCommand) -> Command { Command(command) }
}

extension SpendCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .set(let id, let by, let entries):
            CommandTraits(.fifth, by: by, audit: (.changedSpend, .adSpend(entries, of: id)))
        case .mapCampaigns(let id, let by, let campaigns, let entries):
            CommandTraits(
                .sixth, by: by, audit: (.changedSpend, .adSpend(entries, campaigns, of: id)))
        }
    }

    var forJournal: Command { .advance }
    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .set(let id, let by, let entries): state.setSpend(entries, of: id, by: by)
        case .mapCampaigns(let id, let by, let campaigns, let entries):
            state.mapCampaigns(campaigns, entries, of: id, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case mapCampaigns = 45
        case set = 47
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .set(let id, let by, let entries): put(.set, id, by, entries, into: &writer)
        case .mapCampaigns(let id, let by, let campaigns, let entries):
            put(.mapCampaigns, id, by, campaigns, entries, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .set: self = .set(try r.take(), by: try r.take(), try r.take())
        case .mapCampaigns:
            self = .mapCampaigns(try r.take(), by: try r.take(), try r.take(), try r.take())
        }
    }
}

extension RoutingState {
    /// The minor key of a row of `adSpend` has the day in its lowest bits, and the link above.
    private static let spendDayBits: Int64 = 16

    /// A project's ad spend.
    public func adSpend(of project: ProjectID) -> AdSpend {
        features.revenue.spend[project] ?? AdSpend()
    }

    mutating func loadSpend(_ row: LoadedRow) throws(WireError) {
        let entry = SpendEntry(
            link: LinkID(row.minor >> Self.spendDayBits), day: row.minor % (1 << Self.spendDayBits),
            amount: try Money(alone: row.value))
        features.revenue.spend[ProjectID(row.major), default: AdSpend()].set(entry)
    }

    /// Removes a deleted project's spend, one link at a time, while the budget lasts.
    mutating func removeSpend(of project: ProjectID, _ budget: inout Int) {
        for (link, amounts) in adSpend(of: project).amounts.sorted(by: { $0.key < $1.key }) {
            guard budget > 0 else { return }
            budget -= amounts.count
            for day in amounts.keys.sorted() {
                writeSpend(SpendEntry(link: link, day: day, amount: nil), of: project)
            }
        }
    }

    mutating func setSpend(_ entries: [SpendEntry], of id: ProjectID, by: AgentID?)
        -> Outcome
    {
        if let refusal = refusalToConfigure(id, by: by) { return .refused(refusal) }
        guard entries.count <= AdSpend.maxChanges,
            entries.allSatisfy({ AdSpend.days.contains($0.day) }),
            entries.allSatisfy({ link($0.link)?.settings.project == id }),
            Set(entries.map(Self.spendKey)).count == entries.count
        else { return .refused(.invalid("items")) }
        var (changes, count) = ([SpendEntry](), adSpend(of: id).count)
        for entry in entries {
            let old = adSpend(of: id).amount(of: entry.link, on: entry.day)
            guard old != entry.amount else { continue }
            changes.append(entry)
            count += (entry.amount == nil ? 0 : 1) - (old == nil ? 0 : 1)
        }
        guard count <= AdSpend.maxEntries else { return .refused(.invalid(SpendCommand.full)) }
        if (count == 0) != adSpend(of: id).isEmpty { didChangeFeatureUse(in: id) }
        for entry in changes { writeSpend(entry, of: id) }
        return .done(id: Int64(changes.count))
    }

    private static func spendKey(_ entry: SpendEntry) -> Int64 {
        entry.link.rawValue << spendDayBits | entry.day
    }

    private mutating func writeSpend(_ entry: SpendEntry, of project: ProjectID) {
        features.revenue.spend[project, default: AdSpend()].set(entry)
        if adSpend(of: project).isEmpty { features.revenue.spend[project] = nil }
        draft.applied.write(
            .adSpend, project.rawValue, Self.spendKey(entry), as: entry.amount?.encodedAlone())
    }
}

extension AuditSubject {
    fileprivate static func adSpend(
        _ entries: [SpendEntry], _ campaigns: [CampaignLink] = [], of project: ProjectID
    ) -> AuditSubject {
        .part(of: project) { state, facts in
            let names = Set(campaigns.map(\.name))
            for campaign in state.campaignLinks(of: project) where names.contains(campaign.name) {
                guard let id = campaign.link, let link = state.link(id) else { continue }
                facts.add(Text("spendCampaign \(campaign.name)"), link.settings.code)
            }
            let stored = state.adSpend(of: project)
            for entry in entries.prefix(AdSpend.maxChanges) {
                guard let amount = stored.amount(of: entry.link, on: entry.day),
                    let code = state.link(entry.link)?.settings.code
                else { continue }
                let day = SpendEntry.text(ofDay: entry.day)
                facts.add(Text("spend \(code) \(day) #\(entry.link)"), Text(amount.description))
            }
        }
    }
}
