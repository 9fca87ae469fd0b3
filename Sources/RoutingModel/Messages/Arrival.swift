import Wire

/// A customer's message on its way into a session.
package struct Arrival {
    package var message: InboundMessage
    package let verdict: Verdict?
    /// Telegram's number of the update.
    package let update: Int64
    /// Whether it reports a payment to a bot program, or takes the chat to a person.
    package let skipsFloodLimit: Bool
    /// What it means to the project's menu.
    package let reading: MenuReading?
    /// The link that it came by.
    package var touch: Touch?
    /// The button of a broadcast that it stands for.
    package var choice: BroadcastChoice?
    /// See `InboundUpdate.repliedButton`.
    package var repliedButton: Text?
    /// The `/stop` that it begins with.
    package var stop: StopReceipt?
    /// Whether it is an edit that counts as a new message. Its ID can be older than others.
    package var isEdit = false
    /// Whether the flood limit has spared it because it leads to a person.
    package var isBeyondLimit = false

    package init(
        message: InboundMessage, verdict: Verdict?, update: Int64, skipsFloodLimit: Bool,
        reading: MenuReading?
    ) {
        (self.message, self.verdict, self.update) = (message, verdict, update)
        (self.skipsFloodLimit, self.reading) = (skipsFloodLimit, reading)
    }
}

/// The button of a broadcast that an `Arrival` stands for.
package struct BroadcastChoice {
    package var broadcast: BroadcastID
    /// The menu step that it opens; may be empty.
    package var step: Text

    package init(broadcast: BroadcastID, step: Text) {
        (self.broadcast, self.step) = (broadcast, step)
    }
}
