import Bots
import HTTP
import Routing
import Telegram
import Wire

/// A bot program's calls into the accounts and groups that agents serve.
extension BotAPIHandler {
    /// Refuses a customer number from the REST API, which is no chat at Telegram.
    func refusalOfCustomerNumber(in arguments: BotArguments) -> HTTPResponse? {
        let isNamed = ["chat_id", "from_chat_id"].contains { (name: Text) in
            arguments.int(name).map { TelegramID($0).isOfConnectedChat } ?? false
        }
        return isNamed ? .botError(400, "Bad Request: chat not found") : nil
    }

    /// Refuses a message to a chat that only agents answer.
    func refusalToAnswer(_ arguments: BotArguments, in project: ProjectID) -> HTTPResponse? {
        guard servedChat(of: arguments, in: project)?.options.answeredBy == .agents else {
            return nil
        }
        return .botError(
            400,
            "Bad Request: agents answer this chat; a manager can let the bot program answer too")
    }

    /// Adds the messages that a call sent or edited in such a chat to its customer's history.
    func recordInServedChat(
        _ method: ProgramMethod, _ arguments: BotArguments, _ response: HTTPResponse,
        in project: ProjectID
    ) {
        guard method.sends || method.edits, let chat = servedChat(of: arguments, in: project),
            case .ok(let result) = BotAnswer.classify(status: response.status, body: response.body)
        else { return }
        for value in (result.elements ?? [result]).prefix(BotMessage.maxMessages) {
            guard let sent = ChatMessage(result: value), case .written(var written) = sent.content,
                let user = state.customer(
                    at: chat.id, person: sent.connection.map { _ in TelegramID(sent.chat.id) },
                    topic: sent.topic)
            else { continue }
            written.messageID = MessageNumber.stored(written.messageID, inChat: sent.chat.id)
            written.replyTo = written.replyTo.map { MessageNumber.stored($0, inChat: sent.chat.id) }
            var message = BotMessage(method.edits ? .edited : .sent, written)
            message.setButtons(value["reply_markup"])
            history.record(message, in: Routing.Chat(project: project, user: user))
        }
    }

    private func servedChat(of arguments: BotArguments, in project: ProjectID) -> ConnectedChat? {
        let chat: ConnectedChat?
        if arguments.isForBusinessAccount, let id = arguments["business_connection_id"] {
            chat = state.connectedChat(connectionID: id, in: project)
        } else if let id = arguments.int("chat_id") {
            // A positive ID is the bot's own chat with a person, even with an account's owner.
            chat = id < 0 ? state.connectedChat(telegramID: id, in: project) : nil
        } else if let name = arguments["chat_id"], name.utf8.first == UInt8(ascii: "@") {
            // Usernames have only ASCII letters, digits and underscores, and ignore case.
            chat = state.connectedChats(in: project).first {
                $0.kind == .group && $0.status == .approved && !$0.username.isEmpty
                    && $0.username.utf8.elementsEqual(name.utf8.dropFirst()) {
                        $0 | 0x20 == $1 | 0x20
                    }
            }
        } else {
            chat = nil
        }
        return chat.flatMap { state.isServed($0) ? $0 : nil }
    }
}
