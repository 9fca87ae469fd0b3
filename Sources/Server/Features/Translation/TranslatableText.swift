import Foundation
import Routing
import Telegram
import Translators
import Wire

extension HistoryItem {
    /// The customer's message, caption, edit or rating comment; nil for other items. The summary
    /// of a payment or a shared user is Roundhouse's English text, and can hold names and IDs.
    var customerText: SourceText? {
        if case .inbound(let message) = what {
            guard !Message.isSummarized(kind: message.kind) else { return nil }
            return SourceText(message.text, entities: message.extras.entities)
        }
        if case .rating(let rating) = what { return SourceText(rating.comment) }
        guard case .edited(let edited) = what, edited.kind != Edited.reactionKind,
            !Message.isSummarized(kind: edited.kind)
        else { return nil }
        // A live location's item is rewritten with each move.
        if case .location = edited.extras.enclosure { return nil }
        return SourceText(edited.text, entities: edited.extras.entities)
    }

    /// What an agent, staff, the project or its bot sent to the customer; nil for other items.
    var sentText: SourceText? {
        if case .outbound(let message) = what {
            return SourceText(message.text, entities: message.entities)
        }
        if case .revised(let message, _, _) = what {
            return SourceText(message.text, entities: message.entities)
        }
        if case .staff(let message) = what, message.sender.role.answers,
            message.kind != Edited.reactionKind, !Message.isSummarized(kind: message.kind)
        {
            return SourceText(message.text, entities: message.extras.entities)
        }
        guard case .bot(let message) = what else { return nil }
        return SourceText(message.text, entities: message.extras.entities)
    }
}

extension RoutingState {
    /// How much of the text around a placeholder identifies it in a draft.
    private static let contextBytes = 4
    private static let maxPatternsPerValue = 200

    /// The placeholder values that a draft has from canned replies. A value counts only beside the
    /// text that a reply has before or after it, since a name can also be an ordinary word.
    func filledValues(in draft: Text, of session: SessionID, by agent: AgentID) -> [Text] {
        let (replies, placeholders) = cannedReplies(for: session, by: agent)
        var patterns: [ArraySlice<UInt8>: Set<[UInt8]>] = [:]
        for reply in replies {
            // Literal text and values alternate.
            let pieces = reply.text.pieces(placeholders)
            for place in stride(from: 1, to: pieces.count - 1, by: 2) where !pieces[place].isEmpty {
                let value = pieces[place]
                let before = pieces[place - 1].suffix(Self.contextBytes)
                let after = pieces[place + 1].prefix(Self.contextBytes)
                guard patterns[value]?.count ?? 0 < Self.maxPatternsPerValue else { continue }
                if !before.isEmpty || after.isEmpty {
                    patterns[value, default: []].insert(Array(before) + value)
                }
                if !after.isEmpty { patterns[value, default: []].insert(Array(value) + after) }
            }
        }
        let text = Data(draft.utf8)
        return patterns.filter { value, forms in
            text.range(of: Data(value)) != nil && forms.contains { text.range(of: Data($0)) != nil }
        }.map { Text(Array($0.key)) }.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }
}
