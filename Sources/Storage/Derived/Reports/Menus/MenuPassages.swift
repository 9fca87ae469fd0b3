import Routing
import Wire

/// What became of a conversation at a step of a menu.
package enum MenuOutcome: Int64, Sendable {
    /// It is still there.
    case waiting
    /// It went on, and its last step is another one.
    case continued
    /// It reached a person.
    case handedOver
    /// The step is an end.
    case ended
    /// The customer fell silent, blocked the bot or was blocked.
    case left
}

/// Finds the passages through a menu in a session's history. A passage lasts from a visit to the
/// next handover or end; a command that jumps to another step does not begin a new one.
struct MenuPassages {
    /// A step that one passage reached, however often.
    struct Stop: Hashable {
        /// The ordinal and time of the passage's first visit.
        var ordinal: Int64
        var at: Int64
        /// Empty in the extra stop that counts the passage itself.
        var step: Text
        var outcome: MenuOutcome
    }

    private(set) var stops: [Stop] = []
    /// The open passage: the positions in `stops` of its extra stop and of its present step.
    private var open: (first: Int, current: Int)?
    /// Whether the present step is an end. The same log entry completes or hands over the session.
    private var isAtEnd = false
    private var next: Int64

    /// Starts at a history item that is not inside a passage.
    init(from ordinal: Int64) { next = ordinal }

    /// The ordinal before which later items cannot change any stop.
    var settledBefore: Int64 { open.map { stops[$0.first].ordinal } ?? next }

    /// Takes the next item of the history.
    mutating func take(_ item: HistoryItem) {
        defer { next += 1 }
        if case .menu(let visit) = item.what, visit.via != .edit {
            return enter(visit, at: item.at)
        }
        guard open != nil else { return }
        if case .handover = item.what { return close(.handedOver) }
        if case .botEnded = item.what { return close(isAtEnd ? .ended : .left) }
        if case .blocked(true) = item.what { return close(.left) }
        if case .unreachable(let reason) = item.what, reason.isFinal { return close(.left) }
        if case .barred(_, true) = item.what { return close(.left) }
    }

    private mutating func enter(_ visit: MenuVisit, at time: LogTime) {
        let first = open?.first ?? stops.count
        if let open {
            stops[open.current].outcome = .continued
        } else {
            stops.append(Stop(ordinal: next, at: time.milliseconds, step: "", outcome: .continued))
        }
        let current = stops[first...].firstIndex { $0.step == visit.step } ?? stops.count
        if current == stops.count { stops.append(stops[first]) }
        (stops[current].step, stops[current].outcome) = (visit.step, .waiting)
        open = (first, current)
        isAtEnd = visit.kind == .end
    }

    private mutating func close(_ outcome: MenuOutcome) {
        if let open { stops[open.current].outcome = outcome }
        open = nil
    }
}
