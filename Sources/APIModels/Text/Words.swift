import Base
import Routing
import Wire

/// The API's words for the router's cases: part of the API, so never renamed.
extension Presence {
    var word: String {
        switch self {
        case .receiving: "receiving"
        case .hidden: "hidden"
        case .idle: "idle"
        case .away: "away"
        case .offline: "offline"
        }
    }
}

extension Session.State {
    package var word: String {
        switch self {
        case .unassigned: "unassigned"
        case .assigned: "assigned"
        case .completed: "completed"
        case .bot: "bot"
        }
    }
}

extension Session.Side {
    var word: String {
        switch self {
        case .customer: "customer"
        case .agent: "agent"
        case .bot: "bot"
        }
    }
}

extension Decision.Cause {
    package var word: String {
        switch self {
        case .new: "new"
        case .reopen: "reopen"
        case .drain: "drain"
        case .transfer: "transfer"
        case .giveBack: "giveBack"
        case .leaving: "leaving"
        case .question: "question"
        case .unanswered: "unanswered"
        case .gone: "gone"
        case .claim: "claim"
        case .reopenByHand: "reopenByHand"
        case .handover: "handover"
        case .unopened: "unopened"
        }
    }
}

extension HistoryItem.Neglect {
    var word: String {
        switch self {
        case .unanswered: "unanswered"
        case .gone: "gone"
        case .unopened: "unopened"
        case .away: "away"
        case .overdue: "overdue"
        case .idle: "idle"
        }
    }
}

extension AssignmentRecord.Reason {
    package var word: String {
        switch self {
        case .new: "new"
        case .returning: "returning"
        case .reopen: "reopen"
        case .handover: "handover"
        case .transfer: "transfer"
        case .giveBack: "giveBack"
        case .leaving: "leaving"
        case .unanswered: "unanswered"
        case .overdue: "overdue"
        case .gone: "gone"
        case .away: "away"
        case .unopened: "unopened"
        case .reopenByHand: "reopenByHand"
        }
    }
}

extension Decision.Way {
    package var word: String {
        switch self {
        case .none: "none"
        case .mode: "mode"
        case .offline: "offline"
        case .lastOwner: "lastAgent"
        case .previousAgent: "previousAgent"
        case .phone: "phone"
        case .dedicatedAgent: "dedicatedAgent"
        case .named: "manual"
        case .behindQueue: "queued"
        case .held: "closed"
        }
    }
}

/// An option set that the API shows as a list of words.
package protocol WordSet: OptionSet where Element == Self {
    /// Each option and its word, in the order of the list.
    static var names: [(Self, String)] { get }
}

extension WordSet {
    package var words: [String] { Self.names.filter { contains($0.0) }.map { $0.1 } }

    /// Nil if a word names no option.
    package init?(words: [String]) {
        self.init()
        for word in words {
            guard let named = Self.names.first(where: { $0.1 == word }) else { return nil }
            formUnion(named.0)
        }
    }
}

extension Permissions: WordSet {
    package static let names: [(Permissions, String)] = [
        (.view, "view"), (.reply, "reply"), (.transfer, "transfer"), (.manage, "manage"),
        (.broadcast, "broadcast"),
    ]
}

extension TokenScopes: WordSet {
    package static let names: [(TokenScopes, String)] = [
        (.read, "read"), (.sessions, "sessions"), (.manage, "manage"),
    ]
}

extension DeliveryState {
    /// The state, and what went wrong.
    package var words: (state: String, failure: String?) {
        switch self {
        case .queued: ("queued", nil)
        case .sending: ("sending", nil)
        case .sent: ("sent", nil)
        case .failed(let reason): ("failed", StoredReason.text(reason))
        case .uncertain(let reason): ("uncertain", StoredReason.text(reason))
        case .withdrawn: ("withdrawn", nil)
        }
    }
}

extension Text {
    /// The string, or nil for an empty text, which responses omit or write as null.
    var unlessEmpty: String? { isEmpty ? nil : string }
}

extension LogTime {
    /// RFC 3339 in UTC.
    package var text: String { RFC3339.text(milliseconds: milliseconds) }
    /// RFC 3339 with the offset of a time zone.
    package func text(in zone: Zone) -> String { zone.text(milliseconds) }
}

extension Reasons {
    private static let names: [(Reasons, String, String)] = [
        (.deactivated, "deactivated", "has a deactivated account"),
        (.cannotReply, "cannotReply", "does not have the Reply permission in this project"),
        (.overSeat, "overSeat", "has no seat in this project"),
        (.notInScope, "notInScope", "is not in the agent scope"),
        (.linkRestricted, "linkRestricted", "is not in the session's pool"),
        (.atCapacity, "atCapacity", "has reached the limit of open sessions"),
        (.rateLimited, "rateLimited", "has reached the limit of new sessions per minute"),
        (.excluded, "excluded", "is excluded after unassigning this session or not replying to it"),
        (.unopened, "unopened", "must first open a session that was assigned to their phone"),
        (.backlogShare, "backlogShare", "has had their share of the backlog"),
        (.away, "away", "is set to away"),
        (.notReceiving, "notReceiving", "has a hidden or unresponsive console tab"),
        (.idle, "idle", "has done nothing while a customer waited"),
        (.offline, "offline", "is offline"),
        (.neverSignedIn, "neverSignedIn", "has never signed in"),
        (.onPhone, "onPhone", "is available on their phone, after colleagues at a console"),
    ]
    /// Each reason by code and in general words.
    package var views: [API.Reason] {
        Reasons.names.filter { contains($0.0) }.map { API.Reason(code: $0.1, text: $0.2) }
    }
}

extension Candidate {
    /// Each reason by code, in words with its figures.
    package var reasonViews: [API.Reason] {
        reasons.views.map { reason in
            var reason = reason
            switch reason.code {
            case "atCapacity":
                reason.text = "has \(open) of \(openLimit) sessions open"
                (reason.count, reason.limit) = (Int(open), Int(openLimit))
            case "overSeat":
                if let seats {
                    reason.limit = Int(seats)
                    reason.text =
                        "has no seat (the project has \(seats) seat\(seats == 1 ? "" : "s"))"
                }
            case "rateLimited":
                if newPerMinute > 0 {
                    let figures = "\(newSessions) of \(newPerMinute)"
                    reason.text = "was assigned \(figures) new sessions in the last minute"
                    (reason.count, reason.limit) = (Int(newSessions), Int(newPerMinute))
                }
                reason.text += until(rateLimitedUntil)
                reason.until = rateLimitedUntil?.text
            case "excluded":
                reason.text += until(excludedUntil)
                reason.until = excludedUntil?.text
            case "notReceiving", "offline":
                if let since { reason.text += " (since \(since.text))" }
                reason.since = since?.text
            default: break
            }
            return reason
        }
    }
    private func until(_ time: LogTime?) -> String { time.map { ", until \($0.text)" } ?? "" }
}
