import Wire

/// A customer's message on its way into a session.
struct Arrival {
    var message: InboundMessage
    let verdict: Verdict?
    /// Telegram's number of the update.
    let update: Int64
    /// Whether it reports a payment to a bot program, which the flood limit does not count.
    let isPayment: Bool
    /// What it means to the project's menu.
    let reading: MenuReading?
    /// The link that it came by.
    var touch: Touch?
    /// The button of a broadcast that it stands for.
    var choice: BroadcastChoice?
}

/// The button of a broadcast that an `Arrival` stands for.
struct BroadcastChoice {
    var broadcast: BroadcastID
    /// The menu step that it opens; may be empty.
    var step: Text
}
