import Routing
import Testing
import Wire

@testable import Bots

@Suite struct WalletCheckTests {
    private static let address = Text(WalletTests.tron)

    private func message(_ text: Text = "Pay", by agent: AgentID = .automatic) -> OutboxMessage {
        OutboxMessage(
            id: OutboxID(16), session: SessionID(1), ordinal: 0, project: ProjectID(1),
            chat: TelegramID(1), agent: agent, at: LogTime(milliseconds: 0), text: text)
    }

    @Test func `every part that a customer sees is checked`() {
        let (address, url) = (Self.address, Text("https://a.example/\(Self.address)"))
        let halves = (Text(Array(address.utf8[..<9])), Text(Array(address.utf8[9...])))
        var messages = [message(address), message(), message(), message(), message(halves.0)]
        messages[1].keyboard = .inline([[BotMessage.Button(text: "Pay", url: url)]])
        messages[2].keyboard = .requestContact(label: address)
        messages[3].entities = [TextEntity(.textLink, 0, 3, value: url)]
        messages[4].keyboard = .inline([[BotMessage.Button(text: halves.1, data: "x")]])
        let strict = WalletCheck(WalletRule(action: .block))
        let approving = WalletCheck(WalletRule(action: .block, approved: [address]))
        for each in messages { #expect(strict.blocks(each) && !approving.blocks(each)) }
        #expect(!strict.blocks(message()) && strict.blocks(message(), fileName: address))
    }

    @Test func `a milder action blocks only what nobody can review`() {
        var broadcast = message(Self.address)
        broadcast.origin = BroadcastOrigin(id: BroadcastID(1), isTrial: false)
        let messages = [message(Self.address, by: AgentID(1)), message(Self.address), broadcast]
        func blocked(_ action: ModerationRule.Action?) -> [Bool] {
            messages.map { WalletCheck(WalletRule(action: action)).blocks($0) }
        }
        #expect(blocked(nil) == [false, false, false])
        #expect(blocked(.flag) == [false, false, true])
        #expect(blocked(.confirm) == [false, false, true])
        #expect(blocked(.block) == [true, true, true])
    }
}
