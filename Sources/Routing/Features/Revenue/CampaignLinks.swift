import Wire

// The links that a project remembers for the campaigns in its files of ad spend (level 6).
extension RoutingState {
    /// In the order of their names' bytes.
    public func campaignLinks(of project: ProjectID) -> [CampaignLink] {
        features.revenue.campaigns[project] ?? []
    }

    /// Applies `SpendCommand.mapCampaigns`: both the campaigns and the spend, or neither.
    mutating func mapCampaigns(
        _ changes: [CampaignLink], _ entries: [SpendEntry], of id: ProjectID, by: AgentID?
    ) -> Outcome {
        if let refusal = refusalToConfigure(id, by: by) { return .refused(refusal) }
        let names = Set(changes.map(\.name))
        guard changes.count <= CampaignLink.maxChanges, names.count == changes.count,
            names.allSatisfy({ (1...CampaignLink.nameBytes).contains($0.utf8.count) }),
            changes.compactMap(\.link).allSatisfy({ canHaveCampaigns($0, in: id) })
        else { return .refused(.invalid("campaigns")) }
        let kept = campaignLinks(of: id).filter { !names.contains($0.name) }
        let all = kept + changes.filter { $0.link != nil }
        guard all.count <= CampaignLink.maxCount else {
            return .refused(.invalid(SpendCommand.tooManyCampaigns))
        }
        let outcome = setSpend(entries, of: id, by: by)
        guard outcome.isDone else { return outcome }
        storeCampaigns(all.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }, of: id)
        return outcome
    }

    /// Whether a link belongs to a project and is not deleted.
    public func canHaveCampaigns(_ id: LinkID, in project: ProjectID) -> Bool {
        link(id).map { $0.settings.project == project && $0.lifecycle != .deleted } ?? false
    }

    mutating func removeCampaigns(of link: LinkID, in project: ProjectID) {
        storeCampaigns(campaignLinks(of: project).filter { $0.link != link }, of: project)
    }

    mutating func storeCampaigns(_ campaigns: [CampaignLink], of project: ProjectID) {
        guard campaigns != campaignLinks(of: project) else { return }
        let stored = campaigns.isEmpty ? nil : campaigns
        features.revenue.campaigns[project] = stored
        draft.applied.write(.campaignLinks, project.rawValue, as: stored?.encodedAlone())
    }
}
