import Testing
import Wire

@testable import RoutingModel

@Suite struct ExchangeRateTests {
    private func convert(_ units: Int128, _ from: Text, at rate: Text, to: Text) throws -> Int128? {
        let source = try #require(Currency(from))
        let rates = ExchangeRates(
            to: try #require(Currency(to)), [try ExchangeRate(source, decimal: rate)])
        return rates.convert(units, from: source)
    }

    @Test func `Conversion is exact, and rounds halves away from zero`() throws {
        #expect(try convert(500, "XTR", at: "0.013", to: "USD") == 650)
        #expect(try convert(5, "XTR", at: "0.013", to: "USD") == 7)
        #expect(try convert(-5, "XTR", at: "0.013", to: "USD") == -7)
        #expect(try convert(1_004_999, "USDT", at: "1", to: "USD") == 100)
        #expect(try convert(1_005_000, "USDT", at: "1.000", to: "USD") == 101)
        #expect(try convert(1, "JPY", at: "0.000002", to: "TON") == 2000)
        #expect(
            try convert(999_999_999_999_999, "EUR", at: "1.00000000000001", to: "USD")
                == 1_000_000_000_000_009)
        #expect(try convert(.max, "JPY", at: "999999999999999", to: "TON") == nil)
    }

    @Test func `A missing rate is not zero, and the reporting currency needs none`() {
        let rates = ExchangeRates.starsToDollars
        #expect(rates.convert(Money(units: 5, Currency("EUR")!)!) == nil)
        #expect(rates.convert(.usd(5)) == .usd(5))
    }

    @Test(arguments: ["", "0", "0.00", "-1", "1,5", "1e3", ".5", "1234567890123456"] as [Text])
    func `A rate is a decimal above zero`(text: Text) {
        #expect(throws: Money.Flaw.self) { try ExchangeRate(Currency("EUR")!, decimal: text) }
    }
}
