import Wire

/// What a customer's latest session knows about broadcasts. It moves to their next session.
package struct BroadcastMark: Hashable, Sendable {
    /// Keeps `Session` small, because every message copies it.
    package enum Box: Hashable, Sendable {
        case none
        indirect case some(BroadcastMark)
    }

    /// The last broadcast that arrived or may have arrived.
    package var receipt: BroadcastReceipt?
    /// The data and time of the last press of a broadcast's button, to recognise a double tap.
    package var press: Text = ""
    var pressedAt: LogTime?
}

/// A customer's copy of a broadcast.
package struct BroadcastReceipt: Hashable, Sendable {
    package static let noSession = SessionID(0)

    package var broadcast: BroadcastID
    /// When it was sent.
    package var at: LogTime
    /// The session whose history has the message, or `noSession`.
    package var session: SessionID
    package var isAnswered = false

    package init(broadcast: BroadcastID, at: LogTime, session: SessionID, isAnswered: Bool = false)
    {
        (self.broadcast, self.at, self.session) = (broadcast, at, session)
        self.isAnswered = isAnswered
    }
}

extension Session {
    package var hasBroadcastMark: Bool { if case .some = broadcastBox { true } else { false } }

    package var broadcastMark: BroadcastMark {
        get { if case .some(let mark) = broadcastBox { mark } else { BroadcastMark() } }
        set { broadcastBox = newValue == BroadcastMark() ? .none : .some(newValue) }
    }

    /// Whether another message has followed a menu's question. That can be a broadcast that was
    /// queued before it. Only the ingress may ask, because the routing journal has no broadcasts.
    package var isStepOvertaken: Bool {
        if menuPlace?.isOvertaken == true { return true }
        guard menuPlace != nil, let receipt = broadcastMark.receipt else { return false }
        return !receipt.isAnswered && place < receipt.at
    }

    /// Notes a press. Returns false, and changes nothing, if it repeats the last one at once.
    package mutating func noteBroadcastPress(_ data: Text, at time: LogTime) -> Bool {
        let mark = broadcastMark
        if mark.press == data, let last = mark.pressedAt,
            (last..<last.adding(milliseconds: MenuPress.doubleTapMilliseconds)).contains(time)
        {
            return false
        }
        (broadcastMark.press, broadcastMark.pressedAt) = (data, time)
        return true
    }
}

extension BroadcastMark: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(receipt)
        writer.put(press)
        writer.put(pressedAt)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            receipt: try reader.take(), press: try reader.take(), pressedAt: try reader.take())
    }
}

extension BroadcastReceipt: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(broadcast)
        writer.put(at)
        writer.put(session)
        writer.put(isAnswered)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            broadcast: try reader.take(), at: try reader.take(), session: try reader.take(),
            isAnswered: try reader.take())
    }
}
