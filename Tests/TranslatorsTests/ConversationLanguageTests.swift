import Testing
import Wire

@testable import Translators

@Suite struct ConversationLanguageTests {
    private static let russian = "ru Здравствуйте, где мой заказ?"
    private static let mistaken = "uk Я оплатила заказ картой, а подтверждения до сих пор нет"
    private static let spanish = "es ¿Dónde está mi pedido?"
    private static let english = "en Could you please tell me where my parcel is?"

    /// Each message is the detected language, a space and the text.
    private func language(app: Text, _ messages: [String]) -> Text? {
        let votes = messages.map {
            ConversationLanguage.Vote(
                Text(String($0.dropFirst(3))), detected: Text(String($0.prefix(2))))
        }
        return ConversationLanguage.decide(votes, app: app)
    }

    @Test(arguments: 0...3)
    func oneWrongDetectionNeverDecidesAgainstTheApp(place: Int) {
        var messages = Array(repeating: Self.russian, count: 3)
        messages.insert(Self.mistaken, at: place)
        for count in 1...4 { #expect(language(app: "ru", Array(messages.prefix(count))) == "ru") }
        #expect(language(app: "en", messages) == "ru")
    }

    @Test func shortOrImpossibleDetectionsLeaveTheAppsLanguage() {
        #expect(language(app: "en", ["it Use a different card"]) == "en")
        #expect(language(app: "ru", ["en ok"]) == "ru")
        #expect(language(app: "ru", ["en Здравствуйте, подскажите, где мой заказ?"]) == "ru")
        #expect(language(app: "de", ["en see https://shop.example/a/very/long/address"]) == "de")
    }

    @Test(
        arguments: [
            ("en", "Где мой iPhone?", false), ("zh", "¿Dónde está?", false), ("en", "שלום", false),
            ("ru", "где iPhone Pro Max case", true), ("he", "שלום", true), ("uz", "Салом", true),
            ("en", "My name is 李明", true),
        ] as [(Text, Text, Bool)])
    func aDetectionMustFitTheScript(_ detected: Text, _ text: Text, _ fits: Bool) {
        #expect(ConversationLanguage.isPlausible(detected, for: text) == fits)
    }

    @Test func aMessageWithoutADetectionVotesByItsScript() {
        let votes = [
            ConversationLanguage.vote(of: "Посылка до сих пор не пришла", detected: ""),
            ConversationLanguage.vote(of: "The tracking number was not found", detected: "en"),
        ]
        #expect(ConversationLanguage.decide(votes.compactMap { $0 }, app: "ru") == "ru")
        #expect(ConversationLanguage.vote(of: "Wo ist mein Paket?", detected: "") == nil)
    }

    @Test func punctuationAndEmojiAddLittleWeight() {
        for filler in ["!", "👍"] {
            let greeting = "it hello" + String(repeating: filler, count: 30)
            #expect(language(app: "de", [greeting]) == "de")
        }
    }

    @Test(arguments: ["ru Здравствуйте", "he שלום", "th สวัสดี", "zh 你好"])
    func aPastedTextDoesNotOutweighTheAppsScript(greeting: String) {
        let app = Text(String(greeting.prefix(2)))
        let pasted = "en Error: payment declined by the issuer, try again"
        #expect(language(app: app, [greeting, "en iPhone Pro"]) == app)
        #expect(language(app: app, [greeting, pasted]) == app)
        #expect(language(app: app, [pasted, greeting]) == app)
        #expect(language(app: app, [greeting] + Array(repeating: Self.english, count: 3)) == "en")
        #expect(language(app: app, [Self.english]) == "en")
    }

    @Test func whatTheCustomerWritesOutweighsTheApp() {
        #expect(language(app: "en", [Self.spanish]) == "es")
        #expect(language(app: "en", [Self.spanish, Self.spanish, "en no", "it si"]) == "es")
        let misjudged = ["en Es un error fatal", "en No me sale", "en no"]
        for count in 1...3 {
            #expect(language(app: "en", [Self.spanish] + misjudged.prefix(count)) == "es")
        }
        #expect(language(app: "en", ["en hi", "ru Привет"]) == "ru")
        #expect(language(app: "", ["de Hallo"]) == "de")
        #expect(language(app: "ru", Array(repeating: Self.mistaken, count: 3)) == "uk")
    }

    @Test func aCustomerCanSwitchAfterALongConversation() {
        let before = Array(repeating: Self.english, count: 100)
        #expect(language(app: "en", before + [Self.spanish, Self.spanish]) == "en")
        #expect(language(app: "en", before + Array(repeating: Self.spanish, count: 12)) == "es")
    }

    @Test func theAppSuppliesTheVariantButNoEvidence() {
        #expect(language(app: "zh-hant", ["zh 我的訂單在哪裡"]) == "zh-hant")
        #expect(language(app: "pt-br", [Self.spanish]) == "pt-br")
        #expect(language(app: "de", []) == nil)
    }
}
