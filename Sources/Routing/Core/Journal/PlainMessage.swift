import Wire

/// A customer's message with nothing but words: nearly every entry of the log is one. For whoever
/// has the bytes of its command and needs none of the words, so that no text is made of them.
public struct PlainMessage {
    private let project: ProjectID
    private let updateID: Int64
    private let user: TelegramID
    private let language: Text

    /// The number of an update's content that is a message without extras and verdict.
    private static let content: UInt8 = 1

    /// The message whose command is all that is left to read; nil: it is another command, or none.
    public init?(_ command: ByteReader) {
        var reader = command
        do throws(WireError) {
            guard try reader.u8() == CommandTag.update.rawValue else { return nil }
            project = try reader.take()
            updateID = try reader.take()
            guard try reader.u8() == PlainMessage.content else { return nil }
            user = try reader.take()
            try reader.skipTexts(2)  // Name and username.
            language = try reader.text()
            try reader.skipNumbers(1)  // Telegram's number.
            try reader.skipTexts(3)  // Kind, text and file.
            let isStart = try reader.bool()
            guard !isStart, reader.isAtEnd else { return nil }
        } catch {
            return nil
        }
    }

    /// Appends the command as `Command.forJournal` has it.
    public func encodeForJournal(into writer: inout ByteWriter) {
        writer.u8(CommandTag.update.rawValue)
        writer.put(project)
        writer.put(updateID)
        writer.u8(PlainMessage.content)
        writer.put(user)
        writer.u16(0)  // No name, no username.
        writer.text(language)
        writer.u32(0)  // No number, kind, text or file.
        writer.bool(false)  // No start.
    }
}
