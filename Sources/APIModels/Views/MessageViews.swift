import Routing
import Telegram
import Wire

/// What customers and agents wrote, as the API shows it.
extension RoutingState {
    func show(_ message: HistoryItem.Inbound, in view: inout API.Item) {
        view.kind = "message"
        view.from = "customer"
        view.text = message.text.string
        view.messageKind = message.kind.string
        view.number = number(message.messageID)
        view.file = API.File(message.fileID, of: message.kind, message.extras.attachment)
        if !Message.isSupported(kind: message.kind) { view.unsupported = true }
        show(message.extras, in: &view)
        view.opening =
            switch message.opening {
            case .none: nil
            case .opened: "opened"
            case .reopened: "reopened"
            }
        view.source = message.touch.flatMap(linkName)
    }

    func show(_ extras: MessageExtras, in view: inout API.Item) {
        view.entities = Array(shown: extras.entities)
        view.album = extras.album.isEmpty ? nil : extras.album.string
        view.replyToNumber = number(extras.replyTo)
        switch extras.enclosure {
        case .location(let place): view.location = API.Location(place)
        case .contact(let person): view.contact = API.Contact(person)
        case nil: return
        }
    }

    /// Telegram's number of a message; an erased customer's have none.
    func number(_ id: Int64) -> String? { id > 0 ? "\(id)" : nil }

    func show(_ message: HistoryItem.Outbound, in view: inout API.Item) {
        view.kind = "message"
        view.from = message.agent == .automatic ? "system" : "agent"
        view.agent = message.agent == .automatic ? nil : named(message.agent)
        view.text = message.text.string
        view.messageKind = message.file?.kind.word.string ?? "text"
        view.file = message.file.map { API.File($0) }
        view.entities = Array(shown: message.entities)
        if message.changedAt != nil { view.changed = true }
        view.replyTo = message.replyTo.map { "\($0)" }
        if case .sent(let messageID) = message.state { view.number = number(messageID) }
        view.outbox = "\(message.outbox)"
        // The row is written anew once a state is reached that lasts; until then memory knows more.
        let state = outbox(message.outbox)?.state ?? message.state
        (view.delivery, view.failure) = state.words
        guard case .failed(let reason) = state else { return }
        let words = DeliveryWords(reason: reason)
        (view.failureCode, view.advice) = (words.code, words.advice)
    }
}
