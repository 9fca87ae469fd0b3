import Routing
import Wire

/// A text of a session's history that can be searched.
struct SearchItem: Hashable, Sendable {
    /// Its name in search.db: the log index and a place within, so that newer is greater, at every
    /// node alike.
    var id: Int64
    /// When it was written, in milliseconds of log time.
    var at: Int64
    /// What was written.
    var text: Text
    /// The ordinal of the agent's message that it edits.
    var edited: Int64?

    /// How many places one log index has.
    static let placesPerIndex: Int64 = 32

    /// What can be searched of a history item; nil: nothing. A private note has no word in it.
    init?(_ item: HistoryItem) {
        guard let (place, text) = item.what.searchable, !text.isEmpty else { return nil }
        id = item.wordsIndex * SearchItem.placesPerIndex + place
        at = item.at.milliseconds
        self.text = text
        if case .revised(_, let ordinal, _) = item.what { edited = ordinal }
        if case .rewritten(_, let ordinal, _, _, _) = item.what { edited = ordinal }
        if case .translation(let translation) = item.what {
            at = translation.writtenAt.milliseconds
        }
    }
}

extension SearchHit {
    /// Whether an item has the text by which it was found: one that had not gone yet may have been
    /// changed since.
    public func isOf(_ item: HistoryItem) -> Bool { SearchItem(item)?.id == id }
}

extension HistoryItem {
    /// The log index from which its text is.
    fileprivate var wordsIndex: Int64 {
        if case .outbound(let message) = what { return message.changedAt ?? index }
        if case .remarked(_, _, _, let change?) = what { return change.index }
        return index
    }
}

extension MessageExtras {
    /// The words of a file name, a place, a person, an origin, a quote or an author in a group.
    fileprivate var enclosureWords: Text {
        if isEmpty { return "" }
        var words = attachment.name.joined(enclosure?.words ?? "").joined(context?.words ?? "")
        if chatKind == .group, let author { words = words.joined(author.words) }
        guard case .contact(let person) = enclosure else { return words }
        return person.phoneNumber.joined(words)
    }
}

extension HistoryItem.What {
    /// The text to be searched and its place among those of one log index: one entry writes at most
    /// one of each kind, and the parts of one reply.
    fileprivate var searchable: (place: Int64, text: Text)? {
        switch self {
        case .inbound(let message): (0, message.text.joined(message.extras.enclosureWords))
        case .edited(let edited): (1, edited.text.joined(edited.extras.enclosureWords))
        case .staff(let message): message.content.searchable
        case .transferred(_, _, _, let remark), .transferredToPool(_, _, _, let remark):
            (2, remark)
        case .handover(let handover): handover.note.isEmpty ? nil : (2, handover.note)
        case .remarked(_, let text, _, _): (3, text)
        case .rewritten(_, _, let text, _, let original): (4, text.joined(original?.text ?? ""))
        case .translation(let item): (6, item.text)
        case .bot(let message): (5, message.text.joined(message.extras.enclosureWords))
        // A comment takes the place of the message that it arrived as.
        case .rating(let rating): (0, rating.comment)
        // One broadcast would fill every page of results.
        case .outbound(let message) where message.broadcast != nil: nil
        case .broadcast: nil
        case .outbound(let message), .revised(let message, _, _):
            (
                OutboxMessage.partsPerReply
                    + message.outbox.rawValue % OutboxMessage.partsPerReply,
                message.text.joined(message.file?.attachment.name ?? "")
                    .joined(message.original?.text ?? "")
            )
        // No words of people are in these; of a private note the history has none.
        case .snoozed, .woke, .returnedToBot, .botEnded, .menu, .outcome, .messagesDeleted: nil
        case .callback, .assigned, .claimed, .gaveBack, .requeued, .rerouted, .alerted,
            .replyTarget,
            .autoCompleted, .tookOver, .handedOver, .barred, .flooded, .completed, .reopened,
            .blocked, .unreachable, .noted, .tagged, .moderated:
            nil
        }
    }
}
