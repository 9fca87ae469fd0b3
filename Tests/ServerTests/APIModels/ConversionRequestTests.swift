import Routing
import Testing
import Wire

@testable import APIModels

/// The requests that conversions become. Nothing is sent here.
@Suite struct ConversionRequestTests {
    private static let now = LogTime(milliseconds: 1_800_000_000_000)

    private static func facts(_ id: Text, as kind: ClickTracking.Kind) -> ConversionFacts {
        var facts = ConversionFacts(name: "Purchase", eventID: "e-1", at: now, clickedAt: now)
        facts.tracking[kind] = id
        return facts
    }

    @Test(
        arguments: [
            ("aZ09-_.~", "aZ09-_.~"), ("a&b=c#d?/", "a%26b%3Dc%23d%3F%2F"), ("..", "%2E%2E"),
            ("é +%\r\n", "%C3%A9%20%2B%25%0D%0A"), ("{event}", "%7Bevent%7D"),
        ] as [(Text, String)])
    func `A value stays one value in a path and a query`(id: Text, encoded: String) throws {
        let template = try PostbackTemplate("https://t.example/{click_id}?a={click_id}&b={amount}")
        let target = try template.target(for: Self.facts(id, as: .custom))
        #expect(target == "/\(encoded)?a=\(encoded)&b=")
    }

    @Test(arguments: [
        "https://{click_id}.example/SECRET", "https://t.example:{time}/SECRET",
        "https://t.example{link}/SECRET", "{event}://t.example/SECRET", "ftp://t.example/SECRET",
        "https://t.example/SECRET?a={subid}", "https://t.example/SECRET?a={click_id",
        "https://t.example/SECRET?a=click_id}", "https://t.example/SECRET?a={{click_id}}",
        "https://u:SECRET@t.example/", "https://t.example/SECRET#{event}", "https://t.example/a b",
    ])
    func `A bad template names the field and not the secret`(text: String) throws {
        let problem = try #require(throws: Problem.self) { try PostbackTemplate(text) }
        #expect(problem.field == "url" && !"\(problem)".contains("SECRET"))
    }

    @Test func `A postback needs one of the click IDs that its template has`() throws {
        let facts = Self.facts("g", as: .gclid)
        let either = try PostbackTemplate("https://t.example?f={fbclid}&g={gclid}")
        #expect(try either.target(for: facts) == "/?f=&g=g")
        #expect(try PostbackTemplate("https://t.example/{event_id}").target(for: facts) == "/e-1")
        #expect(throws: ConversionSkip.noClickID) {
            try PostbackTemplate("https://t.example/{click_id}").target(for: facts)
        }
    }

    @Test func `Meta gets an exact amount, and no event that it would refuse`() throws {
        var facts = Self.facts("f", as: .fbclid)
        func body(days: Int64 = 0) throws -> String {
            let settings = ConversionSettings(name: "m", kind: .meta, events: [])
            let now = Self.now.adding(milliseconds: days * 86_400_000)
            return Text(try MetaEvent.body(facts, settings, token: "t", at: now)).string
        }
        facts.amount = Money(units: Money.maxUnits, try #require(Currency("USD")))
        #expect(try body(days: 6).contains(#"{"value":9999999999999.99,"currency":"usd"}"#))
        #expect(throws: ConversionSkip.tooOld) { try body(days: 7) }
        for code: Text in ["XTR", "USDT", "BTC"] {
            facts.amount = Money(units: 5, try #require(Currency(code)))
            #expect(throws: ConversionSkip.noAmount) { try body() }
        }
        facts.name = "Lead"
        #expect(try !body().contains("custom_data"))
        facts.tracking[.fbclid] = ""
        #expect(throws: ConversionSkip.noClickID) { try body() }
    }

    @Test(
        arguments: [
            (400, #""code":100,"error_subcode":2804003,"is_transient":false"#, true),
            (400, #""is_transient":false"#, true), (400, #""code":100"#, false),
            (400, #""code":100,"is_transient":true"#, false),
            (400, #""code":190,"error_subcode":463,"is_transient":false"#, false),
            (400, #""code":100,"error_subcode":33,"is_transient":false"#, false),
            (403, #""code":200,"is_transient":false"#, false),
            (400, #""code":80004,"is_transient":false"#, false),
            (429, #""code":100,"is_transient":false"#, false),
        ] as [(Int, String, Bool)])
    func `Only a lasting refusal of the event itself is final`(
        status: Int, fields: String, isFinal: Bool
    ) {
        let body = Array(#"{"error":{\#(fields)}}"#.utf8)
        #expect(MetaEvent.isFinalRefusal(status: status, body: body) == isFinal)
    }

    @Test func `Contact details that Meta cannot match are left out`() {
        #expect(MetaEvent.normalized(phone: "0049 (30) 123-4567") == "49301234567")
        for phone: Text in ["030 1234567", "+12", "call 49301234567", "+٤٩٣٠١٢٣٤٥٦٧", ""] {
            #expect(MetaEvent.normalized(phone: phone) == nil)
        }
        for email: Text in ["", "none", "@a.example", "a@b", "a b@c.example", "a@b@c.example"] {
            #expect(MetaEvent.normalized(email: email) == nil)
        }
    }
}
