import Wire

extension RoutingState {
    /// Adds to a session's history. The row is written at once; the session keeps only the count.
    mutating func record(
        _ what: HistoryItem.What, _ decision: Decision? = nil, in session: inout Session
    ) {
        if case .some = decision { session.decisionOrdinal = session.historyCount }
        let row = HistoryItem.encoded(index: now.index, at: now.time, what, decision)
        write(historyRow: row, session.id, ordinal: session.historyCount)
        session.historyCount += 1
    }

    /// Writes, or writes again, one item of a session's history.
    mutating func write(_ item: HistoryItem, _ session: SessionID, ordinal: Int64) {
        write(historyRow: item.encoded(), session, ordinal: ordinal)
    }

    private mutating func write(historyRow row: [UInt8], _ session: SessionID, ordinal: Int64) {
        draft.applied.write(.history, session.rawValue, ordinal, as: row)
        draft.applied.events.append(.historyAdded(session, ordinal: ordinal))
    }
}

extension Session.Preview {
    /// The beginning of a message.
    init(of text: Text, kind: Text, at: LogTime, from: Session.Side, level: FeatureLevel) {
        // One more code point lets a reader tell whether the last character is whole.
        self.text = text.prefix(bytes: Self.previewBytes + (level >= .third ? 4 : 0))
        self.kind = kind
        self.at = at
        self.from = from
    }

    /// The beginning of a customer's message. Lists do not show a text that moderation withholds.
    init(
        of message: borrowing InboundMessage, _ verdict: Verdict?, at: LogTime, level: FeatureLevel
    ) {
        let isWithheld = verdict?.action == .confirm
        self.init(
            of: isWithheld ? "" : message.text, kind: isWithheld ? "withheld" : message.kind,
            at: at, from: .customer, level: level)
        if !message.extras.isEmpty { isForwarded = message.extras.context?.forwardedFrom != nil }
    }
}
