import Wire

@testable import Routing
@testable import RoutingModel

extension ExchangeRates {
    /// A Star is worth 0.013 USD.
    static var starsToDollars: ExchangeRates {
        ExchangeRates(to: Currency("USD")!, [try! ExchangeRate(Currency("XTR")!, decimal: "0.013")])
    }
}

extension RandomWorld {
    /// The spend of a link changes, which may be another project's.
    mutating func spending(in project: ProjectID) -> Command {
        let link = links.isEmpty ? LinkID(1) : dice.pick(links)
        let amount = Money.usd(Int64(dice.roll(0...2)))
        let entry = SpendEntry(link: link, day: Int64(dice.roll(20_000...20_002)), amount: amount)
        if world.state.level >= .sixth, entry.day > 20_000 {
            let campaign = CampaignLink(
                name: Text("c\(entry.day)"), link: entry.amount == nil ? nil : link)
            return .adSpend(.mapCampaigns(project, by: nil, [campaign], [entry]))
        }
        return .adSpend(.set(project, by: nil, [entry]))
    }
}

extension Samples {
    static var adSpend: [Command] {
        var types = OutcomeTypes()
        types.exchange = .starsToDollars
        let entries = [
            SpendEntry(link: LinkID(3), day: 20_000, amount: .usd(5)),
            SpendEntry(link: LinkID(3), day: 20_001, amount: nil),
        ]
        return [
            .adSpend(.set(ProjectID(1), by: AgentID(2), entries)),
            .adSpend(.mapCampaigns(ProjectID(1), by: nil, [.init(name: "c", link: LinkID(3))], [])),
            .outcomes(.setTypes(ProjectID(1), by: nil, types)),
        ]
    }
}
