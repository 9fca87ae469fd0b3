import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Customers' messages read without their words.
@Suite struct PlainMessageTests {
    private func bytes(_ command: Command) -> [UInt8] {
        var writer = ByteWriter()
        command.encode(into: &writer)
        return writer.bytes
    }

    /// What the journal keeps by way of a `PlainMessage`; nil: the command is none.
    private func kept(_ command: [UInt8]) -> [UInt8]? {
        var writer = ByteWriter()
        guard let message = PlainMessage(ByteReader(command)) else { return nil }
        message.encodeForJournal(into: &writer)
        return writer.bytes
    }

    private func isPlain(_ command: Command) -> Bool {
        guard case .update(let update) = command, case .message(let message) = update.content
        else { return false }
        return update.verdict == nil && message.extras.isEmpty && message.start == nil
    }

    @Test func `A message of words alone is kept to the byte as its whole command would be`() {
        var dice = Dice(seed: 1)
        func number() -> Int64 { Int64(truncatingIfNeeded: dice.next()) >> dice.roll(0...63) }
        func text() -> Text {
            let count = dice.roll(0...3) * dice.roll(0...80)
            return Text((0..<count).map { _ in UInt8(dice.roll(0...255)) })
        }
        for _ in 0..<500 {
            let message = InboundMessage(
                user: TelegramID(number()), name: text(), username: text(), language: text(),
                messageID: number(), kind: text(), text: text(), fileID: text())
            let command = Command.update(
                InboundUpdate(
                    project: ProjectID(number()), updateID: number(), content: .message(message)))
            #expect(kept(bytes(command)) == bytes(command.forJournal))
        }
    }

    @Test(arguments: Samples.commands)
    func `Any other command is none, nor is a part of one`(command: Command) {
        let whole = bytes(command)
        #expect(kept(whole) == (isPlain(command) ? bytes(command.forJournal) : nil))
        for count in 0..<whole.count { #expect(kept(Array(whole.prefix(count))) == nil) }
        #expect(kept(whole + [0]) == nil)
    }
}
