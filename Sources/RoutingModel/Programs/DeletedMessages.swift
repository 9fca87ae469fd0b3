import Wire

/// The Telegram IDs of the messages that a bot program, or either side of a Business chat, has
/// deleted, as one session knows them (level 5).
///
/// The state machine cannot read histories, so the items stay as they are and readers compare them
/// with these IDs. A deletion does not say whose message it was, so some IDs are the bot's own.
package struct DeletedMessages: Hashable, Sendable {
    package enum Limits {
        /// Runs of consecutive IDs. Beyond that the oldest two are joined, which hides the messages
        /// between them too.
        static let runs = 1_000
        /// The customer's sessions, from the latest one back, that a deletion can reach.
        package static let sessions = 10
        /// The IDs of one update that are used. Telegram sends at most 100.
        package static let perUpdate = 1_000
    }

    /// The lowest and highest ID of the customer's messages in the session; 0 if none was noted.
    private var first: Int64 = 0
    private var last: Int64 = 0
    /// Ascending, with a gap after each.
    private var runs: [ClosedRange<Int64>] = []

    package init() {}

    package var isEmpty: Bool { last == 0 && runs.isEmpty }

    package func contains(_ id: Int64) -> Bool { runs.contains { $0.contains(id) } }

    /// Whether a message can be older than the session.
    package func mayPrecede(_ id: Int64) -> Bool { first == 0 || id < first }

    /// Notes a new message of the customer.
    package mutating func noteMessage(_ id: Int64) {
        guard id > 0 else { return }
        if last == 0 {
            // `deleteMessages` also accepts IDs that no message has yet.
            runs = runs.filter { $0.lowerBound < id }.map { $0.clamped(to: 0...id - 1) }
            first = id
        }
        (first, last) = (min(first, id), max(last, id))
    }

    /// Returns false if the ID is known already, or is newer than all of the customer's messages.
    package mutating func insert(_ id: Int64) -> Bool {
        (last == 0 || id <= last) && insertExisting(id)
    }

    /// Adds the ID of a message that Telegram says existed. Returns false if it is known already.
    package mutating func insertExisting(_ id: Int64) -> Bool {
        guard id > 0, !contains(id) else { return false }
        let place = runs.firstIndex { $0.lowerBound > id } ?? runs.count
        runs.insert(id...id, at: place)
        if place + 1 < runs.count, runs[place + 1].lowerBound - 1 == id { joinRuns(at: place) }
        if place > 0, runs[place - 1].upperBound == id - 1 { joinRuns(at: place - 1) }
        if runs.count > Limits.runs { joinRuns(at: 0) }
        return true
    }

    /// Repeats the effect of an item of the session's own history, or of a later session's.
    package mutating func replay(_ item: HistoryItem, isOwn: Bool) {
        if case .bot(let message) = item.what {
            if message.action == .deleted { _ = insert(message.messageID) }
        } else if case .messagesDeleted(let ids) = item.what {
            for id in ids { _ = insertExisting(id) }
        } else if isOwn, case .inbound(let message) = item.content {
            noteMessage(message.messageID)
        }
    }

    private mutating func joinRuns(at place: Int) {
        let next = runs.remove(at: place + 1)
        runs[place] = runs[place].lowerBound...next.upperBound
    }
}

extension DeletedMessages: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(first)
        writer.put(last - first)
        writer.varint(UInt64(runs.count))
        var end: Int64 = 0
        for run in runs {
            writer.put(run.lowerBound - end)
            writer.put(run.upperBound - run.lowerBound)
            end = run.upperBound
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        first = try Self.id(after: 0, from: &reader)
        last = try Self.id(after: first, from: &reader)
        for _ in 0..<(try reader.count(limit: Limits.runs)) {
            let start = try Self.id(after: runs.last?.upperBound ?? 0, from: &reader)
            let end = try Self.id(after: start, from: &reader)
            runs.append(start...end)
        }
    }

    /// Reads an ID that is written as its distance from an earlier one.
    private static func id(after earlier: Int64, from reader: inout ByteReader) throws(WireError)
        -> Int64
    {
        let offset = reader.offset
        let distance = try reader.zigzag()
        guard distance >= 0, distance <= .max - earlier else {
            throw WireError(.badValue("deleted messages"), offset: offset)
        }
        return earlier + distance
    }
}

extension Session {
    /// Whether an item is a message in `deletedMessages`, or an edit of one. A bot program deletes
    /// only customers' messages; in a Business chat, anybody's can be deleted.
    public func isDeleted(_ item: HistoryItem) -> Bool {
        func isDeleted(_ reply: HistoryItem.Outbound) -> Bool {
            guard chatKind == .business, case .sent(let id) = reply.state else { return false }
            return deletedMessages.contains(id)
        }
        let what = item.content
        if case .inbound(let message) = what { return deletedMessages.contains(message.messageID) }
        if case .outbound(let reply) = what { return isDeleted(reply) }
        if case .revised(let reply, _, false) = what { return isDeleted(reply) }
        if case .bot(let message) = item.what {
            return chatKind == .business && deletedMessages.contains(message.messageID)
        }
        guard case .edited(let edited) = what else { return false }
        return edited.kind != HistoryItem.Edited.reactionKind
            && deletedMessages.contains(edited.messageID)
    }

    /// The text of an item that also quotes a passage of a deleted message; nil for other items.
    public func textBesideDeletedQuote(in item: HistoryItem) -> Text? {
        func quotes(_ extras: MessageExtras) -> Bool {
            extras.context?.quote.isEmpty == false && deletedMessages.contains(extras.replyTo)
        }
        if case .inbound(let message) = item.content, quotes(message.extras) { return message.text }
        if case .edited(let edited) = item.content, quotes(edited.extras) { return edited.text }
        if case .bot(let message) = item.what, quotes(message.extras) { return message.text }
        return nil
    }

    /// Whether an item replies to a deleted message.
    public func repliesToDeleted(_ item: HistoryItem) -> Bool {
        !deletedMessages.isEmpty && item.extras.map { deletedMessages.contains($0.replyTo) } == true
    }

    /// Empties the preview if it shows this deleted message.
    package mutating func withholdPreview(of messageID: Int64) {
        let shown = last?.from == .customer ? lastKey ?? messageID : last?.messageID
        guard shown == messageID else { return }
        last?.forgetAuthor()
        last?.kind = chatKind == .business ? "deleted" : "withheld"
        last?.isForwarded = false
    }
}
