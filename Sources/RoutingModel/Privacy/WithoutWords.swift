import Wire

// What may stay of a customer who was erased: what happened, when, by whom and why, and nothing
// that anybody said or that the customer brought along.
extension HistoryItem {
    /// The item without words.
    public var withoutWords: HistoryItem {
        var decision = decision
        decision?.customerTag = nil
        return HistoryItem(index: index, at: at, what: what.withoutWords, decision: decision)
    }
}

extension HistoryItem.What {
    fileprivate var withoutWords: HistoryItem.What {
        switch self {
        case .inbound(let message):
            .inbound(
                HistoryItem.Inbound(
                    opening: message.opening, messageID: 0, kind: message.kind, text: "",
                    fileID: "", touch: message.touch, payload: ""))
        case .outbound(let message): .outbound(message.withoutWords)
        case .revised(let message, let ordinal, let isDeletion):
            .revised(message.withoutWords, of: ordinal, isDeletion: isDeletion)
        case .rewritten(let agent, let ordinal, _, _, _):
            .rewritten(by: agent, of: ordinal, text: "", entities: [])
        case .edited: .edited(HistoryItem.Edited(messageID: 0, text: ""))
        case .bot(let message): .bot(BotMessage(message.action, messageID: 0, kind: message.kind))
        case .menu(let visit):
            .menu(MenuVisit(step: visit.step, kind: visit.kind, via: visit.via, name: visit.name))
        case .broadcast(let item):
            .broadcast(
                BroadcastItem(event: item.event, broadcast: item.broadcast, agent: item.agent))
        case .staff(let message): .staff(message.withoutWords)
        case .messagesDeleted: .messagesDeleted([])
        case .callback: .callback(data: "")
        case .transferred(let from, let to, let by, _):
            .transferred(from: from, to: to, by: by, remark: "")
        case .transferredToPool(let from, let pool, let by, _):
            .transferredToPool(from: from, pool: pool, by: by, remark: "")
        case .remarked(let agent, _, _, let change): .remarked(by: agent, text: "", change: change)
        case .handover(let handover): .handover(Handover(handover.cause, by: handover.by))
        case .rating(let rating): .rating(rating.withoutWords)
        case .outcome: self
        case .translation(let item): .translation(item.withoutWords)
        case .snoozed, .woke, .returnedToBot, .botEnded: self
        case .tagged(let agent, _, _): .tagged(by: agent, added: [], removed: [])
        // A rule's text was in what was said.
        case .moderated(let agent, let verdict):
            .moderated(
                by: agent, Verdict(verdict.action, version: verdict.version, rule: ""))
        case .assigned, .claimed, .gaveBack, .requeued, .rerouted, .alerted, .replyTarget,
            .tookOver,
            .handedOver, .barred, .flooded, .autoCompleted, .completed, .reopened, .blocked,
            .unreachable, .noted:
            self
        }
    }
}

extension StaffMessage {
    fileprivate var withoutWords: StaffMessage {
        var message = self
        (message.messageID, message.text, message.fileID) = (0, "", "")
        message.extras = MessageExtras()
        return message
    }
}

extension HistoryItem.Outbound {
    fileprivate var withoutWords: HistoryItem.Outbound {
        var message = self
        message.text = ""
        message.entities = []
        message.keyboard = nil
        message.original = nil
        message.file = file.map {
            OutboundFile(kind: $0.kind, fileID: "", attachment: Attachment())
        }
        message.state =
            switch state {
            case .sent: .sent(messageID: 0)
            case .uncertain: .uncertain(reason: "")
            // It was dropped before it was sent.
            case .queued, .sending, .failed: .failed(reason: "")
            case .withdrawn: .withdrawn
            }
        return message
    }
}

extension Click {
    /// The click without anything about its visitor: when and where it was answered, by which link
    /// it came and what its UTM parameters say.
    public var withoutVisitor: Click {
        Click(key: key, link: link, at: at, node: node, flag: flag, query: query.utmAlone)
    }
}

extension Text {
    /// The UTM parameters of a query.
    fileprivate var utmAlone: Text {
        let prefix = Array("utm_".utf8)
        let kept = utf8.split(separator: UInt8(ascii: "&")).filter { $0.starts(with: prefix) }
        return Text(Array(kept.joined(separator: [UInt8(ascii: "&")])))
    }
}

extension Session {
    /// Whether its customer was erased: a pseudonym is no number of Telegram's.
    public var isErased: Bool { user.rawValue < 0 }

    /// Forgets who the customer was.
    package mutating func forget(_ pseudonym: TelegramID) {
        user = pseudonym
        (name, username, language, fixedLanguage) = ("", "", "", "")
        last?.forgetAuthor()
        last?.messageID = 0
        (flood, asides, moving, lastUpdate) = (Flood(), Flood(), nil, 0)
        (topic, lastKey, editedAt, withheldThrough) = (0, nil, nil, 0)
        (packedProfile, routingTag, refusedCalls) = ([], nil, [])
        (broadcastBox, replyLanguage, isImported) = (.none, nil, false)
        (chosenLanguage, importedActiveAt) = ("", nil)
        deletedMessages = DeletedMessages()
        (recentBotMessages, packedUnshared) = (RecentBotMessages(), [])
    }
}
