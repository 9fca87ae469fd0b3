import Testing
import Wire

@testable import Telegram

@Suite struct TokenMaskingTests {
    private static let secret = "AAHdqTcvCH1vGWJxfSeof_As0K5-ALDsaw7"
    private static let token = Text("123456:\(secret)")

    private static func shown(_ text: String) -> String {
        BotToken.redacted(Text(text), knowing: token).string
    }

    @Test func `A known secret is hidden in any spelling, and the rest stays as it is`() {
        let (secret, bytes) = (Self.secret, Array(Self.secret.utf8))
        let escaped = bytes.map { "%" + Hex.string([$0]) }
        let forms: [String] = [
            secret, secret.lowercased(), String(secret.dropFirst(17)), String(secret.prefix(12)),
            escaped.joined(), escaped.map { "%25" + $0.dropFirst() }.joined(),
            String(secret.prefix(21)) + "%5F" + String(secret.dropFirst(22)),
            Hex.string(bytes), Base64URL.string(bytes),
        ]
        for form in forms {
            #expect(
                Self.shown("https://a.example/a%20b/\(form)?c=1")
                    == "https://a.example/a%20b/***?c=1")
        }
        #expect(Self.shown("/bot123456:\(secret)/x") == "/bot123456:***/x")
        #expect(Self.shown("?t=123456%3a\(secret)") == "?t=123456%3a***")
    }

    @Test(arguments: ["12345:", "123456:", "1234567:"])
    func `Base64 hides the secret whatever precedes it`(number: String) {
        let encoded = Base64URL.string(Array((number + Self.secret).utf8))
        let shown = Self.shown(encoded)
        #expect(shown.hasSuffix("***") && shown.count <= 15)
    }

    @Test func `Another bot's token is recognised by its form, also when it is encoded`() {
        #expect(Self.shown("/hook/987654%3AZZotherSecret_1") == "/hook/987654%3A***")
        #expect(Self.shown("/bot987654%253AZZother/x") == "/bot***/x")
    }

    @Test(arguments: ["", "%", "100%", "%zz%4", "https://a.example:8443/telegram/7?AAHdqTcv"])
    func `Other text is unchanged`(text: String) { #expect(Self.shown(text) == text) }

    @Test func `Hiding the secret first gives the same log line`() {
        let first = BotToken.hidingSecret(of: Self.token, in: Text("at /bot123456:\(Self.secret)"))
        #expect(first == "at /bot123456:***" && BotToken.redacted(first) == "at /bot***")
    }
}
