import Wire

/// The first and the last link that led a customer to a project in the sessions before one. Each
/// session carries them along, so that all of a customer's sessions need not be read for it.
public struct EarlierTouches: Hashable, Sendable {
    /// The first of all.
    public var first: Touch
    /// The last before the session.
    public var last: Touch
    /// Level 6: links that were used before `last` but clicked after it, in the order of their use.
    /// They take its place when it leaves the attribution window. The session's row encodes them.
    package var fallbacks: [Touch] = []
}

extension EarlierTouches: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(first)
        writer.put(last)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(first: try reader.take(), last: try reader.take())
    }
}

extension Session {
    /// The links that led here; a token of another project's link led nowhere.
    package var leadingTouches: [Touch] { touches.filter { $0.via != .foreignToken } }
    /// The first link that led to this session.
    public var firstTouch: Touch? { leadingTouches.first }
    /// The last link that led to this session.
    public var lastTouch: Touch? { leadingTouches.last }
    /// The first link that led the customer to the project, in this session or one before. Sessions
    /// that the first feature level opened don't know of those before.
    public var customersFirstTouch: Touch? { earlier?.first ?? firstTouch }
    /// The last link that led the customer to the project, in this session or one before.
    public var customersLastTouch: Touch? { lastTouch ?? earlier?.last }

    /// The customer's last link that was clicked at `since` or later. A saved or forwarded Telegram
    /// URL can bring an old click after a newer one.
    package func lastUsedTouch(clickedSince since: LogTime) -> Touch? {
        usedTouches.last { $0.clickedAt >= since }
    }

    /// The links that can be the customer's last one, in the order of their use.
    private var usedTouches: [Touch] {
        guard let earlier else { return leadingTouches }
        return earlier.fallbacks + [earlier.last] + leadingTouches
    }

    /// The `EarlierTouches.fallbacks` of a next session that inherits `last`.
    package func fallbacks(for last: Touch) -> [Touch] {
        var found: [Touch] = []
        for var touch in usedTouches.reversed()
        where touch.clickedAt > (found.last ?? last).clickedAt {
            touch.isPending = false
            found.append(touch)
        }
        return found.suffix(Touch.limit).reversed()
    }

    /// The touches that may be the first of their token: what counts a start, on its link and in
    /// reports. The last slot's is for attribution alone (see `attach`).
    public var startingTouches: [Touch] {
        touches.prefix(Touch.limit - 1).filter { $0.via == .own }
    }

    /// What a next session of the customer carries along.
    package var touchesForNext: EarlierTouches? {
        guard var first = customersFirstTouch, var last = customersLastTouch else { return nil }
        // Whether the click has come is told where the click led to.
        (first.isPending, last.isPending) = (false, false)
        return EarlierTouches(first: first, last: last)
    }
}
