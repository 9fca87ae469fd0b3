import Routing
import Wire

/// Ad spend.
extension Workload {
    /// Sets or removes the spend of a few days, from any node's possibly stale view.
    func actForSpend(_ project: ProjectID) throws {
        guard let state = view?.state, let euro = Currency("EUR"),
            let link = state.links.first(where: { $0.settings.project == project })
        else { return }
        let entries = AdSpend.days.prefix(3).map { day in
            let amount = Money(units: Int64(cluster.chance.number(0...2)), euro)
            return SpendEntry(link: link.id, day: day, amount: amount)
        }
        if entries[0].amount == nil {
            let campaign = CampaignLink(name: "c", link: entries[1].amount == nil ? nil : link.id)
            return try submit(.adSpend(.mapCampaigns(project, by: agents[0], [campaign], entries)))
        }
        try submit(.adSpend(.set(project, by: agents[0], entries)))
    }
}
