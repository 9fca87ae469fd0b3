import Routing
import Telegram
import Wire

extension MessageContext {
    /// The delays, in seconds, for which a message keeps Telegram's `date`. A shorter delay is not
    /// worth leaving the compact encoding of plain messages. Telegram keeps an update for a day, so
    /// a date from the future or from over a week ago is wrong.
    private static let lateSeconds: ClosedRange<Int64> = 5...604_800

    /// The context of a message that arrives at `now`; nil if there is nothing to keep. The
    /// file's key and the quoted text are kept only for what a person wrote.
    init?(_ message: borrowing Message, now: LogTime, isByPerson: Bool = true) {
        let writtenAt = Self.lateTime(message.editDate ?? message.date, now: now)
        let hasDetails = isByPerson && (message.fileKey != 0 || !message.repliedText.isEmpty)
        guard writtenAt != nil || message.topic != 0 || message.references != nil || hasDetails
        else { return nil }
        self.init()
        if hasDetails { (fileKey, repliedText) = (message.fileKey, message.repliedText) }
        self.writtenAt = writtenAt
        topic = message.topic
        guard let references = message.references else { return }
        forwardedFrom = references.forwardedFrom.map(Origin.init)
        repliedOrigin = references.repliedOrigin.map(Origin.init)
        repliedSummary = references.repliedSummary
        quote = references.quote
    }

    /// Telegram's `date` as a time, if the update is late and the date is plausible.
    static func lateTime(_ date: Int64, now: LogTime) -> LogTime? {
        guard date > 0, lateSeconds.contains(now.milliseconds / 1000 - date) else { return nil }
        return LogTime(milliseconds: date * 1000)
    }
}

extension Origin {
    /// Dates up to the year 9999, which RFC 3339 can express.
    private static let dates: ClosedRange<Int64> = 1...253_402_300_799

    fileprivate init(_ origin: MessageOrigin) {
        let isDated = Self.dates.contains(origin.date)
        self.init(
            type: origin.type, name: origin.name, username: origin.username,
            signature: origin.signature,
            sentAt: isDated ? LogTime(milliseconds: origin.date * 1000) : nil)
    }
}
