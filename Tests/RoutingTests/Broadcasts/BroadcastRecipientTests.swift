import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Who can get a broadcast.
@Suite struct BroadcastRecipientTests {
    @Test func `A message from the bot alone makes nobody a recipient`() throws {
        var mailing = Mailing()
        let schema = CustomerSchema(tags: [CustomerTag(name: "vip")])
        mailing.world.done(.profile(.setSchema(mailing.project, by: nil, schema)))
        let message = BotMessage(.sent, messageID: 1, kind: "text", text: "Deleted")
        for user: Int64 in 4...7 {
            let command = Command.botCall(.record(mailing.chat(user), message))
            mailing.world.done(command)
        }
        mailing.world.write(mailing.project, user: 6)
        var change = ProfileChange()
        change.addTags = [1]
        let tagging = Command.profile(.change(mailing.chat(7), by: nil, change))
        mailing.world.done(tagging)
        mailing.begin()
        #expect(mailing.queue(4, 5, 6, 7) == .done(id: 3))
        #expect(mailing.world.state.outgoing.messages(of: mailing.chat(5)).isEmpty)
        try mailing.checkRestart()
    }

    @Test func `A handover that the program asks for makes nobody a recipient`() {
        var mailing = Mailing()
        mailing.world.change(mailing.project) { $0.botProgram.enabled = true }
        let message = BotMessage(.sent, messageID: 1, kind: "text", text: "Deleted")
        let (chat, request) = (mailing.chat(5), HandoverRequest(.program))
        mailing.world.done(.botCall(.record(chat, message)))
        mailing.world.done(.bot(.handOver(chat, request)))
        #expect(mailing.world.state.isWithPerson(chat))
        mailing.begin()
        _ = mailing.queue(5)
        #expect(mailing.world.state.outgoing.messages(of: chat).isEmpty)
    }
}
