import Wire

extension Session {
    /// Whether the session was open, and only with the bot. One that `recordForBot` created was
    /// never open and is never reopened, because a replay of the journal does not have it.
    package var hadOnlyBotConversation: Bool { isBotOnly && version > 1 }

    /// The handover is over, so there is nothing to take back.
    package mutating func forgetHandover() {
        (isSilentSinceHandover, hasMessageUnseenByProgram) = (false, false)
    }

    /// Keeps edits of the customer's messages up to this one from the bot.
    package mutating func withhold(through messageID: Int64) {
        withheldThrough = max(withheldThrough, messageID)
    }

    /// The same for all messages before this one.
    package mutating func withhold(before message: InboundMessage) {
        withhold(through: max(message.messageID, 1) - 1)
    }

    /// Makes `withholdsAllEdits` true for a session that no person has had (level 5).
    package mutating func withholdAllEdits() { withheldThrough = -1 }

    /// Whether a person had the chat while the project had no bot, so that no message was noted.
    /// The customer's first message to the bot then sets the boundary.
    package var withholdsAllEdits: Bool {
        withheldThrough < 0 || (!isBotOnly && withheldThrough == 0)
    }

    package func withholds(editOf messageID: Int64) -> Bool {
        withholdsAllEdits || messageID <= withheldThrough
    }
}

extension InboundUpdate {
    /// The kind of its message, if that reports a payment or a refund.
    package var paymentKind: Text? {
        guard case .message(let message) = content, message.isPayment else { return nil }
        return message.kind
    }
}

extension InboundMessage {
    /// Whether it reports a payment or a refund.
    package var isPayment: Bool { kind == "successful_payment" || kind == "refunded_payment" }
}

extension Session {
    /// Whether the bot has the session, or completed it without a person. Such a session is in no
    /// list, count or event of the agents' work.
    public var isOfBot: Bool { state == .bot || isBotOnly }

    /// Whether a message of the bot becomes the preview. The auto-complete timer of an answered
    /// session counts from its preview.
    package var previewsBot: Bool { isOfBot && !isAnswered }
}
