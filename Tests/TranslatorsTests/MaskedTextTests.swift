import Routing
import Testing
import Wire

@testable import Translators

@Suite struct MaskedTextTests {
    private static let tron = "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t"

    private func restore(_ original: String, _ output: String) throws -> (String, [String]) {
        let result = try MaskedText(Text(original)).restore(output)
        return (result.text.string, result.changed.map(\.string))
    }

    @Test(
        "A literal is hidden whole and comes back unchanged",
        arguments: [
            "https://shop.example/a_(b)?x=1&y=%20#top", "https://ru.example/wiki/Москва",
            "https://zh.example/wiki/北京", "tg://resolve?domain=a", "www.shop.example", "t.me/help",
            "müller.de", "пример.рф", "Shop.Example/Sale", "shop.example:8443/x", "192.0.2.1/pay",
            "ada.l+x@mail.example", "@acme_help", "/start", "/refund@acme_bot", "#sale", "#AB-1234",
            "$5", "US$ 20", "€1.299,00", "1 000 000 ₽", "12.5 USDT", "USD 50", "20%", "-15", "5k",
            "100万", "3千万", "٥٠٠", "５００", "4711-22", "ORD-2024/17", "ЗК-12345", "№77", "B7", "10:30",
            "`WELCOME`", "``git log``", "```\nmake all\n```", "+12025550100", "[1]", "【 2 】", tron,
            "１２，０００", "20 DOT", "0.5 MATIC", "+971 50 123 4567", "+33 6 12 34 56 78",
            "(030) 1234 5678", "+7 (916) 123-45-67", "138 0013 8000", "9123 4567",
            "0xdAC17F958D2ee523a2206206994597C13D831ec7",
            "DE89 3704 0044 0532 0130 00", "GB29 NWBK 6016 1331 9268 19", "4111 1111 1111 1111",
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4",
            "EQCxE6mUtQJKFnGfaROTKOt1lZbDiiX1kCixRv7Nw2Id_sDs",
            "0:b113a994b5024a16719f69139328eb759596c38a25f59028b146fecdc3621dfe",
        ])
    func hidesLiteral(_ literal: String) throws {
        for (before, after) in [("See ", " now"), ("See (", ")."), ("See ", "!"), ("请看：", "，谢谢")] {
            let original = before + literal + after
            let masked = MaskedText(Text(original))
            #expect(masked.plain == before + "[1]" + after)
            #expect(try restore(original, masked.plain) == (original, []))
        }
    }

    @Test(
        "Prose and small numbers reach the service",
        arguments: [
            "In 2 days, e.g. on the 3rd at 5pm", "yes and/or no", "Hallo.Wie geht es?",
            "a 30-day trial", "I WAITED 20 DAYS", "It is 2 DAYS LATE", "I waited 20 DAYS!",
            "Buy 2, get 1 FREE", "Send 2 NOT three", "Open LINK 2", "I see 3 DOTS",
            "<b>bold</b> & [note]", "two\nlines", "我要2个", "I don`t know, it`s late", "a ` b\nc ` d",
        ])
    func leavesProse(_ text: String) { #expect(MaskedText(Text(text)).plain == text) }

    @Test func keepsCodeThatHasAnEnding() {
        #expect(MaskedText("Two `FREE`s, `cause it`s late").plain == "Two [1]s, `cause it`s late")
    }

    @Test func keepsPhrasesAsWholeWords() throws {
        let masked = MaskedText(
            "Rose Green, Roses and ann@a.example: WELCOME, 李明好",
            keeping: ["Rose", "Rose Green", "ann", "WELCOME", "李明", " "])
        #expect(masked.plain == "[1], Roses and [2]: [3], [4]好")
        let restored = try masked.restore("[1], Rose und [2]: Code[3], [4]")
        #expect(restored.text == "Rose Green, Rose und ann@a.example: Code WELCOME, 李明")
        #expect(restored.changed.isEmpty)
        #expect(try masked.restore("[1] [2] [4]").changed == ["WELCOME"])
    }

    @Test func keepsTheCodeOfAFormattedText() {
        let entities = [TextEntity(.bold, 3, 3), TextEntity(.code, 7, 4), TextEntity(.pre, 99, 1)]
        #expect(SourceText("👍 Use SALE", entities: entities).kept == ["SALE", ""])
    }

    @Test func translatesProseThatIsAllMonospace() {
        let entities = [TextEntity(.pre, 0, 6)]
        #expect(Translator.needsTranslation(SourceText("No va.", entities: entities)))
        #expect(Translator.needsTranslation(SourceText("我的订单在哪", entities: entities)))
        #expect(!Translator.needsTranslation(SourceText("SUMMER", entities: entities)))
        #expect(SourceText("git rm falla", entities: entities).kept == ["git rm"])
    }

    @Test func findsLiteralsBetweenChineseWords() {
        let masked = MaskedText(Text("请转500元到\(Self.tron)或看https://a.example/x谢谢"))
        #expect(masked.plain == "请转[1]元到[2]或看[3]谢谢")
    }

    @Test func anAccountNumberEndsBeforeOtherNumbers() {
        #expect(MaskedText("4111 1111 1111 1111 2 times").plain == "[1] 2 times")
        #expect(MaskedText("In 2024 1500 came").plain == "In [1] [2] came")
        #expect(MaskedText("To BE68 5390 0754 7034 ASAP").plain == "To [1] ASAP")
    }

    @Test func aPhoneNumberEndsBeforeOtherNumbers() {
        #expect(MaskedText("Call 030 1234 5678 2 times").plain == "Call [1] 2 times")
        #expect(MaskedText("Call 555 123 4567 24 hours a day").plain == "Call [1] 24 hours a day")
        #expect(MaskedText("Send 030 1234 5678 20 USD").plain == "Send [1] [2]")
        #expect(MaskedText("Call 030 1234 5678 10:30").plain == "Call [1] [2]")
        #expect(MaskedText("Order 12345 20 days ago").plain == "Order [1] 20 days ago")
    }

    @Test func restoresReorderedAndRewrittenPlaceholders() throws {
        let result = try restore("Pay $50 at https://a.example/p", "请在【２】支付 [ 1 ]")
        #expect(result == ("请在 https://a.example/p 支付 $50", []))
    }

    @Test func aLookalikeCannotStandForAnotherLiteral() throws {
        let masked = MaskedText("Send [2] to shop.example, not [1]")
        #expect(masked.plain == "Send [1] to [2], not [3]")
        #expect(
            try masked.restore("[1] an [2], nicht [3]").text == "[2] an shop.example, nicht [1]")
    }

    @Test(
        "Reports what was lost, repeated, extended or invented",
        arguments: [
            ("Zahle bei [2]", ["$50"]), ("Zahle [1] [1] bei [2]", ["$50"]),
            ("Zahle [1]0 bei [2]", ["$50", "$500"]), ("Zahle [1] bei [2] [7]", ["[7]"]),
            ("Zahle [1] bei [2].evil.example", ["pay.example", "pay.example.evil.example"]),
            ("Zahle [1] bei [2] oder @other", ["@other"]), ("Zahle [1] plus 30 bei [2]", ["30"]),
            ("Zahle [1] bei [2] an \(tron)", [tron]), ("Zahle 50 € bei [2]", ["$50"]),
        ])
    func reportsChanges(_ output: String, _ changed: [String]) throws {
        #expect(try restore("Pay $50 at pay.example", output).1 == changed)
    }

    @Test(
        "A small number may become a word, but not another number",
        arguments: [
            ("2 days", "zwei Tage", []), ("in March", "3月", []), ("50 euros", "٥٠ يورو", []),
            ("500美元", "$[1]", []), ("2 days", "3 Tage", ["2", "3"]), ("50 euros", "Euro", ["50"]),
        ] as [(String, String, [String])])
    func smallNumbers(_ original: String, _ output: String, _ changed: [String]) throws {
        #expect(try restore(original, output).1 == changed)
    }

    @Test func removesControlCharactersAndKeepsMarkupAsText() throws {
        #expect(MaskedText("a\u{0}b [\u{7}1]").plain == "ab [1]")
        let result = try restore("Pay 120", "\n<i>Zahle</i>\u{1b}\r\n\u{202e}[1] ")
        #expect(result == ("<i>Zahle</i>\n120", []))
    }

    @Test func boundsItsOutput() throws {
        let link = "https://a.example/" + String(repeating: "x", count: 4000)
        let masked = MaskedText(Text("See \(link)"))
        for output in [
            String(repeating: "[1] ", count: 5000), String(repeating: "a", count: 40_000),
        ] {
            #expect(throws: TranslationFailure.self) { try masked.restore(output) }
        }
        #expect(throws: TranslationFailure.self) { try masked.restore(" \u{7} ") }
        let changed = try masked.restore((100..<200).map { "a \($0)" }.joined(separator: " "))
            .changed
        #expect(changed.count == MaskedText.maxChanges)
        #expect(changed[0].utf8.count == MaskedText.maxChangeBytes)
    }

    @Test func textWithoutWordsNeedsNoTranslation() {
        for text: Text in ["", "👍", "42", "$50 https://a.example @ada"] {
            #expect(!Translator.needsTranslation(SourceText(text)))
        }
        #expect(Translator.needsTranslation(SourceText("好")))
    }

    /// Restoring may separate an address from its neighbours, and changes nothing else.
    @Test func randomTextsSurviveAnIdenticalResponse() throws {
        let parts = [
            "a", "Ab", "de", "7", "250", " ", " ", ".", ",", "-", "/", ":", "@", "#", "$", "[", "]",
            "(",
            ")", "USD", "http://", "中", "万", "%", "\n",
        ]
        var seed: UInt64 = 1
        for _ in 0..<3000 {
            let middle = (0..<10).map { _ in
                seed = seed &* 6_364_136_223_846_793_005 &+ 1
                return parts[Int(seed >> 33) % parts.count]
            }
            let original = "x \(middle.joined()) y"
            let (text, _) = try restore(original, MaskedText(Text(original)).plain)
            #expect(text.filter { $0 != " " } == original.filter { $0 != " " })
        }
    }

    @Test(
        "Long repetitive texts take linear time", .timeLimit(.minutes(1)),
        arguments: ["a.", "E-", "[", "1-abc-", "a@"])
    func longTexts(_ unit: String) {
        let text = Text(String(repeating: unit, count: 30_000 / unit.count) + " end")
        #expect(MaskedText(text).plain.hasSuffix(" end"))
    }
}
