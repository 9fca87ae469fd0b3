import Routing
import Testing
import Wire

@testable import APIModels
@testable import Reports
@testable import Storage

@Suite struct ReturnsTests {
    /// The CSV cells of 100.00 USD of spend and these outcomes, with a rate only for Stars.
    private func cells(_ outcomes: [(kind: OutcomeType.Kind, units: Int128, code: Text)]) throws
        -> String
    {
        let dollar = try #require(Currency("USD"))
        let stars = try ExchangeRate(try #require(Currency("XTR")), decimal: "0.013")
        var sums = RevenueSums()
        sums.add(spend: try #require(Money(units: 10_000, dollar)))
        for outcome in outcomes {
            sums.add(
                RevenueQuery.Row(
                    project: ProjectID(1), type: 1, kind: outcome.kind,
                    currency: Currency(outcome.code), agent: nil, link: nil, value: .none, count: 1,
                    units: outcome.units, at: 0))
        }
        return API.RevenueSection.Returns(RevenueRow(sums), ExchangeRates(to: dollar, [stars]))
            .cells.joined(separator: ",")
    }

    @Test func `Costs and return divide exactly, and nothing is divided by zero`() throws {
        #expect(try cells([]) == "USD,0.00,100.00,,,0.0000,,,0.00")
        let leads = (1...6).map { _ in
            (kind: OutcomeType.Kind.lead, units: Int128(0), code: Text(""))
        }
        #expect(
            try cells(leads + [(.sale, 30_000, "USD"), (.refund, 5_000, "USD")])
                == "USD,250.00,100.00,16.67,100.00,2.5000,,,250.00")
        #expect(try cells([(.refund, 5_000, "USD")]) == "USD,-50.00,100.00,,,-0.5000,,,-50.00")
    }

    @Test func `Only the figures that use a rate are marked`() throws {
        #expect(try cells([(.sale, 500, "XTR")]) == "USD,6.50,100.00,,100.00,0.0650,net roas,,6.50")
    }

    @Test func `A missing rate is named, and leaves the figures that need it empty`() throws {
        #expect(
            try cells([(.sale, 500, "USD"), (.sale, 500, "EUR")]) == "USD,,100.00,,50.00,,,EUR,")
    }
}
