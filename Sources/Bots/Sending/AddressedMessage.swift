import Routing
import Telegram
import Wire

/// A message as one call sends it: with its recipient, its signature and the markup that the chat
/// allows. Every call for a message of the outbox takes its arguments from here.
struct AddressedMessage {
    let destination: ChatDestination
    private let act: OutboxMessage.Act
    /// The text or caption.
    private(set) var content: FormattedText
    let markup: JSONValue?
    /// 0 for none.
    var topic: Int64

    init(_ message: OutboxMessage, to destination: ChatDestination) {
        (self.destination, act, topic) = (destination, message.act, destination.topic)
        content = FormattedText(message.text, message.entities)
        if let name = destination.signature {
            var isCaption = message.file != nil || message.picture != nil
            if case .editCaption = act { isCaption = true }
            content = content.signed(
                by: name, limit: isCaption ? FileOffer.captionLimit : OutboxMessage.codePointLimit)
        }
        // A Business account cannot show a reply keyboard, and a group would show it to everybody.
        if case .inline? = message.keyboard {
            markup = message.keyboard?.markup
        } else {
            markup = destination.kind == .bot ? message.keyboard?.markup : nil
        }
    }

    var recipient: Recipient { Recipient(destination) }
    var entities: [MessageEntity] { content.entities.map(MessageEntity.init) }

    /// The call for anything but a file, which `FileSender` or `StoredFileSender` sends.
    var method: BotMethod {
        switch act {
        case .send, .sendFile:
            .sendMessage(
                chat: recipient, text: content.text, entities: entities, replyTo: destination.quote,
                topic: topic, markup: markup)
        case .edit(let target):
            .editMessageText(
                chat: recipient, message: number(of: target), text: content.text, entities: entities
            )
        case .editCaption(let target):
            .editMessageCaption(
                chat: recipient, message: number(of: target), caption: content.text,
                entities: entities)
        case .delete(let target):
            destination.connection.map {
                .deleteBusinessMessage(connection: $0, message: number(of: target))
            } ?? .deleteMessage(chat: recipient, message: number(of: target))
        }
    }

    /// Telegram's number of a message. A destination is refused for one from before an upgrade.
    private func number(of target: SentMessage) -> Int64 {
        MessageNumber.atTelegram(target.messageID, inChat: destination.chatID) ?? 0
    }

    /// The stored form of the number that Telegram gave a message of this call.
    func stored(_ number: Int64) -> Int64 {
        MessageNumber.stored(number, inChat: destination.chatID)
    }

    /// The call that uploads these files.
    func upload(_ items: [BotUpload.Item]) -> BotUpload {
        var upload = BotUpload(chat: recipient, items, topic: topic, replyTo: destination.quote)
        upload.markup = markup
        return upload
    }
}

extension Recipient {
    init(_ destination: ChatDestination) {
        self.init(destination.chatID, connection: destination.connection)
    }
}
