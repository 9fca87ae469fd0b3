import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct MoneyTests {
    @Test(
        arguments: [
            ("19.9", "USD", "19.90"), ("007", "EUR", "7.00"), ("0", "JPY", "0"),
            ("5.000", "XTR", "5"), ("0.001", "KWD", "0.001"), ("0.00000001", "BTC", "0.00000001"),
            ("9999999999999.99", "USD", "9999999999999.99"),
        ] as [(Text, Text, String)])
    func `An amount is kept exactly`(typed: Text, code: Text, shown: String) throws {
        let money = try Money(decimal: typed, try #require(Currency(code)))
        #expect(money.decimal == shown)
        #expect(try Money(alone: money.encodedAlone()) == money)
    }

    @Test(
        arguments: [
            ("", .format), ("-1", .format), ("1,5", .format), ("1.", .format), (".5", .format),
            ("1.2.3", .format), ("1e3", .format), ("١", .format), ("0.001", .precision),
            ("10000000000000", .range), ("99999999999999999999999", .range),
        ] as [(Text, Money.Flaw)])
    func `An amount is refused instead of rounded`(typed: Text, flaw: Money.Flaw) {
        #expect(throws: flaw) { try Money(decimal: typed, Currency("USD")!) }
    }

    @Test func `Sums beyond 64 bits and below zero are formatted`() throws {
        let currency = try #require(Currency("USD"))
        #expect(currency.decimal(-5) == "-0.05")
        #expect(currency.decimal(Int128(Int64.max) * 10) == "922337203685477580.70")
    }
}
