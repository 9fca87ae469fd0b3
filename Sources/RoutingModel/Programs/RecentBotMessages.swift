import Wire

/// The bot's latest messages in one session, whose history items an edit can replace (level 5).
///
/// A program streams an answer by editing one message many times. The state machine cannot read
/// histories, so the session remembers where each of these messages is.
package struct RecentBotMessages: Hashable, Sendable {
    package enum Limits {
        /// The messages that are remembered. An edit of an older one gets a new item.
        package static let messages = 4
        /// An edit within this time of the version before it continues a stream.
        package static let streamMilliseconds: Int64 = 30_000
        /// How late an edit can be committed behind a newer one. A larger difference between their
        /// times means that a clock was set back.
        static let reorderMilliseconds: Int64 = 300_000
    }

    /// The newest item of one message.
    package struct Entry: Hashable, Sendable {
        package let messageID: Int64
        package let ordinal: Int64
        /// The time of the item.
        package let at: LogTime
        /// What the item shows the bot to have done.
        package let action: BotMessage.Action
        /// `BotMessage.editedAt` of the item's version.
        fileprivate var editedAt: LogTime?
        fileprivate var hasButtons: Bool
        /// Whether an item that is not the bot's was added since this version.
        fileprivate var isOvertaken = false
    }

    /// The one that changed last is at the end.
    private var entries: [Entry] = []
    /// The length of the history after the bot's last call.
    private var historyCount: Int64 = 0
    /// The message that the session's preview shows, if that is the bot's.
    package var previewedID: Int64 = 0

    package init() {}

    package var isEmpty: Bool { entries.isEmpty }

    private func entry(of message: BotMessage) -> Entry? {
        entries.first { $0.messageID == message.messageID }
    }

    /// Whether a new version of a message replaces the bot's preview. It does so too if the
    /// previewed message was deleted, as a status line under a streamed answer is.
    package func isPreviewed(_ message: BotMessage) -> Bool {
        previewedID == message.messageID
            || entries.contains { $0.messageID == previewedID && $0.action == .deleted }
    }

    /// Whether an edit is older than what the history has. Calls that pass through different nodes
    /// can be committed in any order.
    package func isOutdated(_ edit: BotMessage) -> Bool {
        guard let entry = entry(of: edit) else { return false }
        guard entry.action != .deleted else { return true }
        guard let known = entry.editedAt, let time = edit.editedAt else { return false }
        return time < known && known < time.adding(milliseconds: Limits.reorderMilliseconds)
    }

    /// The item that an edit replaces; nil if the edit needs a new one. A version that the customer
    /// may have answered stays, so the pages of a menu keep their places in the dialogue.
    package func item(replacedBy edit: BotMessage, historyCount: Int64, at time: LogTime) -> Entry?
    {
        guard edit.action == .edited, let entry = entry(of: edit) else { return nil }
        guard entry.isOvertaken || historyCount != self.historyCount else { return entry }
        let end = (entry.editedAt ?? entry.at).adding(milliseconds: Limits.streamMilliseconds)
        return !entry.hasButtons && time <= end ? entry : nil
    }

    /// Notes a message that has replaced an item, or else the history's last item.
    package mutating func note(
        _ message: BotMessage, replacing old: Entry?, historyCount count: Int64, at time: LogTime
    ) {
        // A program also deletes customers' messages, which must not displace its own.
        let isTracked = message.action != .deleted || entry(of: message) != nil
        guard isTracked || !isEmpty else { return }
        if historyCount != (old == nil ? count - 1 : count) {
            for place in entries.indices { entries[place].isOvertaken = true }
        }
        historyCount = count
        guard isTracked else { return }
        entries.removeAll { $0.messageID == message.messageID }
        entries.append(
            Entry(
                messageID: message.messageID, ordinal: old?.ordinal ?? count - 1,
                at: old?.at ?? time, action: old?.action ?? message.action,
                editedAt: message.editedAt, hasButtons: !message.buttons.isEmpty))
        if entries.count > Limits.messages { entries.removeFirst() }
    }
}

extension RecentBotMessages: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(historyCount)
        writer.put(previewedID)
        writer.varint(UInt64(entries.count))
        for entry in entries {
            writer.put(entry.messageID)
            writer.put(entry.ordinal)
            writer.put(entry.at)
            writer.put(entry.action)
            writer.put(entry.editedAt)
            writer.put(entry.hasButtons)
            writer.put(entry.isOvertaken)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        historyCount = try reader.take()
        previewedID = try reader.take()
        for _ in 0..<(try reader.count(limit: Limits.messages)) {
            entries.append(
                Entry(
                    messageID: try reader.take(), ordinal: try reader.take(),
                    at: try reader.take(), action: try reader.takeCase(),
                    editedAt: try reader.take(), hasButtons: try reader.take(),
                    isOvertaken: try reader.take()))
        }
    }
}
