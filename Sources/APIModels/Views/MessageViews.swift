import Routing
import Telegram
import Wire

/// What customers and agents wrote, as the API shows it.
extension RoutingState {
    /// An item of a session, with the effect of deletions in Telegram.
    package func view(_ item: HistoryItem, ordinal: Int64, in session: Session?) -> API.Item {
        var view = view(item, ordinal: ordinal)
        if session?.isDeleted(item) == true { view.deleted = true }
        if session?.textBesideDeletedQuote(in: item) != nil { view.quote = nil }
        if session?.repliesToDeleted(item) == true { view.repliedText = nil }
        return view
    }

    func show(_ message: HistoryItem.Inbound, in view: inout API.Item) {
        view.kind = "message"
        view.from = "customer"
        view.text = message.text.string
        view.messageKind = message.kind.string
        view.number = number(message.messageID)
        view.file = API.File(message.fileID, of: message.kind, message.extras.attachment)
        view.summary = isSummary(message.text, of: message.kind)
        // Release 0.1.0 stored nothing but the kind of a poll, a payment or a rich message.
        let needsText = message.kind == "rich_message" || Message.isSummarized(kind: message.kind)
        let isBare = needsText && message.text.isEmpty && message.kind != "sticker"
        if isBare || !Message.isSupported(kind: message.kind) { view.unsupported = true }
        show(message.extras, in: &view)
        view.opening =
            switch message.opening {
            case .none: nil
            case .opened: "opened"
            case .reopened: "reopened"
            case .bot: "bot"
            }
        view.source = message.touch.flatMap(linkName)
    }

    func show(_ extras: MessageExtras, in view: inout API.Item) {
        view.entities = Array(shown: extras.entities)
        view.album = extras.album.unlessEmpty
        view.replyToNumber = number(extras.replyTo)
        if let context = extras.context { show(context, in: &view) }
        switch extras.enclosure {
        case .location(let place): view.location = API.Location(place)
        case .contact(let person): view.contact = API.Contact(person)
        case nil: return
        }
    }

    private func show(_ context: MessageContext, in view: inout API.Item) {
        view.writtenAt = context.writtenAt?.text
        view.topic = number(context.topic)
        view.author = context.author.map(API.Author.init)
        view.forwardedFrom = context.forwardedFrom.map(API.Origin.init)
        view.externalReply = context.repliedOrigin.map {
            API.ExternalReply(
                origin: API.Origin($0),
                summary: context.repliedSummary.unlessEmpty)
        }
        view.quote = context.quote.unlessEmpty
        view.repliedText = context.repliedText.unlessEmpty
    }

    func show(_ edited: HistoryItem.Edited, in view: inout API.Item) {
        (view.from, view.text) = ("customer", edited.text.string)
        view.ofNumber = number(edited.messageID)
        show(edited.extras, in: &view)
        guard edited.kind != HistoryItem.Edited.reactionKind else {
            (view.kind, view.summary) = ("reaction", true)
            return
        }
        (view.kind, view.messageKind) = ("edited", edited.kind.string)
        view.summary = isSummary(edited.text, of: edited.kind)
        view.file = API.File(edited.fileID, of: edited.kind, edited.extras.attachment)
    }

    /// The last message of a session, shortened to whole characters.
    func view(_ last: Session.Preview) -> API.LastMessage {
        let words = last.words
        return API.LastMessage(
            text: words.shortened(toBytes: Session.Preview.previewBytes).string,
            kind: last.kind.string,
            at: last.at.text, from: last.from.word,
            summary: isSummary(words, of: last.kind), forwarded: last.isForwarded ? true : nil,
            author: last.authorBytes == 0 ? nil : last.authorName.unlessEmpty)
    }

    /// True if the text is a summary; otherwise nil, which omits the field.
    func isSummary(_ text: Text, of kind: Text) -> Bool? {
        !text.isEmpty && Message.isSummarized(kind: kind) ? true : nil
    }

    /// Telegram's number of a message; an erased customer's have none.
    func number(_ id: Int64) -> String? { id > 0 ? "\(id)" : nil }

    func show(_ message: HistoryItem.Outbound, in view: inout API.Item) {
        view.kind = "message"
        view.from = message.agent == .automatic ? "system" : "agent"
        view.agent = message.agent == .automatic ? nil : named(message.agent)
        view.text = message.text.string
        view.notice = message.noticeSender.map { API.NoticeDetails(agent: named($0)) }
        view.messageKind = message.file?.kind.word.string ?? "text"
        view.file = message.file.map { API.File($0) }
        view.entities = Array(shown: message.entities)
        view.original = message.original.map(API.Original.init)
        if message.changedAt != nil { view.changed = true }
        view.replyTo = message.replyTo.map { "\($0)" }
        view.album = message.album.map { "\($0)" }
        if let rows = message.keyboard?.buttons, !rows.isEmpty {
            view.buttons = API.BotDetails.Button.rows(rows)
        }
        view.broadcast = message.broadcast.map {
            details(of: $0.id, event: $0.isTrial ? "trial" : "sent")
        }
        if case .sent(let messageID) = message.state { view.number = number(messageID) }
        view.outbox = "\(message.outbox)"
        // The row is written anew once a state is reached that lasts; until then memory knows more.
        let state = outbox(message.outbox)?.state ?? message.state
        (view.delivery, view.failure) = state.words
        if state == .queued { view.hold = hold(of: message.outbox).map(API.Hold.init) }
        guard case .failed(let reason) = state else { return }
        let words = DeliveryWords(reason: reason)
        (view.failureCode, view.failureCause, view.advice) = (words.code, words.cause, words.advice)
    }
}
