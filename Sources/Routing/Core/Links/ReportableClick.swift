/// Whether a conversion may be reported to an ad platform, and with which click.
public enum ReportableClick: Hashable, Sendable {
    /// The click, which has `tracking`. Its address and user agent are empty unless still kept.
    case click(Click)
    /// The click has not been replicated or written yet.
    case pending
    /// Nothing may be sent.
    case withheld(Reason)

    /// Why nothing may be sent.
    public enum Reason: UInt8, Hashable, Sendable, CaseIterable {
        /// No link led to the customer, or the click was lost with its node.
        case noClick = 0
        /// Another customer used the start token first.
        case shared = 1
        /// The visitor sent `Sec-GPC`.
        case gpc = 2
        /// The customer was erased.
        case erased = 3
        /// Retention has removed the click or its IDs.
        case expired = 4
        /// The click was stored without tracking, so it is unknown whether the visitor opted out.
        case notKept = 5

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .noClick: "noClick"
            case .shared: "shared"
            case .gpc: "gpc"
            case .erased: "erased"
            case .expired: "expired"
            case .notKept: "notKept"
            }
        }
    }

    /// How long after the start a missing click is still expected.
    static let pendingMilliseconds: Int64 = 86_400_000
}

extension RoutingState {
    /// Decides whether an event in a session may be reported with the click of a touch. `stored` is
    /// the click's row in state.db, which may be slightly older than this state. `awaitsSpools`
    /// keeps a click that has not arrived pending, however long ago its start was.
    public func reportableClick(
        of touch: Touch?, in session: SessionID, stored: Click?, at time: LogTime,
        awaitsSpools: Bool = false
    ) -> ReportableClick {
        guard let touch else { return .withheld(.noClick) }
        let holder = self.session(startedBy: touch.key)
        switch touch.via {
        case .foreignToken: return .withheld(.noClick)
        case .shared: return .withheld(.shared)
        case .own: break
        }
        for id in [session, holder ?? session] {
            if sessions[id].map(isForgotten) ?? isErased(id) == true { return .withheld(.erased) }
        }
        if let stored, let tracking = stored.tracking {
            return tracking.hasOptedOut ? .withheld(.gpc) : .click(stored)
        }
        if let since = clicksKeptSince(on: touch.link, at: time), touch.clickedAt < since {
            return .withheld(.expired)
        }
        guard stored == nil else { return .withheld(.notKept) }
        let hasArrived = touch.key.isOfStartValue || seenClicks.contains(touch.key)
        // Session retention deletes a click with the last session that it started. A touch in a
        // session's last slot never had a holder, so its row may just not be written yet.
        let isInFullSession = sessions[session].map {
            $0.touches.count == Touch.limit && touch.startedAt >= $0.openedAt
        }
        if hasArrived, holder == nil, isInFullSession != true { return .withheld(.expired) }
        if awaitsSpools, !hasArrived { return .pending }
        let deadline = touch.startedAt.adding(milliseconds: ReportableClick.pendingMilliseconds)
        return time < deadline ? .pending : .withheld(.noClick)
    }
}
