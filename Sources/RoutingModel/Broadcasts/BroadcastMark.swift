import Wire

/// What a customer's latest session knows about broadcasts. It moves to their next session.
struct BroadcastMark: Hashable, Sendable {
    /// Keeps `Session` small, because every message copies it.
    enum Box: Hashable, Sendable {
        case none
        indirect case some(BroadcastMark)
    }

    /// The last broadcast that arrived or may have arrived.
    var receipt: BroadcastReceipt?
    /// The data and time of the last press of a broadcast's button, to recognise a double tap.
    var press: Text = ""
    var pressedAt: LogTime?
}

/// A customer's copy of a broadcast.
struct BroadcastReceipt: Hashable, Sendable {
    var broadcast: BroadcastID
    /// When it was sent.
    var at: LogTime
    /// The session whose history has the message.
    var session: SessionID
    var isAnswered = false
}

extension Session {
    var hasBroadcastMark: Bool { if case .some = broadcastBox { true } else { false } }

    var broadcastMark: BroadcastMark {
        get { if case .some(let mark) = broadcastBox { mark } else { BroadcastMark() } }
        set { broadcastBox = newValue == BroadcastMark() ? .none : .some(newValue) }
    }

    /// Notes a press. Returns false, and changes nothing, if it repeats the last one at once.
    mutating func noteBroadcastPress(_ data: Text, at time: LogTime) -> Bool {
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
    func encode(into writer: inout ByteWriter) {
        writer.put(receipt)
        writer.put(press)
        writer.put(pressedAt)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            receipt: try reader.take(), press: try reader.take(), pressedAt: try reader.take())
    }
}

extension BroadcastReceipt: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(broadcast)
        writer.put(at)
        writer.put(session)
        writer.put(isAnswered)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            broadcast: try reader.take(), at: try reader.take(), session: try reader.take(),
            isAnswered: try reader.take())
    }
}
