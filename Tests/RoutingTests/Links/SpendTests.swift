import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct SpendTests {
    private struct Shop {
        var world: World
        let agent: AgentID
        let project: ProjectID
        let link: LinkID

        init(_ start: World = .newest) {
            var world = start
            let agent = world.agent("ana")
            let project = world.project([agent])
            link = world.link(project, "ad")
            (self.world, self.agent, self.project) = (world, agent, project)
        }

        func set(_ cents: [Int64], on other: LinkID? = nil, by: AgentID? = nil) -> Command {
            let entries = zip(AdSpend.days, cents).map {
                SpendEntry(link: other ?? link, day: $0, amount: .usd($1))
            }
            return .adSpend(.set(project, by: by, entries))
        }
    }

    @Test func `Spend is replaced, removed by zero, audited and rebuilt from rows`() throws {
        var shop = Shop()
        #expect(shop.world.apply(shop.set([100, 200])) == .done(id: 2))
        #expect(shop.world.apply(shop.set([0, 250])) == .done(id: 2))
        #expect(shop.world.applied.rows.contains { $0.table == .audit })
        let spend = shop.world.state.adSpend(of: shop.project)
        #expect(spend.count == 1)
        #expect(spend.amount(of: shop.link, on: AdSpend.days.lowerBound + 1) == .usd(250))
        #expect(try shop.world.rebuilt() == shop.world.state)
    }

    @Test func `A campaign is stored only with its spend, and goes with its link`() throws {
        var shop = Shop()
        let campaigns = [CampaignLink(name: "Winter", link: shop.link)]
        let early = SpendEntry(link: shop.link, day: 1, amount: .usd(1))
        let refused = Command.adSpend(.mapCampaigns(shop.project, by: nil, campaigns, [early]))
        #expect(shop.world.apply(refused) == .refused(.invalid("items")))
        #expect(shop.world.state.campaignLinks(of: shop.project).isEmpty)
        shop.world.done(.adSpend(.mapCampaigns(shop.project, by: nil, campaigns, [])))
        #expect(try shop.world.rebuilt().campaignLinks(of: shop.project) == campaigns)
        for state in [Lifecycle.archived, .deleted] {
            shop.world.done(.lifecycle(.setLifecycle(.link(shop.link), by: nil, state)))
        }
        #expect(!shop.world.rows.keys.contains { $0.table == RowTable.campaignLinks.rawValue })
    }

    @Test func `A repetition writes nothing`() {
        var shop = Shop()
        shop.world.done(shop.set([100, 0]))
        #expect(shop.world.apply(shop.set([100, 0])) == .done(id: 0))
        #expect(shop.world.applied.rows.isEmpty)
    }

    @Test func `Only a manager sets spend, and only on the project's links`() {
        var shop = Shop()
        #expect(shop.world.apply(shop.set([1], by: shop.agent)) == .refused(.forbidden))
        #expect(shop.world.apply(shop.set([1], on: LinkID(999))) == .refused(.invalid("items")))
        #expect(shop.world.state.adSpend(of: shop.project).isEmpty)
    }

    @Test func `Spend and rates need level 5`() {
        var world = World()
        world.done(.raiseLevel(to: .fourth))
        var shop = Shop(world)
        var types = OutcomeTypes.sample
        shop.world.done(.outcomes(.setTypes(shop.project, by: nil, types)))
        types.exchange = .starsToDollars
        for command in [shop.set([1]), .outcomes(.setTypes(shop.project, by: nil, types))] {
            #expect(shop.world.apply(command) == .refused(.needsLevel(.fifth)))
        }
    }

    @Test func `Deleting the project removes its spend over several entries`() throws {
        var shop = Shop()
        let (other, cents) = (shop.world.link(shop.project, "mail"), [Int64](1...1001))
        shop.world.done(shop.set(cents))
        shop.world.done(shop.set(cents, on: other))
        for state in [Lifecycle.archived, .deleted] {
            shop.world.done(.lifecycle(.setLifecycle(.project(shop.project), by: nil, state)))
        }
        for _ in 1...2 { shop.world.apply(.advance) }
        #expect(!shop.world.rows.keys.contains { $0.table == RowTable.adSpend.rawValue })
        #expect(try shop.world.rebuilt() == shop.world.state)
    }
}
